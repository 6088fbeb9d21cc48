package runs

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// A turn's commit can fail although its steps have done their work: Suspend and Resume change the execution's version,
// which causes a conflict, or the database refuses the commit. So that those steps do not run again, this file stores
// only their outcomes, on top of the run as it is stored now.

// keepOnlyOutcomes returns the entries of steps and compensations that have succeeded or failed. It overwrites entries.
func keepOnlyOutcomes(entries []*runlog.Entry) []*runlog.Entry {
	return slices.DeleteFunc(entries, func(e *runlog.Entry) bool {
		runsCode := e.Kind == runlog.Step || e.Kind == runlog.Undo
		hasFailed := e.State == runlog.Failed && !e.Withdrawn
		hasOutcome := e.State == runlog.Done || hasFailed
		return !runsCode || !hasOutcome
	})
}

// Rescue implements [turn.Journal]. The steps that are still running may finish if the run is suspended, or if it is
// running and the commit was refused. After a conflict, a running run has been resumed or has moved on without this
// turn.
func (t *runTurn) Rescue(why error, changed []*runlog.Entry) (mayFinish bool) {
	// Stop the handler's timeout, by moving it to the last possible time, because the store has a time limit of its own
	// for these requests. Extend restarts it.
	t.call.ExpireAfter(time.Until(record.LastDue))
	defer func() { t.Extend(time.Now()) }()
	isConflict := errors.Is(why, store.ErrConflict)
	// Set this before the run is read. Otherwise CancelIfEnded could miss a Resume that comes just after the read.
	t.maybeSuspended.Store(isConflict)
	status := t.executor.rescueOutcomes(changed)
	return status == store.StatusSuspended || status == store.StatusRunning && !isConflict
}

// rescueOutcomes stores the outcomes of steps from the failed commit and from changed, and returns the run's status. It
// returns "" if they could not be stored, and the steps then run again.
func (ex *executor) rescueOutcomes(changed []*runlog.Entry) store.Status {
	outcomes := keepOnlyOutcomes(append(ex.unsavedEntries, changed...))
	ex.unsavedEntries = nil
	for range 3 { // An operator may change the run again meanwhile.
		if !ex.host.IsSoleHandler() { // A commit would make the new owner's turn conflict.
			break
		}
		x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
		if err != nil || x.Status.Finished() {
			break
		}
		if err := ex.storeMatchingOutcomes(x, outcomes); err == nil {
			return x.Status
		} else if !errors.Is(err, store.ErrConflict) {
			break
		}
	}
	return ""
}

// storeMatchingOutcomes stores the outcomes that still fit the stored run x, and skips the others. None fits if x is
// another run than the one that the turn has worked on. Otherwise an outcome fits if the journal of x shows its attempt
// as running.
func (ex *executor) storeMatchingOutcomes(x *store.Execution, outcomes []*runlog.Entry) error {
	h, begun, err := runlog.HeaderOf(x)
	isSameRun := err == nil && begun && h.Start == ex.runStartID
	if !isSameRun || len(outcomes) == 0 {
		return err
	}
	stored, err := runlog.Read(ex.ctx, ex.store.Sync(), x, h.Entries)
	outcomes = slices.DeleteFunc(slices.Clone(outcomes), func(e *runlog.Entry) bool {
		if e.Place >= len(stored) {
			return true
		}
		before := stored[e.Place]
		// Attempts counts the attempts that have ended, so the outcome counts one more than the running entry.
		isSameAttempt := before.Name == e.Name && before.State == runlog.Running && before.Attempts+1 == e.Attempts
		return !isSameAttempt
	})
	if err != nil {
		return err
	}
	// Clock is the time that the workflow's function read after it received the outcome. What the function did then is
	// not stored, so Clock is cleared, and the next turn reads the clock again.
	for _, e := range outcomes {
		e.Clock = 0
	}
	return ex.storeOutcomes(x, outcomes)
}
