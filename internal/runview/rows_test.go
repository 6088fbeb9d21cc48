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
		rows := Rows(&fleet.Journal{Entries: []fleet.JournalEntry{
			{Kind: "step", Name: "book", State: "done", Began: start, Ended: booked},
			{Kind: "step", Name: "pay", State: state, Began: booked},
		}})
		if book, pay := rows[0].To-rows[0].From, rows[1].To-rows[1].From; book > 0.01 || pay < 0.99 {
			t.Errorf("%s: 3 ms take %.2f of the width, and 2 minutes %.2f", state, book, pay)
		}
	}
	rows := Rows(&fleet.Journal{Entries: []fleet.JournalEntry{
		{Kind: "undo", Name: "book#undo", State: "done", Began: booked, Ended: booked},
		{Kind: "step", Name: "book", State: "failed", Began: start, Ended: booked},
	}})
	if rows[0].Name != "book" {
		t.Errorf("%s comes first", rows[0].Name)
	}
}
