package lifecycle

import (
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

func TestDecideMerge(t *testing.T) {
	// send returns a unique send that was made now.
	send := func(seq int64, delay time.Duration, changes ...func(*store.InboxEntry)) store.InboxEntry {
		e := start(seq, changes...)
		e.At = now.Add(delay)
		record.MarkUnique(&e.Event)
		return *e
	}
	tried := func(e *store.InboxEntry) { e.Attempts = 1 }
	elsewhere := func(e *store.InboxEntry) { e.ExecutionID = "y" }
	sentAgain := func(e *store.InboxEntry) {
		record.KeepSeq(e)
		e.Seq += 100
	}
	page := Known(SendsPage{Unbegun: []int64{2, 3, 4}})
	begun := Known(SendsPage{Begun: map[int64]time.Time{2: now}})
	sends := func(all ...store.InboxEntry) Merge { return Merge{Page: page, Sends: Known(all)} }
	due, inAnHour := send(1, 0), send(1, time.Hour)
	for _, c := range []struct {
		name   string
		job    store.InboxEntry
		facts  Merge
		lack   MissingFact
		yields bool
		seqs   []int64 // of the last duplicate, and then of the others
	}{
		{"a second attempt reads nothing", send(1, 0, tried), Merge{}, Decided, false, nil},
		{"nor does a replay", send(1, 0, replayed), Merge{}, Decided, false, nil},
		{"a first attempt", due, Merge{}, LacksPage, false, nil},
		{"without other sends", due, Merge{Page: Known(SendsPage{})}, Decided, false, nil},
		{"with other sends", due, Merge{Page: page}, LacksSends, false, nil},
		{"another job has begun", due, Merge{Page: begun}, Decided, true, nil},
		{"that job ends with the same commit", due, Merge{Page: begun, Taken: []int64{2}}, Decided, false, nil},
		{"the latest duplicate stays", due, sends(send(2, 0), send(4, 0), send(3, 0)), Decided, false, []int64{4, 3, 2}},
		{"one that was sent again keeps its place", due, sends(send(2, 0, sentAgain), send(3, 0)), Decided, false, []int64{3, 102}},
		{"what is no duplicate", due, sends(send(2, 0, tried), send(3, 0, elsewhere), *start(4)), Decided, false, nil},
		{"one that the commit takes", due, Merge{Page: page, Sends: Known([]store.InboxEntry{send(2, 0)}), Taken: []int64{2}}, Decided, false, nil},
		{"a send for another time", due, sends(send(2, time.Minute)), Decided, false, nil},
		{"a delayed job stands for due sends, and for those with its delay", inAnHour,
			sends(send(2, 0), send(3, time.Hour+time.Second), send(4, time.Minute)), Decided, false, []int64{3, 2}},
	} {
		c.facts.Job = &c.job
		c.facts.Reach = ReachOf(&c.job, now)
		got, lack := DecideMerge(&c.facts)
		var seqs []int64
		if got.Last != nil {
			seqs = append(seqs, got.Last.Seq)
		}
		for _, e := range got.Others {
			seqs = append(seqs, e.Seq)
		}
		if lack != c.lack || got.Yields != c.yields || !slices.Equal(seqs, c.seqs) {
			t.Errorf("%s: it lacks %q, yields %t and stands for %v; want %q, %t and %v", c.name, lack, got.Yields, seqs, c.lack, c.yields, c.seqs)
		}
	}
}
