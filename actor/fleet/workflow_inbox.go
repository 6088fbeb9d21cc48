package fleet

import (
	"context"

	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// This file has the cases in which a run depends on other events than that of its turn.

// reportsHandled reports whether a wake event only tells of a turn in another process. It needs no turn
// itself, which might be stolen and reported in the same way, without end.
func reportsHandled(wake *store.InboxEntry) bool {
	var d inboxrow.Discarded
	return wake.Event.Data.Decode(&d) == nil && d.Handled
}

// replayChildEnds replays the parked ends of children, for which a cancelled run would wait in vain.
func (t *task) replayChildEnds() error {
	var seqs []int64
	_, err := t.r.eventsOf(t.q.name, t.id).FindLasting(t.r.ctx, func(e *store.InboxEntry) bool {
		if e.Parked && record.EndedChild(&e.Event) != "" {
			seqs = append(seqs, e.Seq)
		}
		return false
	})
	if err != nil {
		return err
	}
	return t.r.Replay(t.r.ctx, seqs...)
}

// withdrawRetry discards the requests to retry a failed run that a request to cancel has overtaken.
func (t *task) withdrawRetry(cancel *store.InboxEntry) error {
	var seqs []int64
	_, err := t.r.eventsOf(t.q.name, t.id).FindLasting(t.r.ctx, func(e *store.InboxEntry) bool {
		if isRetryRequest(e) && e.Seq < cancel.Seq {
			seqs = append(seqs, e.Seq)
		}
		return false
	})
	if err == nil {
		err = t.r.Discard(t.r.ctx, seqs...)
	}
	if err != nil {
		return unreachable{err}
	}
	return nil
}

// unlessResuming returns the latest state of a run, or nil if it has failed or is parked, and a request
// waits that lets it go on.
func (f *Fleet) unlessResuming(ctx context.Context, x *store.Execution) (*store.Execution, error) {
	resumes := isRetryRequest
	if record.PhaseOf(x) == record.Halted {
		resumes = func(e *store.InboxEntry) bool {
			return !e.Parked && (record.IsHaltedBy(x, e) || e.Event.Kind == record.CancelKind && isUrgent(e))
		}
	} else if h, _, _ := runlog.HeaderOf(x); h.RetryFrom == "" {
		return x, nil
	}
	if request, err := f.eventsOf(x.DefinitionID, x.ID).FindLasting(ctx, resumes); request != nil || err != nil {
		return nil, err
	}
	return f.loadRun(ctx, x.DefinitionID, x.ID) // the request may have been handled meanwhile
}
