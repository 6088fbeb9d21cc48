package runs

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// Suspend and Resume change the execution, so the next commit of a turn loses. The outcomes of its steps are
// then stored by themselves, on top of that change.

func outcomesAmong(entries []*runlog.Entry) []*runlog.Entry {
	return slices.DeleteFunc(entries, func(e *runlog.Entry) bool {
		return e.Kind != runlog.Step && e.Kind != runlog.Undo || e.State != runlog.Done && (e.State != runlog.Failed || e.Withdrawn)
	})
}

func (t *runTurn) Rescue(changed []*runlog.Entry) (suspended bool) {
	t.call.ExpireAfter(time.Until(record.LastDue)) // the store has a time limit of its own
	defer func() { t.Extend(time.Now()) }()
	t.held.Store(true) // before the read, or a Resume just after it would go unnoticed
	return t.task.rescue(changed)
}

// rescue stores the outcomes among changed and in the commit that has lost, and reports whether the run is
// suspended. If that fails, the steps run again.
func (t *executor) rescue(changed []*runlog.Entry) (suspended bool) {
	outcomes := outcomesAmong(append(t.unsaved, changed...))
	t.unsaved = nil
	for range 3 { // an operator may act again meanwhile
		if !t.Host.Entitled() { // it would defeat the turn of the process that has taken over
			return false
		}
		x, err := t.Store.Load(t.Ctx, t.ID).Await(t.Ctx)
		if err != nil || x.Status.Finished() {
			return false
		}
		if err := t.addOutcomes(x, outcomes); !errors.Is(err, store.ErrConflict) {
			return err == nil && x.Status == store.StatusSuspended
		}
	}
	return false
}

// addOutcomes commits those whose attempts the stored journal takes for running.
func (t *executor) addOutcomes(x *store.Execution, outcomes []*runlog.Entry) error {
	h, begun, err := runlog.HeaderOf(x)
	if !begun || h.Start != t.start || len(outcomes) == 0 || err != nil {
		return err
	}
	stored, err := runlog.Read(t.Ctx, t.Store.Sync(), x, h.Entries)
	outcomes = slices.DeleteFunc(slices.Clone(outcomes), func(e *runlog.Entry) bool {
		return e.Place >= len(stored) || stored[e.Place].Name != e.Name || stored[e.Place].State != runlog.Running || stored[e.Place].Attempts+1 != e.Attempts
	})
	if len(outcomes) == 0 || err != nil {
		return err
	}
	c, err := t.outcomesOn(x, outcomes...)
	if err != nil {
		return err
	}
	_, err = t.Store.Commit(t.Ctx, c).Await(t.Ctx)
	return err
}
