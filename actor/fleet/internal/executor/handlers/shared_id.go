package handlers

import (
	"cmp"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// A parent may choose the id of its child, so the id may be in use already, or be cancelled with all of its jobs. The
// child then never starts, and this file reports that to the parent as the child's end. The decisions are made in
// shared_id.go of package lifecycle.

// declineChild tells a parent that its child will not start, because the id is taken or the child was cancelled with
// all jobs of that id. The message is normally sent by a step that leaves the execution at the id unchanged.
func (ex *Executor) declineChild(start *store.InboxEntry) error {
	s := ex.NewStep(start)
	// NewStep may have given the step's execution the declined child's parent, so replace it with a fresh copy. If the
	// batch has no step yet, copy the stored execution. That also undoes a restart in memory, which may be stored only
	// together with the new run's first step.
	if ex.batch.needsCommit {
		s.Commit.Execution = ex.batch.commit.Execution.Clone()
	} else {
		s.Commit.Execution = ex.Stored.Clone()
		ex.batch.replacesFinished = false
	}
	outcome := ex.def.DeclinedAs(ex.Stored, ex.batch.commit.Execution, start)
	// The parent may never wait for its child. Without this warning, nobody would then notice that the id was taken.
	if outcome == record.Taken {
		ex.log.Warn("fleet: a child does not start, since its id is taken", "definition", ex.def.Name, "execution", ex.id)
	}
	s.Decline(start, outcome)
	if s.Err != nil {
		return s.Err
	}
	// If the id belongs to another definition, the message is sent without a commit. A commit would change the version
	// of that definition's execution, and make its next commit conflict.
	if !ex.def.Owns(ex.Stored) {
		return ex.sendDeclined(s, start)
	}
	return ex.AddStep(s)
}

// cancelWaitingChild tells a parent that its child is cancelled, and then removes the child's start event. Neither
// write is part of the batch's commit, because the execution at the id is not that child. The step is used only to
// build the message.
func (ex *Executor) cancelWaitingChild(start *store.InboxEntry) error {
	s := ex.NewStep(start)
	s.Decline(start, record.Cancelled)
	if s.Err != nil {
		return s.Err
	}
	if err := ex.sendDeclined(s, start); err != nil {
		return err
	}
	return fault.Unreachable(ex.dropWaiting([]*store.InboxEntry{start}, nil))
}

// sendDeclined sends the parent the event that [effects.Step.Decline] has added to s, without a commit. The start's id
// is the Once key, so a retry does not send the event twice.
func (ex *Executor) sendDeclined(s *effects.Step, start *store.InboxEntry) error {
	childEnd := s.Commit.Sends[0]
	_, err := ex.store.SendOnce(ex.ctx, start.Event.ID, childEnd).Await(ex.ctx)
	return fault.Unreachable(err)
}

// cancelParkedChildren calls cancelWaitingChild for each child whose start is parked, and that was cancelled with all
// jobs of its id. A parked start is never handled, so its parent would otherwise keep waiting.
func (ex *Executor) cancelParkedChildren() error {
	x := ex.Stored
	hasCancelledJobs := record.CancelledEventsUpTo.In(x)
	if !hasCancelledJobs {
		return nil
	}
	var cancelErr error
	_, searchErr := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) (stop bool) {
		if lifecycle.IsCancelledParkedChild(x, e) {
			cancelErr = ex.cancelWaitingChild(e)
		}
		return cancelErr != nil
	})
	return cmp.Or(cancelErr, fault.Unreachable(searchErr))
}
