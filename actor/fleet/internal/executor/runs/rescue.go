package runs

import (
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// A turn's commit can fail although its steps have done their work: Suspend and Resume change the execution's version,
// which causes a conflict, or the database refuses the commit. So that those steps do not run again, this file stores
// only their outcomes, on top of the run as it is stored now.

// keepOnlyOutcomes returns the entries of steps and compensations that have succeeded or failed, without those that
// failed because the workflow's function cancelled them. It overwrites its argument.
func keepOnlyOutcomes(entries []*runlog.Entry) []*runlog.Entry {
	return slices.DeleteFunc(entries, func(e *runlog.Entry) bool {
		runsCode := e.Kind == runlog.Step || e.Kind == runlog.Undo
		hasFailed := e.State == runlog.Failed && !e.CancelledByFunction
		hasOutcome := e.State == runlog.Done || hasFailed
		return !runsCode || !hasOutcome
	})
}

// Rescue implements [turn.Journal]. It stores the outcomes of steps after Save has failed with the error why.
//
// mayFinish is true if the steps that are still running may finish. They may if the run is suspended, or if it is
// running and the commit was refused. They may not if it is running after a conflict, because it has then been resumed
// or has moved on without this turn.
func (t *runTurn) Rescue(why error, changed []*runlog.Entry) (mayFinish bool) {
	t.stopTimeout() // The store has a time limit of its own for these requests.
	defer t.restartTimeout()
	isConflict := errors.Is(why, store.ErrConflict)
	// Set this before rescueOutcomes loads the run. Otherwise CancelIfEnded could miss that an operator resumes the run
	// just after that load.
	t.maybeSuspended.Store(isConflict)
	status := t.executor.rescueOutcomes(changed...)
	isRunningAfterRefusal := status == store.StatusRunning && !isConflict
	return status == store.StatusSuspended || isRunningAfterRefusal
}

// rescueOutcomes loads the run again, and adds the outcomes of steps from the failed commit and from changed to it. It
// returns the run's status. It returns "" if the run has finished, if another process may own it, or if a request has
// failed. The outcomes may then be lost, so that their steps run again if the run continues.
func (ex *executor) rescueOutcomes(changed ...*runlog.Entry) store.Status {
	outcomes := keepOnlyOutcomes(append(ex.unsavedEntries, changed...))
	ex.unsavedEntries = nil
	const maxTries = 3 // An operator may change the run again meanwhile.
	for range maxTries {
		if !ex.host.IsSoleHandler() { // A commit would make the new owner's turn conflict.
			break
		}
		x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
		if err != nil || x.Status.Finished() {
			break
		}
		err = ex.storeMatchingOutcomes(x, outcomes)
		if err == nil {
			return x.Status
		}
		if !errors.Is(err, store.ErrConflict) {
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
	stored, err := tables.ReadJournal(ex.ctx, ex.store.Sync(), x, h.Entries)
	if err != nil {
		return err
	}
	outcomes = slices.DeleteFunc(slices.Clone(outcomes), func(e *runlog.Entry) bool {
		return !endsRunningAttempt(e, stored)
	})
	// Clock is the time that the workflow's function read after it received the outcome. What the function did then is
	// not stored, so Clock is cleared, and the next turn reads the clock again.
	for _, e := range outcomes {
		e.Clock = 0
	}
	return ex.storeOutcomes(x, outcomes)
}

// endsRunningAttempt reports whether outcome belongs to an attempt that journal shows as running.
func endsRunningAttempt(outcome *runlog.Entry, journal []*runlog.Entry) bool {
	if outcome.Index >= len(journal) {
		return false
	}
	stored := journal[outcome.Index]
	isSameRunningStep := stored.Name == outcome.Name && stored.State == runlog.Running
	// Attempts counts the attempts that have ended, so the outcome counts one more than the running entry.
	return isSameRunningStep && stored.Attempts+1 == outcome.Attempts
}
