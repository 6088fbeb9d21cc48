package fleet

import (
	"context"
	"fmt"
	"math"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store"
)

// maxHistory bounds the rows that the deletion of an id takes along.
const maxHistory = 10_000

// WithHistory keeps the latest n finished jobs of each id, where n is at most 10,000. Read them with
// [Method.History] or from the view quorate_job_history. By default, and if n is 0 or 1, a finished job is
// replaced when the next job at its id ends, except that a cancellation keeps the latest success.
// [WithRetention] also applies to the history, based on when each
// job ended. A failed job that you retry takes up another of the n entries.
//
// Failed jobs are kept for their retention period, with or without WithHistory. If no retention is set, they are
// kept until you retry or delete them.
//
// Pass WithHistory to [Job] or [Periodic]. Job panics if you also pass [WithoutRecord]. If you pass WithHistory to
// [Open] or [New], it sets the default for all jobs that do not use WithoutRecord.
func WithHistory(n int) Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofPeriodic, "WithHistory", n >= 0 && n <= maxHistory)
		o.history = n
	}
}

// WithoutParking makes a job end as failed after its last attempt or a [Permanent] error, instead of being
// parked as a dead letter. Its parent is notified and continues, and a waiting caller gets [ErrFailed]. You
// can still retry the job with [Fleet.RetryJobs].
//
// If the job has an [OnJobFailure] handler, and that handler returns the [Failure] that it was given,
// WithoutParking ends the job as failed. The job is still parked if that handler itself fails, or if the job's id
// belongs to another definition.
//
// Pass WithoutParking to [Job] or [Periodic]. They panic if you also pass [WithHalt]. If you pass WithoutParking to
// [Open] or [New], it sets the default for all jobs that do not use WithHalt.
func WithoutParking() Option {
	return func(o *options) { o.at(ofFleet|ofDefinition|ofPeriodic, "WithoutParking", true); o.unparked = true }
}

// jobOptions are those that only a job has.
type jobOptions struct {
	history  int // -1 while a definition has not set it
	unparked bool
}

// settleJobOptions checks what a definition was given, and adds the defaults of its fleet that suit it.
func (o *options) settleJobOptions(defaults jobOptions) error {
	mayHaveHistory, mayEndAsFailed := o.job && !o.unrecorded, o.job && !o.halt
	switch {
	case o.history > 0 && !mayHaveHistory:
		return &store.InvalidError{Field: "WithHistory", Reason: "is only for a Job without WithoutRecord"}
	case o.unparked && !mayEndAsFailed:
		return &store.InvalidError{Field: "WithoutParking", Reason: "is only for a Job without WithHalt"}
	}
	if o.history < 0 && mayHaveHistory {
		o.history = defaults.history
	}
	o.history = max(0, o.history)
	o.unparked = o.unparked || defaults.unparked && mayEndAsFailed
	return nil
}

// History returns the finished jobs that are stored for an id, newest first. These are the most recent job,
// earlier failed jobs, and any jobs kept by [WithHistory]. If there are none, it returns an empty result
// rather than [store.ErrNotFound]. Its other errors are the same as for [Method.Info].
func (m *Method[In, Out]) History(ctx context.Context, id string) ([]JobInfo, error) {
	return hidden.Of(&m.addressed).history(ctx, id)
}

func (a *address) history(ctx context.Context, id string) ([]JobInfo, error) {
	if err := a.checkIsJob(); err != nil {
		return nil, err
	}
	return bridge{a.Fleet}.JobHistory(ctx, a.Definition, id, math.MaxInt)
}

// JobHistory is [Method.History] for up to limit jobs. The definition "" stands for any.
func (b bridge) JobHistory(ctx context.Context, definition, id string, limit int) ([]JobInfo, error) {
	if err := names.Check("id", id, names.Longest); err != nil {
		return nil, err
	}
	var jobs []JobInfo
	history := tables.History{Store: b.f.store.Sync()}
	for from, more := int64(tables.LastJob), true; more && len(jobs) < limit; {
		var page []tables.EarlierJob
		var err error
		if page, more, err = history.From(ctx, id, from, limit-len(jobs)); err != nil {
			return nil, err
		}
		for _, row := range page {
			from = row.Place - 1
			x, err := executionIn(id, row)
			if err != nil {
				return nil, fmt.Errorf("read the history of %q: %w", id, err)
			}
			if record.HasEndedAsJob(x) && (definition == "" || row.Definition == definition) {
				jobs = append(jobs, jobInfo(x, nil))
			}
		}
	}
	orderCancelled(jobs)
	return jobs, nil
}

// orderCancelled puts the jobs that were cancelled while they waited before the one that they waited behind. That one was still
// the id's execution when they got their places. The others keep the order of their places, which depends on no clock.
func orderCancelled(jobs []JobInfo) {
	for i := 1; i < len(jobs); i++ {
		if jobs[i].State == JobCancelled && jobs[i].FinishedAt.After(jobs[i-1].FinishedAt) {
			jobs[i-1], jobs[i] = jobs[i], jobs[i-1]
		}
	}
}

func executionIn(id string, row tables.EarlierJob) (*store.Execution, error) {
	if row.Place != tables.LastJob {
		return record.ReadEarlierJob(row.Definition, id, row.Finished, row.Data)
	}
	x := new(store.Execution)
	return x, x.UnmarshalJSON([]byte(row.Data))
}

// MendJob retries one specific failed job from an id's history, even if later jobs have used the id since.
// key is the job's [JobInfo.Key]. To retry failed jobs in general, use [Fleet.RetryJobs].
//
// The retried job is removed from the history, keeps its recorded errors, and waits behind any jobs that are due at
// its id. It then runs as described for [ActionMend].
//
// The error matches [store.ErrNotFound] if the id has no failed job with that key, for example because it was
// already retried. It matches [store.ErrConflict], and gives the reason, if the job cannot run again. One
// such conflict is temporary: an id's most recently finished job cannot be retried while a later job is
// running or waiting for a worker, because the later job might then run twice.
func (f *Fleet) MendJob(ctx context.Context, id, key string) error {
	return f.mender().MendJob(ctx, id, key)
}
