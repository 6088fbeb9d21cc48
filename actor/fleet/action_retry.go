package fleet

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

func (f *Fleet) mender() mending.Mender {
	return mending.Mender{Operator: f.control, Queued: f.queued, ReadRun: func(ctx context.Context, x *store.Execution) (*mending.Run, error) {
		r, err := f.readRun(ctx, x)
		if r == nil {
			return nil, err
		}
		from, refusal := r.retryFrom()
		return &mending.Run{Entries: r.entries, RetryFrom: from, NoRetry: refusal}, nil
	}}
}

// menderOfNamed returns the mender for work that an operator has named by its id or number.
func (f *Fleet) menderOfNamed() mending.Mender {
	m := f.mender()
	m.AcceptsValues = true
	return m
}

// Operator returns what carries out the fleet's actions.
func (b bridge) Operator() control.Operator { return b.f.control }

// Plans tells what [Fleet.Do] would do to each of a list. It returns nil if the action goes by the status alone.
func (b bridge) Plans(ctx context.Context, a Action, list []store.Summary) ([]mending.Plan, error) {
	if plan := actions[a].plan; plan != nil {
		return b.f.menderOfNamed().Plans(ctx, plan, list)
	}
	return nil, nil
}

// PlansOfFilter is Plans, or for a mend that spares failed jobs, tells what MendSparingFailedJobs would do.
func (b bridge) PlansOfFilter(ctx context.Context, a Action, list []store.Summary, sparesFailedJobs bool) ([]mending.Plan, error) {
	if sparesFailedJobs {
		return b.f.mender().Plans(ctx, mending.MendSparingFailedJobs, list)
	}
	if a == ActionMend {
		return b.f.mender().Plans(ctx, b.f.mender().Ancestors().MendNotingAbandoned, list)
	}
	return b.Plans(ctx, a, list)
}

// MendSparingFailedJobs is [Fleet.DoAll] with [ActionMend], but runs no job again that has ended.
func (b bridge) MendSparingFailedJobs(ctx context.Context, list []store.Summary) (int, error) {
	return b.f.mender().DoAll(ctx, mending.MendSparingFailedJobs, list)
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
	switch e := r.header.ByRelevance(r.entries)[0]; {
	case e.State == runlog.Parked, e.IsInBackoff() && !r.isParked():
		return e.Name, ""
	case r.isParked():
		return "", ""
	}
	return "", "no step is parked or waits for another attempt"
}

// whyFinal explains why a run has failed without a step to retry from.
func (r *storedRun) whyFinal() string {
	switch failed := r.header.FailedStep(r.entries); {
	case failed == nil:
		return "its function returned an error of its own, and no step has failed"
	case slices.ContainsFunc(r.entries, func(e *runlog.Entry) bool { return e.Kind == runlog.Undo }):
		return fmt.Sprintf("it was compensated after step %q failed", failed.Name)
	case r.x.ParentID != "":
		return fmt.Sprintf("its parent was told of its end after step %q failed", failed.Name)
	case len(r.header.Reopens) > 0:
		return fmt.Sprintf(`step %q is a child, so the run needs Fleet.RetryJobs or "quorate jobs -retry"`, failed.Name)
	case failed.Kind != runlog.Step:
		return fmt.Sprintf("step %q is a %s, which cannot run again", failed.Name, failed.Kind)
	default:
		return fmt.Sprintf("it has acted on the failure of step %q, or cancelled other steps", failed.Name)
	}
}
