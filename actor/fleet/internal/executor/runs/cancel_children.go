package runs

import (
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// The turn of a cancelled run needs a worker, and its children may hold all of those. That turn would cancel them whatever
// the function does, so if the turn has to wait, the errand before it does that already. The request stays first in the
// inbox, so the run still meets the cancellation before it hears of their ends.

// cancelChildrenEarly follows an errand that has left an event to a worker.
func (ex *executor) cancelChildrenEarly(e *store.InboxEntry) error {
	x := ex.handlers.Stored
	parent, _ := record.ParentOf(x)
	isCancelled := ex.def.Decide(x, false, nil, e) == lifecycle.Cancel && record.Cancels(&e.Event, parent)
	if !isCancelled || record.RunningChildren.Of(x) == 0 {
		return nil
	}
	if h, begun, err := runlog.HeaderOf(x); err != nil || !begun || isClosing(h) {
		return nil
	}
	s := effects.New(ex.ctx, ex.store.Sync(), x.Clone())
	carried := record.CarriedBy(x)
	s.Event.Meta = e.Event.Meta
	s.Priority = carried.Priority
	record.SetValues(&s.Event, carried.Values)
	s.CancelChildren()
	if s.Err != nil || len(s.Commit.Sends) == 0 {
		return nil // the turn meets the same error, and knows what follows from it
	}
	if _, err := ex.task.Commit(&s.Commit); !attempt.Refused(err) {
		return fault.Unreachable(err)
	}
	return nil
}

func (t *runTurn) CancelChildren() {
	x := t.step.Commit.Execution
	askedEarly := record.CancelledUpTo.Of(x)
	for _, row := range t.step.AllRunning() {
		if row.Position > askedEarly {
			t.step.CancelChild(row)
		}
	}
	record.CancelledUpTo.Delete(x) // Terminate asks those again that still run then.
}

// isClosing reports whether all that is left of a run is its cleanup.
func isClosing(h runlog.Header) bool { return h.Cancelled || h.Failure != nil }
