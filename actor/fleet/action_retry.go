package fleet

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// retryRefusal is why [ActionRetryStep] does not apply to an execution.
type retryRefusal struct{ id, why string }

func (e retryRefusal) Error() string { return fmt.Sprintf("%q cannot be retried: %s", e.id, e.why) }
func (retryRefusal) Unwrap() []error { return []error{store.ErrConflict, engine.ErrNotApplied} }

func (f *Fleet) retryStep(ctx context.Context, id string) error {
	x, err := f.store.Load(ctx, id).Await(ctx)
	if err != nil {
		return err
	}
	run, err := f.readRun(ctx, x)
	if err != nil {
		return err
	} else if run == nil && record.PhaseOf(x) == record.Halted && record.RunParkedBy(x) != "" { // before its first step
		return f.retryParked(ctx, x)
	} else if run == nil {
		return retryRefusal{id, "it has no workflow steps"}
	}
	switch _, refusal := run.retryFrom(); {
	case refusal != "":
		return retryRefusal{id, refusal}
	case x.Status == store.StatusFailed:
		return f.retryFailed(ctx, x)
	case run.isParked():
		return f.retryParked(ctx, x)
	}
	// Resume would commit, and so cost a step that is running beside this one its result.
	return f.process.Wake(ctx, x.DefinitionID, id)
}

func (f *Fleet) retryFailed(ctx context.Context, x *store.Execution) error {
	earlier, err := f.process.EventsOf(x.DefinitionID, x.ID).Find(ctx, func(e *store.InboxEntry) bool {
		return lifecycle.IsRetryRequest(e) || record.IsReusable(x) && e.Event.Kind == Start && !e.Parked
	})
	switch {
	case err != nil:
	case earlier == nil:
		// Urgent like a replayed event, so that an index finds it.
		_, err = f.process.SendUrgent(ctx, x.DefinitionID, x.ID, record.RetryKind, nil).Await(ctx)
	case !lifecycle.IsRetryRequest(earlier):
		return retryRefusal{x.ID, "a new run is about to reuse its id"}
	}
	return err
}

func (f *Fleet) retryParked(ctx context.Context, x *store.Execution) error {
	e, err := f.process.EventsOf(x.DefinitionID, x.ID).Find(ctx, func(e *store.InboxEntry) bool { return record.IsHaltedBy(x, e) })
	switch {
	case err != nil:
		return err
	case e == nil: // it was discarded, and any other turn also runs the step
		return f.Resume(ctx, x.ID)
	}
	return f.Replay(ctx, e.Seq)
}

// retryFrom returns the step that a retry runs again, or why there can be none.
func (r *storedRun) retryFrom() (step, refusal string) {
	switch status := r.x.Status; {
	case r.broken != nil:
		return "", "its journal is unreadable"
	case status == store.StatusFailed && r.header.RetryFrom != "":
		return r.header.RetryFrom, ""
	case status == store.StatusFailed:
		return "", r.whyFinal()
	case status == store.StatusCancelled:
		return "", "it was cancelled"
	case status == store.StatusDone:
		return "", "it is done"
	case status == store.StatusSuspended && !r.isParked():
		return "", "an operator has suspended it; resume it instead"
	}
	switch e := r.byRelevance()[0]; {
	case e.State == runlog.Parked, isInBackoff(e) && !r.isParked():
		return e.Name, ""
	case r.isParked():
		return "", ""
	}
	return "", "no step is parked or waits for another attempt"
}

// whyFinal explains why a run has failed without a step to retry from.
func (r *storedRun) whyFinal() string {
	switch failed := r.failedStep(); {
	case failed == nil:
		return "its function returned an error of its own, and no step has failed"
	case slices.ContainsFunc(r.entries, func(e *runlog.Entry) bool { return e.Kind == runlog.Undo }):
		return fmt.Sprintf("it was compensated after step %q failed", failed.Name)
	case r.x.ParentID != "":
		return fmt.Sprintf("its parent was told of its end after step %q failed", failed.Name)
	case failed.Kind != runlog.Step:
		return fmt.Sprintf("step %q is a %s, which cannot run again", failed.Name, failed.Kind)
	default:
		return fmt.Sprintf("it has acted on the failure of step %q, or cancelled other steps", failed.Name)
	}
}
