package handlers

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// This file keeps the earlier jobs of an id: see record.EarlierJob.

// failedJobsKept is how many failed jobs an id keeps if no retention removes them.
const failedJobsKept = 100

// keepReplaced lets a commit that stores the next job of the id keep the finished one.
func (ex *Executor) archiveReplacedJob(c *store.Commit) {
	if ex.def.Job {
		hidden.Of(ex.store.Sync()).KeepEarlierJob(c, record.EarlierJob(ex.Stored, ex.def.History))
	}
}

// countReplacedSuccess follows that commit. An id keeps its failed jobs, so without the successes between them a few
// failures would seem to be all that has ended. A job that can only be parked is spared the report.
func (ex *Executor) countReplacedSuccess() {
	replaced := ex.Stored
	isRecentSuccess := replaced.Status == store.StatusDone && time.Since(replaced.FinishedAt) < cleanup.Lately
	mayEndAsFailed := ex.def.OnFailure != nil || slices.ContainsFunc(ex.batch.events, ex.isNeverParked)
	if ex.def.Job && isRecentSuccess && mayEndAsFailed {
		ex.process.Successes.Add(ex.def.Name, replaced.FinishedAt)
	}
}

// keepWithdrawn adds a job to the history that was cancelled while it waited. Of the jobs that are cancelled together, the execution
// has kept only the first, whose start comes here too. A mended job stays also without a history, since it would have as a failed one.
func (ex *Executor) archiveWithdrawnJob(start *store.InboxEntry) error {
	if start.Err != nil || start.Event.Kind != record.StartKind || !record.StaysIfWithdrawn(&start.Event, ex.def.History) {
		return nil
	}
	if last, _ := record.JobOf(ex.Stored); last.Key == start.Event.ID {
		return nil
	}
	kept, err := tables.History{Store: ex.store.Sync()}.WithKey(ex.ctx, record.IndexedKey(ex.id, start.Event.ID))
	if kept != nil || err != nil {
		return fault.Unreachable(err)
	}
	job := record.New(ex.def.Name, ex.id)
	record.Adopt(job, start)
	record.End(job, store.StatusCancelled, record.Cancelled, "")
	// Only its time tells that it has ended after the stored job, so that must not depend on the clock of whoever ended that one.
	if earliest := ex.Stored.FinishedAt.Add(time.Millisecond); job.FinishedAt.Before(earliest) {
		job.FinishedAt = earliest
	}
	ex.recordFinishedJob(job, start)

	s := ex.NewStep(start)
	s.Commit.Execution, ex.batch.replacesFinished = ex.Stored.Clone(), false
	record.KeepAsItIs(s.Commit.Execution)
	hidden.Of(ex.store.Sync()).KeepEarlierJob(&s.Commit, record.RowOfJob(job, ex.def.History))
	return ex.AddStep(s)
}

// trimFailedJobs follows the commit that has ended a job as failed. Only that adds to their number.
func (ex *Executor) trimFailedJobs() {
	isFirstOfID := ex.Stored.Version == 1
	if !ex.def.Job || ex.def.FailedJobsExpire || isFirstOfID {
		return
	}
	kept := max(failedJobsKept, ex.def.History)
	gone, err := tables.History{Store: ex.store.Sync()}.TrimFailed(ex.ctx, ex.id, kept-1) // the last one is in the execution
	switch {
	case gone > 0:
		ex.log.Warn("fleet: an id has too many failed jobs, so the oldest is removed with its input; WithRetention keeps them by time instead",
			"definition", ex.def.Name, "execution", ex.id, "kept", kept, "removed", gone)
	case err != nil && ex.task.Env.News.IsNews("failed jobs"): // the next failure makes up for it
		ex.log.Warn("fleet: the oldest failed jobs of an id may not have been removed", "definition", ex.def.Name, "execution", ex.id, "error", err)
	}
}
