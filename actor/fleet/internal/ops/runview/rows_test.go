//go:build extra

package runview

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestRowsAreToScaleAndInOrderOfTime(t *testing.T) {
	start := time.Now().Add(-2 * time.Minute)
	booked := start.Add(3 * time.Millisecond)
	for _, state := range []string{"retrying", "parked"} {
		rows := New(&fleet.Journal{Entries: []fleet.JournalEntry{
			{Kind: "step", Name: "book", State: "done", Began: start, Ended: booked},
			{Kind: "step", Name: "pay", State: state, Began: booked},
		}}).Rows
		if book, pay := rows[0].To-rows[0].From, rows[1].To-rows[1].From; book > 0.01 || pay < 0.99 {
			t.Errorf("%s: 3 ms take %.2f of the width, and 2 minutes %.2f", state, book, pay)
		}
	}
	rows := New(&fleet.Journal{Entries: []fleet.JournalEntry{
		{Kind: "undo", Name: "book#undo", State: "done", Began: booked, Ended: booked},
		{Kind: "step", Name: "book", State: "failed", Began: start, Ended: booked},
	}}).Rows
	if rows[0].Name != "book" {
		t.Errorf("%s comes first", rows[0].Name)
	}
}

func TestBarsFitTheirAxis(t *testing.T) {
	start := time.Now().Add(-time.Hour)
	c := New(&fleet.Journal{Entries: []fleet.JournalEntry{
		{Kind: "sleep", Name: "rest", State: "done", Began: start, Ended: start.Add(30 * time.Second)},
		{Kind: "step", Name: "pay", State: "done", Began: start.Add(30 * time.Second), Ended: start.Add(40 * time.Second)},
	}})
	if pay := c.Rows[1]; pay.From != 0.75 || pay.To != 1 || c.Axis != [3]string{"0", "20s", "40s"} {
		t.Errorf("pay is from %.2f to %.2f on %q", pay.From, pay.To, c.Axis)
	}
}
