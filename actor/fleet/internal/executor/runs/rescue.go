package runs

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// Suspend and Resume change the execution, so the next commit of a turn loses. Or the database refuses that commit. The
// outcomes of its steps are then stored by themselves, on top of what is there.

func outcomesAmong(entries []*runlog.Entry) []*runlog.Entry {
	return slices.DeleteFunc(entries, func(e *runlog.Entry) bool {
		runsCode := e.Kind == runlog.Step || e.Kind == runlog.Undo
		hasFailed := e.State == runlog.Failed && !e.Withdrawn
		hasOutcome := e.State == runlog.Done || hasFailed
		return !runsCode || !hasOutcome
	})
}

func (t *runTurn) Rescue(why error, changed []*runlog.Entry) (mayFinish bool) {
	t.call.ExpireAfter(time.Until(record.LastDue)) // the store has a time limit of its own
	defer func() { t.Extend(time.Now()) }()
	isConflict := errors.Is(why, store.ErrConflict)
	t.maybeSuspended.Store(isConflict) // before the read, or a Resume just after it would go unnoticed
	status := t.executor.rescueOutcomes(changed)
	return status == store.StatusSuspended || status == store.StatusRunning && !isConflict
}

// rescue stores the outcomes among changed and in the commit that has failed, and returns the run's status. If that
// fails, it returns none, and the steps run again.
func (ex *executor) rescueOutcomes(changed []*runlog.Entry) store.Status {
	outcomes := outcomesAmong(append(ex.unsavedEntries, changed...))
	ex.unsavedEntries = nil
	for range 3 { // an operator may act again meanwhile
		if !ex.host.Entitled() { // it would defeat the turn of the process that has taken over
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

// addOutcomes commits those whose attempts the stored journal takes for running.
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
		isSameAttempt := before.Name == e.Name && before.State == runlog.Running && before.Attempts+1 == e.Attempts
		return !isSameAttempt
	})
	if err != nil {
		return err
	}
	// What the function did after these outcomes is not stored, so it has to read the clock again.
	for _, e := range outcomes {
		e.Clock = 0
	}
	return ex.storeOutcomes(x, outcomes)
}
