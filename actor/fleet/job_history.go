package fleet

import (
	"context"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// maxHistory bounds the rows that the deletion of an id takes along.
const maxHistory = 10_000

// WithHistory keeps the latest n finished jobs of each id, up to 10,000, for [Method.History] and the view
// quorate_job_history. With 0 or 1, as by default, a job goes when the next one at its id ends. Earlier jobs go by
// [WithRetention] too, each by its own end. A job that is mended takes a further place.
//
// A failed job stays with or without this option. If failed jobs have no retention, an id keeps the latest hundred, or n if
// that is more, and the log says when one goes.
//
// Workers of release 0.5 keep no earlier jobs. [Fleet.Run] warns in the log if it finds one beside it.
//
// For [Job], which panics if it also has [WithoutRecord]. For [Open] and [New] it is the default of all jobs but those.
// [Periodic] takes it too.
func WithHistory(n int) Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofPeriodic, "WithHistory", n >= 0 && n <= maxHistory)
		o.history = n
	}
}

// WithoutParking lets a job that has failed for good end as failed, instead of being parked. Its parent hears of that and goes
// on, a caller gets [ErrFailed], and [ActionMend] or [Fleet.MendJob] runs it again. With [OnJobFailure], it applies where that
// declines. A job is still parked if that handler fails, or if its id belongs to another definition.
//
// For [Job], which panics if it also has [WithHalt]. For [Open] and [New] it is the default of all jobs but those.
// [Periodic] takes it too.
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

// warnOfWorkersWithoutHistory names the jobs whose options count on earlier jobs, and which a worker of release 0.5 runs too.
// One look is enough, since no such worker can start on the tables of this release.
func (f *Fleet) warnOfWorkersWithoutHistory(ctx context.Context) {
	var affected []string
	for _, name := range slices.Sorted(maps.Keys(f.definitions)) {
		if d := f.definitions[name]; d.history <= 1 && !d.unparked {
			continue
		}
		hasOldWorker, err := lookup.HasMemberBefore8(ctx, f.store.Sync(), record.SlotsOf(name))
		for err != nil && retry.Sleep(ctx, cleanup.Interval) { // the worker reports the same trouble with the same table
			hasOldWorker, err = lookup.HasMemberBefore8(ctx, f.store.Sync(), record.SlotsOf(name))
		}
		if hasOldWorker {
			affected = append(affected, name)
		}
	}
	if len(affected) > 0 {
		f.options.log.Warn("fleet: a worker of release 0.5 or earlier runs jobs that have WithHistory or WithoutParking; until it stops, "+
			"its next job at an id replaces the last one, also a failed one, and its retention removes the id's earlier jobs", "definitions", affected)
	}
}

// History returns the finished jobs that an id has kept, the newest first: the one that has ended last, those that have
// failed, and those of [WithHistory]. It is empty if there are none. The errors are those of [Method.Info], but for
// [store.ErrNotFound].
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

// MendJob runs a failed job again as [ActionMend] does, also if later jobs have followed it at its id. key is its
// [JobInfo.Key]. The job leaves the id's history, keeps its errors, and waits behind the jobs that are due there.
//
// The error matches [store.ErrNotFound] if the id has no failed job with that key, as when it was mended already, and
// [store.ErrConflict] if the job cannot run again, with the reason. One reason passes by itself: the id's last
// finished job cannot be mended while a later one runs or waits for a worker, since that one might then run twice.
func (f *Fleet) MendJob(ctx context.Context, id, key string) error {
	return f.mender().MendJob(ctx, id, key)
}
