package jobaction

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// pass is one walk through the list. A retry handles a run that has failed because of its children in a later pass than
// the children. They are often in the list too, and are then retried and counted on their own.
type pass int

const (
	mostJobs pass = iota
	parentsWithParents
	topmostParents
	passes // their number
)

// isForOtherPass reports whether a job belongs to another pass than the current one. It also marks the job's pass as
// needed.
func (w *work) isForOtherPass(job joblist.Row) bool {
	its := topmostParents
	switch {
	case w.Verb != Retry || !job.HasFailedByChild:
		its = mostJobs
	case job.Parent != "":
		its = parentsWithParents
	}
	w.needs[its] = true
	return its != w.pass
}

func (w *work) planRetries(ctx context.Context, plans []*plan) error {
	retrier := w.Mender.Retrier(w.began)
	if err := w.leaveOutObsolete(ctx, plans); err != nil {
		return err
	}
	var withRuns []*plan
	for _, p := range plans {
		w.leaveOut(p, func(job joblist.Row) string { return w.refusalOfRetry(p, job) })
		if err := w.planFailedJobs(ctx, retrier, p); err != nil {
			return err
		}
		w.addOnStarts(p, replay, startsIn(p.Selected, jobrows.Parked, jobrows.Retrying, jobrows.Queued))
		w.addOnStarts(p, runNow, startsIn(p.Selected, jobrows.Scheduled))
		if slices.ContainsFunc(p.Selected, isRun) {
			withRuns = append(withRuns, p)
		}
	}
	return w.planRuns(ctx, retrier, withRuns)
}

// leaveOutObsolete leaves out the jobs whose work may no longer be wanted, unless the query names one by its id. A page of ticked
// rows has several ids, and counts as a filter.
func (w *work) leaveOutObsolete(ctx context.Context, plans []*plan) (err error) {
	if len(w.Query.IDs) == 1 {
		return nil
	}
	for _, p := range plans {
		newestSuccess := p.newestSuccess()
		w.leaveOut(p, func(job joblist.Row) (why string) {
			if err == nil {
				why, err = w.whyObsolete(ctx, job, newestSuccess)
			}
			return why
		})
	}
	return err
}

// whyObsolete returns why a retry by filters leaves out a job, or "". newestSuccess is [plan.newestSuccess] for the
// job's id.
func (w *work) whyObsolete(ctx context.Context, job joblist.Row, newestSuccess time.Time) (string, error) {
	// Another attempt of a retrying job would come anyway. And OnJobFailure cleans up after its own job.
	hasStopped := job.State == jobrows.Failed || job.State == jobrows.Parked && !job.IsEnding
	if hasStopped && isSuperseded(job, newestSuccess) {
		return "a newer job of its id has succeeded; to retry it anyway, select it by its id", nil
	}
	if w.Query.Parent != "" {
		return "", nil
	}
	why, err := w.whyAbandoned(ctx, job)
	if why != "" && !job.IsRun {
		why += "; to retry it anyway, select it by its id or its parent"
	}
	return why, err
}

func isSuperseded(job joblist.Row, newestSuccess time.Time) bool {
	isTick := job.ID == record.TickJobsID(job.Definition) // Tuesday's billing does not replace Monday's.
	return !isTick && newestSuccess.After(job.SentAt)
}

func (w *work) whyAbandoned(ctx context.Context, job joblist.Row) (string, error) {
	// An ancestor waits for the compensations of its children, so those must remain retryable.
	if isCleaningUp := job.FinishedAt.IsZero() && (job.IsEnding || job.IsCompensating); isCleaningUp {
		return "", nil
	}
	return w.ancestors.WhyAbandoned(ctx, job.ID, job.Parent, job.FinishedAt)
}

func isRun(job joblist.Row) bool { return job.IsRun }

func (w *work) refusalOfRetry(p *plan, job joblist.Row) string {
	switch {
	case job.State == jobrows.Scheduled && !w.RunsScheduled:
		return "it has not failed; to run it now, select it by the state scheduled or by its id"
	case p.isForeign(job):
		return foreignID
	case p.stored != nil && record.PhaseOf(p.stored) == record.Suspended:
		return "an operator has suspended its id; resume that first"
	case job.HasFailedByChild && job.FinishedAt.After(w.began): // an earlier pass may have retried it
		return "it has only just failed"
	case job.IsRun: // decided later, from its journal
		return ""
	}
	return cmp.Or(job.NoRetry, w.refusalOfUncounted(job))
}

// planFailedJobs adds the steps that run the failed jobs of an id again, in the order in which they were sent.
func (w *work) planFailedJobs(ctx context.Context, retrier *mending.Retrier, p *plan) error {
	failed := filterJobs(p.Selected, func(job joblist.Row) bool { return job.State == jobrows.Failed && !job.IsRun })
	if len(failed) == 0 {
		return nil
	}
	slices.SortStableFunc(failed, func(a, b joblist.Row) int { return a.SentAt.Compare(b.SentAt) })
	jobs := mending.FailedJobs{
		Definition: failed[0].Definition,
		ID:         p.ID,
		OthersWait: slices.ContainsFunc(p.Selected, isStart) || slices.ContainsFunc(p.Others, isStart),
	}
	for _, job := range failed {
		jobs.Keys = append(jobs.Keys, job.Key)
		if isExecution(job) {
			jobs.Last = p.stored
		}
	}
	for i, mend := range retrier.Jobs(ctx, jobs) {
		if err := w.addMend(p, failed[i], mend); err != nil {
			return err
		}
	}
	return nil
}

// planRuns adds the steps that retry runs. The execution of each plan must be a selected run.
func (w *work) planRuns(ctx context.Context, retrier *mending.Retrier, plans []*plan) error {
	var list []store.Summary
	for _, p := range plans {
		list = append(list, store.Summary{ID: p.ID, DefinitionID: p.stored.DefinitionID})
	}
	mends, err := retrier.Runs(ctx, list)
	if err != nil {
		return err
	}
	for i, p := range plans {
		if err := w.addMend(p, filterJobs(p.Selected, isRun)[0], mends[i]); err != nil {
			return err
		}
	}
	return nil
}

func (w *work) addMend(p *plan, job joblist.Row, mend mending.Plan) error {
	switch why := cmp.Or(reasonIn(mend.Err), w.refusalOfUncounted(job)); {
	case why != "":
		w.countLeftOut(job, why)
	case mend.Err != nil:
		return mend.Err
	default:
		p.add(func(ctx context.Context) error { return w.Mender.CarryOut(ctx, mend) }, job)
	}
	return nil
}
