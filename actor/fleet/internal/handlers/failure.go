package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

func (t *Executor) Explain(e *store.InboxEntry, err error) attempt.Failure {
	policy := t.Def.Policy
	if h := t.Def.handlerFor(e); h != nil {
		policy = h.Policy
	}
	f := fault.Explain(err, policy)
	switch {
	case errors.Is(err, ErrDeclined):
		f.Kind, f.Err, f.Text = attempt.Declined, errors.New(e.ExhaustedBy), e.ExhaustedBy
	case lifecycle.IsExhausted(e) && (f.Kind == attempt.Retry || f.Kind == attempt.Permanent):
		f.Text = "OnFailure: " + f.Text + "\nThe event had failed with: " + e.ExhaustedBy
	case (t.Def.OnFailure != nil || t.isCalledJob(e)) && t.reachesHandler(e, err):
		f.HasFallback, f.Reason = true, fault.Text(err)
	}
	return f
}

// reachesHandler reports whether a failed event has a handler, and a state for it to work on.
func (t *Executor) reachesHandler(e *store.InboxEntry, err error) bool {
	x := t.State
	return e.Err == nil && e.Event.Kind != record.WakeKind && t.Def.handler(e.Event.Kind) != nil &&
		x != nil && x.DefinitionID == t.Def.Name && (!x.Status.Finished() || t.Def.Restarts(x, e)) &&
		!errors.Is(err, record.ErrStray) && !errors.Is(err, record.ErrFirstParked)
}

func (t *Executor) Parking(e *store.InboxEntry, f attempt.Failure) error {
	t.traceParking(e, f.Text)
	if err := t.parkTick(e); err != nil {
		return err
	}
	if t.Def.Halt {
		return t.halt(e, f.Err)
	} else if t.Def.Restarts(t.State, e) {
		return t.noteNextRun(e)
	}
	return t.keepParent(e)
}

// noteNextRun tells readers that a parked event is later than the finished run, where their times say the opposite:
// it has waited behind that run.
func (t *Executor) noteNextRun(e *store.InboxEntry) error {
	if record.ParkedFrom.In(t.State) || !e.Event.CreatedTime.Before(t.State.CreatedAt) {
		return nil
	}
	x := t.State.Clone()
	record.KeepAsItIs(x)
	record.ParkedFrom.Set(x, e.Seq)
	return t.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a parked job may be hidden by the result of the one before it")
}

// keepParent stores a child whose start is parked, so that it knows its parent if other events let it run.
func (t *Executor) keepParent(e *store.InboxEntry) error {
	x := t.State.Clone()
	if !record.StartsChild(e) || x.ParentID != "" || x.DefinitionID != t.Def.Name || x.Status.Finished() {
		return nil
	}
	record.Adopt(x, e)
	record.KeepUnstarted(x)
	return t.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a child whose start is parked may not know its parent")
}

// commitBeforeParking logs the consequence if the database refuses the commit, since the event is parked all the same.
func (t *Executor) commitBeforeParking(c *store.Commit, consequence string) error {
	done, err := t.Store.Commit(t.Ctx, c).Await(t.Ctx)
	if attempt.Refused(err) {
		t.Log.Error(consequence, "definition", t.Def.Name, "execution", t.ID, "error", err)
		return nil
	} else if err == nil {
		t.State = done.Execution()
	}
	return err
}

// parkTick sets the next tick before e is parked. After a crash in between, e gets another attempt.
func (t *Executor) parkTick(e *store.InboxEntry) error {
	s, err := t.Control.SkipTick(t.Ctx, e)
	if s == nil || err != nil {
		return err
	}
	return t.commitBeforeParking(&s.Commit, "fleet: a schedule stands still until its parked tick is replayed or discarded")
}

// halt suspends the execution, if there is one that could go on.
func (t *Executor) halt(e *store.InboxEntry, why error) error {
	x := t.State.Clone()
	if t.Def.Restarts(x, e) {
		x = record.Restarted(x)
	}
	if x.DefinitionID != t.Def.Name || errors.Is(why, record.ErrStray) || errors.Is(why, record.ErrFirstParked) || errors.Is(why, record.ErrRefused) {
		return nil
	}
	if lifecycle.On(lifecycle.Parking, x) != lifecycle.Halt && !record.IsHaltedBy(x, e) {
		return nil
	}
	record.Halt(x, e, fault.Text(why))
	if t.Def.Workflow {
		record.ParkRun(x, e)
	}
	if t.Def.Reuse { // after Resume it counts as begun, and Terminate goes by this mark
		record.MarkReusable(x)
	}
	s := effects.New(t.Ctx, t.Store.Sync(), x)
	if !record.HasStarted(x) { // Resume may begin the run without a first step
		if err := t.leaveEarlierRun(s); err != nil {
			return err
		}
	}
	return t.commitBeforeParking(&s.Commit, "fleet: an event is parked, but its execution cannot be suspended")
}
