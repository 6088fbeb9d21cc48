package handlers

import (
	"cmp"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// A child at a chosen id may wait among the jobs or runs that others have sent to that id. Its parent's request to
// cancel must reach it there, and none of them.
//
// So each such child has a mark, which its parent keeps. The mark goes with the child's start, its end and a
// request to cancel it, and each of these counts only where the marks agree. The request removes only the start
// with its mark. A job that overtakes that start has no parent.

// startFor returns the waiting start of the child that a parent asks to cancel, or nil. likely, if not nil, may be it.
func (t *Executor) startFor(cancel, likely *store.InboxEntry) (*store.InboxEntry, error) {
	isIt := func(e *store.InboxEntry) bool {
		parent, ok := record.ParentIn(&e.Event)
		return ok && record.Cancels(&cancel.Event, parent) && !t.hasTaken(e.Seq)
	}
	if likely != nil && isIt(likely) {
		return likely, nil
	}
	start, err := t.Events().Find(t.Ctx, isIt)
	return start, fault.Unreachable(err)
}

// cancelWaitingChild removes the start of a child while its id is another's. The request to cancel goes last, so a
// crash repeats this.
func (t *Executor) cancelWaitingChild(cancel *store.InboxEntry) error {
	if !t.Def.Reuse && !t.first { // the start is going to be declined. Before the first step, the id may yet fall free
		return nil
	}
	start, err := t.startFor(cancel, nil)
	if start == nil || awaitsOnFailure(start) {
		return err
	}
	return t.declineWaiting(start)
}

// declineParkedChildren tells the parents of the parked children that were cancelled with all jobs of their id.
func (t *Executor) declineParkedChildren() error {
	x := t.State
	if !record.WithdrawnUpTo.In(x) {
		return nil
	}
	var failed error
	_, err := t.Events().FindLasting(t.Ctx, func(e *store.InboxEntry) bool {
		if e.Parked && record.ClaimsID(x, e) && record.IsWithdrawn(x, e) {
			failed = t.declineWaiting(e)
		}
		return failed != nil
	})
	return cmp.Or(failed, fault.Unreachable(err))
}

// declineWaiting tells a parent that its child is cancelled, and then removes the start.
func (t *Executor) declineWaiting(start *store.InboxEntry) error {
	s := t.StepFor(start)
	if s.Decline(start, record.Cancelled); s.Err != nil {
		return s.Err
	}
	if _, err := t.Store.SendOnce(t.Ctx, start.Event.ID, s.Commit.Sends[0]).Await(t.Ctx); err != nil {
		return fault.Unreachable(err)
	}
	return fault.Unreachable(t.dropWaiting([]*store.InboxEntry{start}, nil))
}

// cancelChildJob ends a job that is a child at a chosen id, and removes only its own start.
func (t *Executor) cancelChildJob(s *effects.Step, cancel, creator *store.InboxEntry) error {
	start, err := t.startFor(cancel, creator)
	if err != nil || start != nil && awaitsOnFailure(start) {
		return err
	}
	if err := t.Step(s, cancel, true, false); err != nil {
		return err
	}
	if start != nil {
		s.Commit.Take(start)
	}
	return t.Add(s)
}

// awaitsOnFailure reports whether a job has failed for good, and OnFailure is going to end it.
func awaitsOnFailure(start *store.InboxEntry) bool {
	return lifecycle.IsExhausted(start) && !start.Parked
}
