package control

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
)

// RunNow is the plan to run a periodic job once, outside its schedule.
type RunNow struct {
	// retries is true if a tick waits for another attempt. A new tick would wait behind it, so that tick is retried
	// instead.
	retries bool
	// hasParked is true if an earlier tick is parked. A new tick does not repeat it.
	hasParked bool
	// hasWorkers is true if a process runs the job.
	hasWorkers bool

	operator           Operator
	definition, workID string
}

// PlanRunNow returns the plan, and changes nothing. Its error matches [store.ErrNotFound] if the definition is not a
// periodic job, and [store.ErrConflict] if the job is paused or suspended.
func (o Operator) PlanRunNow(ctx context.Context, definition string) (RunNow, error) {
	x, err := o.LoadOf(ctx, definition, record.PeriodicID(definition))
	if err != nil {
		return RunNow{}, err
	}
	state, isPeriodic := record.PeriodicStateOf(x)
	if !isPeriodic {
		return RunNow{}, fmt.Errorf("there is no periodic job %q: %w", definition, store.ErrNotFound)
	}
	paused, err := o.Paused(ctx)
	switch {
	case err != nil:
		return RunNow{}, err
	case slices.Contains(paused, definition):
		return RunNow{}, fmt.Errorf("%q is paused; unpause it first: %w", definition, store.ErrConflict)
	case x.Status == store.StatusSuspended:
		return RunNow{}, fmt.Errorf("%q is suspended; resume it first: %w", x.ID, store.ErrConflict)
	}
	plan := RunNow{operator: o, definition: definition, workID: state.WorkID(definition)}
	failed, err := o.EventsOf(definition, plan.workID).LastFailed(ctx)
	if err != nil {
		return RunNow{}, err
	}
	plan.retries = failed != nil && !failed.Parked
	plan.hasParked = failed != nil && failed.Parked
	plan.hasWorkers, err = o.HasWorkers(ctx, definition)
	return plan, err
}

// Do carries the plan out.
func (r RunNow) Do(ctx context.Context) error { return overtime.Change(ctx, r.do) }

func (r RunNow) do(ctx context.Context) error {
	if r.retries {
		return r.operator.Wake(ctx, r.definition, r.workID)
	}
	tick, err := record.ExtraTick(r.definition)
	if err != nil {
		return err
	}
	return r.operator.Deliver(ctx, tick)
}

// Remarks returns a sentence for each part of the plan that an operator would not expect.
func (r RunNow) Remarks() (remarks []string) {
	if r.retries {
		remarks = append(remarks, "A tick waits for another attempt. That one is tried again now, and none is added.")
	}
	if r.hasParked {
		remarks = append(remarks, fmt.Sprintf("An earlier tick stays parked. To repeat that one with its own time, retry %q.", r.workID))
	}
	if !r.hasWorkers {
		remarks = append(remarks, "No process runs this job, so the tick waits for one.")
	}
	return remarks
}
