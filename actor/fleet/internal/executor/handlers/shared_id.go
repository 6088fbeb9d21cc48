package handlers

import (
	"cmp"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// This file tells parents of children that do not get their ids. Package lifecycle has the rules, in its file of the same name.

// decline tells a parent that the id of its child is taken, or that the child was cancelled with all jobs of that id.
func (ex *Executor) declineChild(start *store.InboxEntry) error {
	s := ex.NewStep(start)
	// The execution must not adopt that parent, and a restart that no step has followed must not be stored.
	if ex.batch.needsCommit {
		s.Commit.Execution = ex.batch.commit.Execution.Clone()
	} else {
		s.Commit.Execution, ex.batch.replacesFinished = ex.Stored.Clone(), false
	}
	outcome := ex.def.DeclinedAs(ex.Stored, ex.batch.commit.Execution, start)
	if outcome == record.Taken { // the parent may not be waiting for its child, and would never tell
		ex.log.Warn("fleet: a child does not start, since its id is taken", "definition", ex.def.Name, "execution", ex.id)
	}
	s.Decline(start, outcome)
	if s.Err != nil {
		return s.Err
	}
	if ex.Stored.DefinitionID != ex.def.Name { // a commit would disturb the owner of the other definition
		return ex.sendDeclined(s, start)
	}
	return ex.AddStep(s)
}

// declineWaiting tells a parent that its child is cancelled, and then removes the start.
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

// sendDeclined sends, without a commit, the end that [effects.Step.Decline] has made for the parent.
func (ex *Executor) sendDeclined(s *effects.Step, start *store.InboxEntry) error {
	_, err := ex.store.SendOnce(ex.ctx, start.Event.ID, s.Commit.Sends[0]).Await(ex.ctx)
	return fault.Unreachable(err)
}

// declineParkedChildren tells the parents of the parked children that were cancelled with all jobs of their id.
func (ex *Executor) cancelParkedChildren() error {
	x := ex.Stored
	if !record.WithdrawnUpTo.In(x) {
		return nil
	}
	var cancelErr error
	_, err := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) bool {
		if lifecycle.IsCancelledParkedChild(x, e) {
			cancelErr = ex.cancelWaitingChild(e)
		}
		return cancelErr != nil
	})
	return cmp.Or(cancelErr, fault.Unreachable(err))
}
