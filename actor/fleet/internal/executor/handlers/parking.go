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

// BeforePark stores what must be stored before e is parked: an entry in the timeline, the next tick of e's schedule,
// and the change to the execution that [lifecycle.Rules.DecideParking] asks for.
func (ex *Executor) BeforePark(e *store.InboxEntry, f attempt.Failure) error {
	ex.traceParking(e, f.Text)
	if err := ex.scheduleNextTick(e); err != nil {
		return err
	}
	switch ex.def.DecideParking(ex.Stored, e, causeOfParking(e, f)) {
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

// causeOfParking returns why the failure f parks e.
func causeOfParking(e *store.InboxEntry, f attempt.Failure) lifecycle.ParkingCause {
	usedAllAttempts := f.Kind == attempt.Retry || errors.Is(f.Err, attempt.ErrCrashed)
	if lifecycle.IsExhausted(e) { // f is the failure of OnFailure, and only that of e's own handler counts.
		usedAllAttempts = e.ExhaustedAfter >= e.MaxAttempts
	}
	switch {
	case isStray(f.Err), errors.Is(f.Err, record.ErrRefused):
		return lifecycle.Unwanted
	case usedAllAttempts:
		return lifecycle.OutOfAttempts
	}
	return lifecycle.Hopeless
}

// scheduleNextTick commits the next tick if e is the pending tick of a schedule. Normally the step for e sets the next
// tick, so parking e would stop the schedule. The commit does not remove e: if the process crashes before e is parked,
// e gets another attempt.
func (ex *Executor) scheduleNextTick(e *store.InboxEntry) error {
	s, err := ex.task.Env.Control.SkipTick(ex.ctx, e)
	if err != nil {
		return err
	}
	if s == nil { // No schedule depends on e.
		return nil
	}
	return ex.commitBeforeParking(&s.Commit, "fleet: a schedule stands still until its parked tick is replayed or discarded")
}

// halt commits x as suspended, until e, which is about to be parked with eventErr, has been replayed and handled. x is
// a copy of the stored execution, or the next run of a reused id.
func (ex *Executor) halt(x *store.Execution, e *store.InboxEntry, eventErr error) error {
	record.Halt(x, e, fault.Text(eventErr))
	// A run also notes which event has parked it, and shows the state "parked" if it has had no step yet.
	if ex.def.Workflow {
		record.ParkRun(x, e)
	}
	// The mark normally comes with the first step, but an operator's Resume can make x count as started without a step.
	// Terminate withdraws the waiting events of a started execution only if it has the mark: see
	// [lifecycle.TerminationCancelsEvents]. Without the mark, those events would restart the terminated id.
	const isCommittedAnyway = true
	if ex.def.NeedsReuseMark(x, isCommittedAnyway) {
		record.MarkReusable(x)
	}
	s := effects.New(ex.ctx, ex.store.Sync(), x)
	// x is the next run of a reused id, so this commit replaces the finished execution.
	if ex.Stored.Status.Finished() {
		ex.archiveReplacedJob(&s.Commit)
	}
	// The first step normally cleans up after an earlier run of the id, but Resume may begin this run without a step.
	if !record.HasStarted(x) {
		if err := ex.cleanUpEarlierRun(s); err != nil {
			return err
		}
	}
	return ex.commitBeforeParking(&s.Commit, "fleet: an event is parked, but its execution cannot be suspended")
}

// markParkedNextRun commits a note in the finished execution that e, which is about to be parked, belongs to the id's
// next run. e was sent before the finished run began, or at about that time. Without the note, readers would take e for
// the older of the two, and show the finished run's result.
func (ex *Executor) markParkedNextRun(e *store.InboxEntry) error {
	x := ex.Stored.Clone()
	record.PrepareUnrelatedCommit(x)
	record.ParkedFrom.Set(x, e.Seq)
	return ex.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a parked job may be hidden by the result of the one before it")
}

// storeChildWithParent stores a child whose start event is about to be parked. Only that event names the parent, so
// without this commit the child would not know its parent if other events let it run.
func (ex *Executor) storeChildWithParent(start *store.InboxEntry) error {
	x := ex.Stored.Clone()
	record.SetParentFromStart(x, start)
	// No handler has succeeded, so this commit must not make the child count as started.
	record.KeepUnstarted(x)
	return ex.commitBeforeParking(&store.Commit{Execution: x}, "fleet: a child whose start is parked may not know its parent")
}

// commitBeforeParking commits c and updates ex.Stored. If the database refuses c permanently, the event must still be
// parked, so the function only logs logText, which describes the consequence, and returns nil.
func (ex *Executor) commitBeforeParking(c *store.Commit, logText string) error {
	done, err := ex.task.Commit(c)
	if attempt.Refused(err) {
		ex.log.Error(logText, "definition", ex.def.Name, "execution", ex.id, "error", err)
		return nil
	}
	if err != nil {
		return err
	}
	ex.Stored = done.Execution()
	return nil
}
