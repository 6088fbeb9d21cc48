//go:build extra

package runview

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

func TestASleepDoesNotFlattenSteps(t *testing.T) {
	var journal fleet.Journal
	at := time.Unix(1e9, 0)
	add := func(kind, name string, took time.Duration) {
		journal.Entries = append(journal.Entries, fleet.JournalEntry{Kind: kind, Name: name, State: "done", Began: at, Ended: at.Add(took)})
		at = at.Add(took)
	}
	add("step", "quick", time.Second)
	add("sleep", "rest", 6*time.Hour)
	add("step", "slow", 4*time.Second)
	c := New(&journal)
	c.ShortenWaits()
	for i, want := range []Span{{0, 1. / 6}, {1. / 6, 2. / 6}, {2. / 6, 1}} {
		if r := c.Rows[i]; max(r.From-want.From, want.From-r.From, r.To-want.To, want.To-r.To) > 0.001 {
			t.Errorf("%s goes from %v to %v, not %v", r.Name, r.From, r.To, want)
		}
	}
	if len(c.Shortened) != 1 || c.Slowest().Name != "slow" {
		t.Errorf("%v are shortened, and %s is the slowest", c.Shortened, c.Slowest().Name)
	}
}

func TestAChildIsNotShortened(t *testing.T) {
	at := time.Unix(1e9, 0)
	c := New(&fleet.Journal{Entries: []fleet.JournalEntry{
		{Kind: "step", Name: "pay", State: "done", Began: at, Ended: at.Add(time.Second)},
		{Kind: "child", Name: "ship", State: "done", Began: at.Add(time.Second), Ended: at.Add(time.Hour)},
	}})
	if c.ShortenWaits(); len(c.Shortened) > 0 || c.Slowest().Name != "ship" {
		t.Errorf("%v are shortened, and %v is the slowest", c.Shortened, c.Slowest())
	}
}
