package mending

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// Retrier makes the plans that retry jobs and runs of a list. It caches what it reads about their parents, so it must
// be used by one goroutine, and only briefly.
type Retrier struct {
	Mender
	// began is when the retry of the list began. Anything that has failed since then has already been retried.
	began time.Time
	// awaited holds, by the id of a failed run, the children that a retry of the run would wait for again.
	awaited map[string]map[string]bool
}

// Retrier returns a Retrier for a retry that started at began.
func (m Mender) Retrier(began time.Time) *Retrier {
	return &Retrier{Mender: m, began: began, awaited: make(map[string]map[string]bool)}
}

// CarryOut carries out one plan.
func (m Mender) CarryOut(ctx context.Context, p Plan) error { return m.carryOut(ctx, []Plan{p})[0] }

// Why returns the reason of a refusal, or "" for any other error.
func Why(err error) string {
	refused, _ := errors.AsType[refusal](err)
	return refused.why
}

func notRetried(id, why string) Plan { return Plan{Err: refusal{id, "retried", why}} }

// FailedJobs selects some of the failed jobs of one id.
type FailedJobs struct {
	Definition, ID string
	// Keys identifies the jobs, in the order in which they must run.
	Keys []string
	// Last is the execution of the id if it is one of these jobs, and otherwise nil.
	Last *store.Execution
	// OthersWait is true if the id may have jobs that have not ended.
	OthersWait bool
}

// Jobs returns a plan for each key. The plans must be carried out in order.
func (r *Retrier) Jobs(ctx context.Context, jobs FailedJobs) []Plan {
	plans := make([]Plan, len(jobs.Keys))
	for i, key := range jobs.Keys {
		plans[i].do = func(ctx context.Context) error { return r.requeueEarlier(ctx, jobs.ID, key, jobs.Definition) }
	}
	if jobs.Last == nil {
		return plans
	}
	job, _ := record.JobOf(jobs.Last)
	last := r.lastJob(ctx, jobs.Last, jobs.OthersWait)
	if i := slices.Index(jobs.Keys, job.Key); i == 0 || i > 0 && last.Err != nil {
		plans[i] = last
		return plans
	}
	// Once the first job runs again, changing the execution would make that job run twice. So the last job is moved to
	// the history beforehand. A conflict means that a later job has already moved it.
	requeueFirst := plans[0].do
	plans[0].do = func(ctx context.Context) error {
		if err := r.moveToHistory(ctx, jobs.Last); err != nil && !errors.Is(err, store.ErrConflict) {
			return err
		}
		return requeueFirst(ctx)
	}
	return plans
}

// lastJob returns the plan for a failed job that is still the execution of its id.
func (r *Retrier) lastJob(ctx context.Context, x *store.Execution, othersWait bool) Plan {
	job, _ := record.JobOf(x)
	start, err := startAgain(x, job)
	if err == nil && othersWait {
		err = r.checkIsIdle(ctx, x)
	}
	if err != nil {
		return Plan{Err: err}
	}
	isAwaited, err := r.isAwaited(ctx, x)
	return Plan{Err: err, do: func(ctx context.Context) error {
		c := requeueCommit(x, start)
		if isAwaited {
			record.NotifyParentAgain(c.Execution)
		}
		return r.Commit(ctx, c)
	}}
}

// checkIsIdle returns a refusal if a later job may be running at the id of the finished job x.
func (r *Retrier) checkIsIdle(ctx context.Context, x *store.Execution) error {
	waiting, err := jobrows.StatesAt(ctx, r.Store.Sync(), []string{x.ID})
	if err != nil || len(waiting[x.ID]) == 0 {
		return err
	}
	d, err := r.DefinitionOf(ctx, x.DefinitionID)
	mayRun := d.HasWorkers && !d.IsPaused || slices.Contains(waiting[x.ID], jobrows.Running)
	if err != nil || !mayRun {
		return err
	}
	_, next, err := r.Queued.Job(ctx, x.DefinitionID, x.ID)
	if err != nil || next == nil {
		return err
	}
	if !next.Parked && record.RowOf(next).Due(time.Now()) {
		return refusal{x.ID, "retried", laterJobRuns}
	}
	return nil
}

// moveToHistory stores the failed job x as an earlier job, and makes its id queued.
func (m Mender) moveToHistory(ctx context.Context, x *store.Execution) error {
	c := &store.Commit{Execution: record.Requeued(x)}
	hidden.Of(c).EarlierJob = record.RowOfJob(x, 0)
	return m.Commit(ctx, c)
}

// Runs returns a plan for each run of a list.
func (r *Retrier) Runs(ctx context.Context, list []store.Summary) ([]Plan, error) {
	return r.Plans(ctx, func(_ Mender, ctx context.Context, s *Subject) Plan { return r.run(ctx, s) }, list)
}

func (r *Retrier) run(ctx context.Context, s *Subject) Plan {
	if !s.hasFailed() || s.run == nil {
		return Mend(r.Mender, ctx, s)
	}
	isAwaited, err := r.isAwaited(ctx, s.x)
	h, _, _ := runlog.HeaderOf(s.x)
	hasFailedByChild := s.x.ParentID == "" && len(h.Reopens) > 0
	switch {
	case err != nil:
		return Plan{Err: err}
	case s.awaits(record.RetryKind):
		return notRetried(s.ID, "its retry waits for a worker already")
	case !isAwaited && !hasFailedByChild:
		return RetryStep(r.Mender, ctx, s)
	case record.IsReusable(s.x) && s.awaits(record.StartKind):
		return notRetried(s.ID, "a new run is about to reuse its id")
	}
	return r.reopen(ctx, s.x, s.run)
}
