package lifecycle

import (
	"cmp"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

func TestDecideStray(t *testing.T) {
	dropping := rules(func(r *Rules) { r.DropStrays = true })
	paid, call := &store.Event{Kind: "paid"}, &store.Event{ID: store.NewID(), Kind: "paid"}
	record.AskForReply(call, false)
	for _, c := range []struct {
		name  string
		rules *Rules
		facts StrayEvent
		want  StrayDecision
		lack  MissingFact
	}{
		{"after the end", plain, StrayEvent{Execution: stored(done)}, ParkStray, Decided},
		{"with WithStraysDropped", dropping, StrayEvent{Execution: stored(done)}, DropStray, Decided},
		{"a call", plain, StrayEvent{Execution: stored(done), Event: call}, DropStray, Decided},
		{"a repeated start", plain, StrayEvent{Execution: stored(done), Event: &start(1).Event}, DropStray, Decided},
		{"after the end of a reused id", reused, StrayEvent{Execution: stored(done)}, "", LacksParkedCreator},
		{"before the beginning", plain, StrayEvent{Execution: unstored()}, "", LacksParkedCreator},
		{"which nothing holds up", plain, StrayEvent{Execution: unstored(), ParkedCreator: none}, ParkStray, Decided},
		{"which is parked", dropping, StrayEvent{Execution: unstored(), ParkedCreator: Known(start(1, parked))}, ParkBehindFirst, Decided},
	} {
		c.facts.Event = cmp.Or(c.facts.Event, paid)
		got, lack := c.rules.DecideStray(&c.facts)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %q lacking %q, want %q lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
	check(t, []row[bool]{
		{"a parked creator holds up the beginning", plain.HoldsUpBeginning(unstored(), start(1, parked)), true},
		{"and a replayed one", plain.HoldsUpBeginning(unstored(), start(1, replayed)), true},
		{"but no delayed one", plain.HoldsUpBeginning(unstored(), start(1, delayed)), false},
		{"nor one that was cancelled", reused.HoldsUpBeginning(stored(cancelledUpTo(5)), start(1, parked)), false},
	})
}

func TestDecideParking(t *testing.T) {
	halting := rules(func(r *Rules) { r.Halt, r.Reuse = true, true })
	sentLongAgo := func(e *store.InboxEntry) { e.Event.CreatedTime = now.Add(-time.Hour) }
	sentLater := func(e *store.InboxEntry) { e.Event.CreatedTime = now.Add(time.Millisecond) }
	noted := func(x *store.Execution) { record.ParkedFrom.Set(x, 1) }
	e, child := start(2), start(2, from(spawner))
	check(t, []row[ParkingDecision]{
		{"a running execution", plain.DecideParking(stored(), e, Hopeless), JustPark},
		{"whose event is out of attempts", plain.DecideParking(stored(), e, OutOfAttempts), HaltStored},
		{"a job that is", job.DecideParking(unstored(), e, OutOfAttempts), JustPark},
		{"with WithHalt", halting.DecideParking(stored(), e, Hopeless), HaltStored},
		{"that does not want the event", halting.DecideParking(stored(), e, Unwanted), JustPark},
		{"that is another definition's", halting.DecideParking(stored(foreign), e, Hopeless), JustPark},
		{"that is suspended", halting.DecideParking(stored(record.Suspend), e, Hopeless), JustPark},
		{"that another event has halted", halting.DecideParking(stored(haltedBy(start(1))), e, Hopeless), JustPark},
		{"that the same event has halted", halting.DecideParking(stored(haltedBy(e)), e, Hopeless), HaltStored},
		{"whose id the event reuses", halting.DecideParking(stored(done), e, Hopeless), HaltNextRun},

		{"a job that was sent after the last one began", job.DecideParking(stored(done), start(2, sentLater), Hopeless), JustPark},
		{"one that was sent just as it began", job.DecideParking(stored(done), e, Hopeless), NoteNextRun},
		{"one that has waited behind it", job.DecideParking(stored(done), start(2, sentLongAgo), Hopeless), NoteNextRun},
		{"and is not the first", job.DecideParking(stored(done, noted), start(2, sentLongAgo), Hopeless), JustPark},

		{"the start of a child", plain.DecideParking(unstored(), child, Hopeless), KeepParent},
		{"that knows its parent", plain.DecideParking(stored(childOf(spawner)), child, Hopeless), JustPark},
		{"that has ended", plain.DecideParking(stored(done), child, Hopeless), JustPark},
	})
}

func TestDecidePlaceholder(t *testing.T) {
	// placeholder returns an execution that was suspended before its first event, and then resumed.
	placeholder := func(changes ...func(*store.Execution)) *store.Execution {
		x := unstored()
		record.KeepUnstarted(x)
		x.Version++
		for _, change := range changes {
			change(x)
		}
		return x
	}
	for _, c := range []struct {
		name  string
		facts Placeholder
		want  PlaceholderDecision
		lack  MissingFact
	}{
		{"a running execution", Placeholder{Stored: stored()}, KeepExecution, Decided},
		{"one that is not stored", Placeholder{Stored: unstored()}, KeepExecution, Decided},
		{"a placeholder that the commit begins", Placeholder{Stored: placeholder(), Execution: placeholder(record.Begin)}, KeepExecution, Decided},
		{"one that is suspended", Placeholder{Stored: placeholder(record.Suspend)}, KeepExecution, Decided},
		{"one whose parent waits", Placeholder{Stored: placeholder(childOf(spawner))}, KeepExecution, Decided},
		{"another definition's", Placeholder{Stored: placeholder(foreign)}, KeepExecution, Decided},
		{"one that is resumed", Placeholder{Stored: placeholder()}, "", LacksCreator},
		{"whose first event waits", Placeholder{Stored: placeholder(), Creator: Known(start(1))}, KeepExecution, Decided},
		{"whose first event is gone", Placeholder{Stored: placeholder(), Creator: none}, RemovePlaceholder, Decided},
		{"that has replaced an earlier run", Placeholder{Stored: placeholder(record.MarkReusable), Creator: none}, EndPlaceholder, Decided},
	} {
		c.facts.Execution = cmp.Or(c.facts.Execution, c.facts.Stored)
		got, lack := reused.DecidePlaceholder(&c.facts)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %q lacking %q, want %q lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
}
