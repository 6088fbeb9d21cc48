package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// BeforePark stores what has to be stored before an event is parked.
func (t *Executor) BeforePark(e *store.InboxEntry, f attempt.Failure) error {
	t.traceParking(e, f.Text)
	if err := t.parkTick(e); err != nil {
		return err
	}
	isUnwanted := isStray(f.Err) || errors.Is(f.Err, record.ErrRefused)
	switch t.def.DecideParking(t.State, e, isUnwanted) {
	case lifecycle.HaltStored:
		return t.halt(t.State.Clone(), e, f.Err)
	case lifecycle.HaltNextRun:
		return t.halt(record.Restarted(t.State), e, f.Err)
	case lifecycle.NoteNextRun:
		return t.noteNextRun(e)
	case lifecycle.KeepParent:
		return t.keepParent(e)
	}
	return nil
}

// parkTick sets the next tick before e is parked. After a crash in between, e gets another attempt.
func (t *Executor) parkTick(e *store.InboxEntry) error {
	s, err := t.task.Env.Control.SkipTick(t.ctx, e)
	if s == nil || err != nil {
		return err
	}
	return t.commitBeforeParking(&s.Commit, "fleet: a schedule stands still until its parked tick is replayed or discarded")
}

// halt suspends x until the event has been handled after all.
func (t *Executor) halt(x *store.Execution, e *store.InboxEntry, why error) error {
	record.Halt(x, e, fault.Text(why))
	if t.def.Workflow {
		record.ParkRun(x, e)
	}
	// After Resume the execution counts as begun, and Terminate goes by this mark.
	if t.def.NeedsReuseMark(x, true) {
		record.MarkReusable(x)
	}
	s := effects.New(t.ctx, t.store.Sync(), x)
	if t.State.Status.Finished() {
		t.keepReplaced(&s.Commit)
	}
	if !record.HasStarted(x) { // Resume may begin the run without a first step
		if err := t.leaveEarlierRun(s); err != nil {
			return err
		}
	}
	return t.commitBeforeParking(&s.Commit, "fleet: an event is parked, but its execution cannot be suspended")
}

func (t *Executor) noteNextRun(e *store.InboxEntry) error {
	x := t.State.Clone()
	record.KeepAsItIs(x)
	record.ParkedFrom.Set(x, e.Seq)
	return t.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a parked job may be hidden by the result of the one before it")
}

func (t *Executor) keepParent(start *store.InboxEntry) error {
	x := t.State.Clone()
	record.Adopt(x, start)
	record.KeepUnstarted(x)
	return t.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a child whose start is parked may not know its parent")
}

// commitBeforeParking logs the consequence if the database refuses the commit, since the event is parked all the same.
func (t *Executor) commitBeforeParking(c *store.Commit, consequence string) error {
	done, err := t.task.Commit(c)
	if attempt.Refused(err) {
		t.log.Error(consequence, "definition", t.def.Name, "execution", t.id, "error", err)
		return nil
	}
	if err != nil {
		return err
	}
	t.State = done.Execution()
	return nil
}
