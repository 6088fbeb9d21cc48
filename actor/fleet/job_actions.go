package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
)

// JobsChanged is the result of [Fleet.RetryJobs] or [Fleet.CancelJobs].
type JobsChanged struct {
	// Count is the number of jobs and workflow runs that were changed.
	Count int
	// LeftOut describes the jobs and runs that matched the query but were skipped, grouped by reason.
	LeftOut []JobsLeftOut
}

// JobsLeftOut describes a group of jobs that were skipped for the same reason.
type JobsLeftOut struct {
	// Reason is a human-readable explanation. Its wording may change between releases.
	Reason string
	Count  int
	// IDs holds the ids of the first ten jobs in the group.
	IDs []string
}

// RetryJobs retries the jobs and runs that [Fleet.Jobs] lists for q, on all pages, each once. Idempotency keys do not change.
//
//   - A parked or retrying job or run is tried now.
//   - A failed job runs again from its beginning. Several jobs of one id run in the order in which they were sent.
//   - A run that failed in a step continues at that step, as with [ActionMend].
//   - A run that failed because of a child continues too, unless it has compensated or began a step after it saw the failure. The
//     child is retried unless it has since succeeded, and child jobs that the failure cancelled start again. The run is left out
//     if its failure cancelled a child run, or if it failed under release 0.6.
//   - A scheduled job runs now, if q names [JobScheduled] or the job's ID.
//
// A child is left out if a run above it has compensated or was cancelled. A failed child is also left out if such a run has been
// started anew, or is unfinished and has registered an Undo. A query with ID or Parent retries these children anyway.
//
// RetryJobs blocks until the changes are stored, not until the jobs have run, and writes an entry to the audit log. If ctx ends or
// the database fails, it returns the error together with the changes that are certain. Call it again for the rest. The second call
// also retries the jobs that have failed again.
//
// The error matches [store.ErrInvalid] if q has no filter or cannot be used. In that case nothing has changed.
func (f *Fleet) RetryJobs(ctx context.Context, q JobQuery) (JobsChanged, error) {
	return f.changeJobs(ctx, jobaction.Retry, q)
}

// CancelJobs cancels the unfinished jobs and runs that [Fleet.Jobs] lists for q, including parked ones. A run, or a job that may be
// running, is asked to end as by [Fleet.Cancel]. It may therefore still succeed, and enqueue further jobs. Any other job has ended
// when CancelJobs returns.
//
// A selected run is cancelled before its descendants and the jobs that it has called, so it takes no fallback for them. CancelJobs
// waits up to five seconds at a time for workers to handle those requests. Count includes the selected descendants. A run that q
// does not select sees its cancelled child as an error.
//
// Unlike Cancel, CancelJobs spares the jobs of the same id that q does not select. If such a job is due, the cancelled job leaves
// no record; with [WithHistory] it is left out instead. Errors and the audit log are as for [Fleet.RetryJobs].
func (f *Fleet) CancelJobs(ctx context.Context, q JobQuery) (JobsChanged, error) {
	return f.changeJobs(ctx, jobaction.Cancel, q)
}

func (f *Fleet) changeJobs(ctx context.Context, verb jobaction.Verb, q JobQuery) (JobsChanged, error) {
	action := bridge{f}.OnJobs(verb, q.list())
	outcome, unrecorded, err := action.DoAndRecord(ctx, auditlog.Program(), "program")
	if unrecorded != nil {
		f.options.log.Warn("fleet: a change of jobs may be missing from the audit log", "action", verb, "error", unrecorded)
	}
	done := JobsChanged{Count: outcome.Changed}
	for _, left := range outcome.LeftOut {
		done.LeftOut = append(done.LeftOut, JobsLeftOut(left))
	}
	return done, err
}

// OnJobs returns an action on the jobs of a list.
func (b bridge) OnJobs(verb jobaction.Verb, q joblist.Query) jobaction.Action {
	return jobaction.New(b.f.mender(), verb, q)
}
