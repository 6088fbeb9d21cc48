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

// The turn of a cancelled run needs a worker, but the run's children may occupy all workers. That turn would cancel the
// children whatever the workflow's function does. So if the turn has to wait, the housekeeping task before it cancels
// them already. The request to cancel stays first in the inbox, so the run still sees the cancellation before it sees
// the ends of its children.

// cancelChildrenEarly cancels the run's children in a commit of its own, if e is a request to cancel the run and the
// run's cleanup has not begun yet. It is called by a housekeeping task that has found that e must wait for a worker.
func (ex *executor) cancelChildrenEarly(e *store.InboxEntry) error {
	x := ex.handlers.Stored
	parent, _ := record.ParentOf(x)
	isCancelled := ex.verdictOn(x, e) == lifecycle.Cancel && record.Cancels(&e.Event, parent)
	if !isCancelled || record.RunningChildren.Of(x) == 0 {
		return nil
	}
	h, begun, err := runlog.HeaderOf(x)
	hasHeader := begun && err == nil
	if !hasHeader || isClosing(h) {
		return nil
	}
	s := effects.New(ex.ctx, ex.store.Sync(), x.Clone())
	// Give the requests to the children the metadata, priority and context values that the run's turn for e would give
	// them.
	carried := record.CarriedBy(x)
	s.Event.Meta = e.Event.Meta
	s.Priority = carried.Priority
	record.SetValues(&s.Event, carried.Values)
	s.CancelChildren()
	if s.Err != nil || len(s.Commit.Sends) == 0 {
		return nil // There is nothing to send, or an error that the turn will meet again and handle.
	}
	_, err = ex.task.Commit(&s.Commit)
	if attempt.Refused(err) {
		return nil // The turn will cancel the children instead.
	}
	return fault.Unreachable(err)
}

// CancelChildren implements [turn.Children]. It skips the children that cancelChildrenEarly has already asked to end.
func (t *runTurn) CancelChildren() {
	x := t.pending.Commit.Execution
	// Children are numbered by Position. cancelChildrenEarly has asked those up to askedEarly to end, or none if it is
	// 0.
	askedEarly := record.CancelledChildrenUpTo.Of(x)
	for _, row := range t.pending.AllRunning() {
		if row.Position > askedEarly {
			t.pending.CancelChild(row)
		}
	}
	// Remove CancelledUpTo, so that a later Terminate cancels all children that are still running then.
	record.CancelledChildrenUpTo.Delete(x)
}

// isClosing reports whether the run has been cancelled or has failed, so that only its cleanup is left.
func isClosing(h runlog.Header) bool { return h.Cancelled || h.Failure != nil }
