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
func (ex *Executor) BeforePark(e *store.InboxEntry, f attempt.Failure) error {
	ex.traceParking(e, f.Text)
	if err := ex.scheduleNextTick(e); err != nil {
		return err
	}
	isUnwanted := isStray(f.Err) || errors.Is(f.Err, record.ErrRefused)
	switch ex.def.DecideParking(ex.Stored, e, isUnwanted) {
	case lifecycle.HaltStored:
		return ex.halt(ex.Stored.Clone(), e, f.Err)
	case lifecycle.HaltNextRun:
		return ex.halt(record.Restarted(ex.Stored), e, f.Err)
	case lifecycle.NoteNextRun:
		return ex.markParkedNextRun(e)
	case lifecycle.KeepParent:
		return ex.storeChildWithParent(e)
	}
	return nil
}

// parkTick sets the next tick before e is parked. After a crash in between, e gets another attempt.
func (ex *Executor) scheduleNextTick(e *store.InboxEntry) error {
	s, err := ex.task.Env.Control.SkipTick(ex.ctx, e)
	if s == nil || err != nil {
		return err
	}
	return ex.commitBeforeParking(&s.Commit, "fleet: a schedule stands still until its parked tick is replayed or discarded")
}

// halt suspends x until the event has been handled after all.
func (ex *Executor) halt(x *store.Execution, e *store.InboxEntry, why error) error {
	record.Halt(x, e, fault.Text(why))
	if ex.def.Workflow {
		record.ParkRun(x, e)
	}
	// After Resume the execution counts as begun, and Terminate goes by this mark.
	if ex.def.NeedsReuseMark(x, true) {
		record.MarkReusable(x)
	}
	s := effects.New(ex.ctx, ex.store.Sync(), x)
	if ex.Stored.Status.Finished() {
		ex.archiveReplacedJob(&s.Commit)
	}
	if !record.HasStarted(x) { // Resume may begin the run without a first step
		if err := ex.cleanUpEarlierRun(s); err != nil {
			return err
		}
	}
	return ex.commitBeforeParking(&s.Commit, "fleet: an event is parked, but its execution cannot be suspended")
}

func (ex *Executor) markParkedNextRun(e *store.InboxEntry) error {
	x := ex.Stored.Clone()
	record.KeepAsItIs(x)
	record.ParkedFrom.Set(x, e.Seq)
	return ex.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a parked job may be hidden by the result of the one before it")
}

func (ex *Executor) storeChildWithParent(start *store.InboxEntry) error {
	x := ex.Stored.Clone()
	record.Adopt(x, start)
	record.KeepUnstarted(x)
	return ex.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a child whose start is parked may not know its parent")
}

// commitBeforeParking logs the consequence if the database refuses the commit, since the event is parked all the same.
func (ex *Executor) commitBeforeParking(c *store.Commit, consequence string) error {
	done, err := ex.task.Commit(c)
	if attempt.Refused(err) {
		ex.log.Error(consequence, "definition", ex.def.Name, "execution", ex.id, "error", err)
		return nil
	}
	if err != nil {
		return err
	}
	ex.Stored = done.Execution()
	return nil
}
