package lifecycle

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// TestDecideCancel has the requests to cancel a child at a shared id.

func TestWhoseEventItIsAtASharedID(t *testing.T) {
	child := stored(childOf(mother))
	cancelled := stored(cancelledUpTo(5))
	check(t, []row[bool]{
		{"the start with the request's mark", IsStartFor(request(9, from(mother)), start(1, from(mother))), true},
		{"a start with another mark", IsStartFor(request(9, from(mother)), start(1, from(father))), false},
		{"a start without a parent", IsStartFor(request(9, from(mother)), start(1)), false},

		{"another job overtakes the child", job.StartsOtherJob(child, start(2)), true},
		{"its own start does not", job.StartsOtherJob(child, start(2, from(mother))), false},
		{"only jobs overtake", reused.StartsOtherJob(child, start(2)), false},
		{"not another definition's child", job.StartsOtherJob(stored(childOf(mother), foreign), start(2)), false},

		{"a parked child that was cancelled", IsCancelledParkedChild(cancelled, start(4, from(mother), parked)), true},
		{"one that was sent later", IsCancelledParkedChild(cancelled, start(6, from(mother), parked)), false},
		{"one that is not parked", IsCancelledParkedChild(cancelled, start(4, from(mother))), false},
	})
}

func TestDeclinedAs(t *testing.T) {
	cancelled := stored(cancelledUpTo(5))
	others := stored(cancelledUpTo(5), foreign)
	check(t, []row[string]{
		{"a job that was cancelled with its id", job.DeclinedAs(cancelled, cancelled, start(4)), record.Cancelled},
		{"a later job", job.DeclinedAs(cancelled, cancelled, start(6)), record.Taken},
		{"another sort of definition", reused.DeclinedAs(cancelled, cancelled, start(4)), record.Taken},
		{"another definition's id", job.DeclinedAs(others, others, start(4)), record.Taken},
	})
}

func TestDecideDiscardedStart(t *testing.T) {
	check(t, []row[DiscardDecision]{
		{"the id is another child's", DecideDiscardedStart(stored(childOf(father)), true, start(1, from(mother))), DeclineChild},
		{"the child has its id", DecideDiscardedStart(stored(childOf(mother)), false, start(1, from(mother))), AbortChild},
		{"it has ended with its parent", DecideDiscardedStart(stored(childOf(spawner), done), true, start(1, from(spawner))), ParentKnows},
		{"it has ended without", DecideDiscardedStart(stored(childOf(spawner), done), false, start(1, from(spawner))), ReportEnd},
	})
}

func TestEndOfChild(t *testing.T) {
	const runs = ""
	for _, c := range []struct {
		name           string
		mark           string
		stored         *store.Execution
		mayBeUnstarted bool
		outcome        string
	}{
		{"nothing is stored", "", nil, true, record.Deleted},
		{"it runs", "", stored(), false, runs},
		{"it has ended", "", stored(done), false, record.Done},
		{"it has ended at a chosen id", mother.Token, stored(childOf(mother), done), true, record.Done},
		{"another has ended at its id", mother.Token, stored(childOf(father), done), true, record.Deleted},
		{"another runs at its id", mother.Token, stored(childOf(father)), false, runs},
	} {
		child := &store.ChildRow{ID: "x", Child: store.Child{RootPath: "d", Key: c.mark}}
		if got := MayBeUnstarted(&child.Child, c.stored); got != c.mayBeUnstarted {
			t.Errorf("%s: it may be unstarted: %t", c.name, got)
		}
		end, ended := EndOfChild(child, c.stored)
		if end.Outcome != c.outcome || ended != (c.outcome != runs) {
			t.Errorf("%s: the outcome is %q, want %q; it has ended: %t", c.name, end.Outcome, c.outcome, ended)
		}
	}
}
