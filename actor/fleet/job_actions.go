package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/admin/jobaction"
	"github.com/quorate/quorate/actor/fleet/internal/admin/joblist"
	"github.com/quorate/quorate/actor/fleet/internal/report/auditlog"
)

// JobsChanged is what [Fleet.RetryJobs] or [Fleet.CancelJobs] has done.
type JobsChanged struct {
	// Count is how many jobs and runs it has changed.
	Count int
	// LeftOut are the others that its query has selected.
	LeftOut []JobsLeftOut
}

// JobsLeftOut are the jobs that were left as they were for one reason.
type JobsLeftOut struct {
	// Reason is for people, and its words may change.
	Reason string
	Count  int
	// IDs are those of the first ten.
	IDs []string
}

// RetryJobs tries the jobs and runs again that [Fleet.Jobs] lists for q, on all its pages, each once. Idempotency keys stay.
//
//   - One that is parked or retrying is tried now.
//   - A job that has failed runs again from its beginning. Several of one id run in the order in which they were sent.
//   - A run that has failed by a step goes on from there, as with [ActionMend].
//   - A run that has failed by a child goes on too, unless it has compensated, or has begun a step after it saw the failure. That
//     child is retried unless it has since succeeded. The jobs that its failure has cancelled start anew. The run is left out if
//     its failure has cancelled a child run, or if it has failed under release 0.6.
//   - A scheduled job runs now, if q names [JobScheduled] or its ID.
//
// It blocks until that is stored, not until they have run, and makes an entry in the audit log. If ctx ends or the database fails, it
// returns what it has surely done with the error. Call it again for the rest, which also takes the jobs that have failed again.
//
// The error matches [store.ErrInvalid] if q has no filter, or cannot be used. Nothing has changed then.
func (f *Fleet) RetryJobs(ctx context.Context, q JobQuery) (JobsChanged, error) {
	return f.changeJobs(ctx, jobaction.Retry, q)
}

// CancelJobs cancels the jobs and runs that [Fleet.Jobs] lists for q and that have not ended, also parked ones. A run, and a job that
// may be running, is asked to end as by [Fleet.Cancel], so it may yet succeed. Any other job has ended when CancelJobs returns.
//
// Unlike Cancel, it spares the jobs of the same id that q does not select. If one of those is due, the cancelled job leaves no record,
// and with [WithHistory] it is left out. The rest is as for [Fleet.RetryJobs].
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
