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
func (t *Executor) decline(start *store.InboxEntry) error {
	s := t.StepFor(start)
	// The execution must not adopt that parent, and a restart that no step has followed must not be stored.
	if t.batch.ran {
		s.Commit.Execution = t.batch.commit.Execution.Clone()
	} else {
		s.Commit.Execution, t.batch.restarted = t.State.Clone(), false
	}
	outcome := t.def.DeclinedAs(t.State, t.batch.commit.Execution, start)
	if outcome == record.Taken { // the parent may not be waiting for its child, and would never tell
		t.log.Warn("fleet: a child does not start, since its id is taken", "definition", t.def.Name, "execution", t.id)
	}
	s.Decline(start, outcome)
	if s.Err != nil {
		return s.Err
	}
	if t.State.DefinitionID != t.def.Name { // a commit would disturb the owner of the other definition
		return t.sendDeclined(s, start)
	}
	return t.Add(s)
}

// declineWaiting tells a parent that its child is cancelled, and then removes the start.
func (t *Executor) declineWaiting(start *store.InboxEntry) error {
	s := t.StepFor(start)
	s.Decline(start, record.Cancelled)
	if s.Err != nil {
		return s.Err
	}
	if err := t.sendDeclined(s, start); err != nil {
		return err
	}
	return fault.Unreachable(t.dropWaiting([]*store.InboxEntry{start}, nil))
}

// sendDeclined sends, without a commit, the end that [effects.Step.Decline] has made for the parent.
func (t *Executor) sendDeclined(s *effects.Step, start *store.InboxEntry) error {
	_, err := t.store.SendOnce(t.ctx, start.Event.ID, s.Commit.Sends[0]).Await(t.ctx)
	return fault.Unreachable(err)
}

// declineParkedChildren tells the parents of the parked children that were cancelled with all jobs of their id.
func (t *Executor) declineParkedChildren() error {
	x := t.State
	if !record.WithdrawnUpTo.In(x) {
		return nil
	}
	var failed error
	_, err := t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool {
		if lifecycle.IsCancelledParkedChild(x, e) {
			failed = t.declineWaiting(e)
		}
		return failed != nil
	})
	return cmp.Or(failed, fault.Unreachable(err))
}
