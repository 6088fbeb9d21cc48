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
func (t *Executor) keepReplaced(c *store.Commit) {
	if t.def.Job {
		hidden.Of(t.store.Sync()).KeepEarlierJob(c, record.EarlierJob(t.State, t.def.History))
	}
}

// countReplacedSuccess follows that commit. An id keeps its failed jobs, so without the successes between them a few
// failures would seem to be all that has ended. A job that can only be parked is spared the report.
func (t *Executor) countReplacedSuccess() {
	replaced := t.State
	isRecentSuccess := replaced.Status == store.StatusDone && time.Since(replaced.FinishedAt) < cleanup.Lately
	mayEndAsFailed := t.def.OnFailure != nil || slices.ContainsFunc(t.batch.events, t.isNeverParked)
	if t.def.Job && isRecentSuccess && mayEndAsFailed {
		t.process.Successes.Add(t.def.Name, replaced.FinishedAt)
	}
}

// keepWithdrawn adds a job to the history that was cancelled while it waited. Of the jobs that are cancelled together, the execution
// has kept only the first, whose start comes here too. A mended job stays also without a history, since it would have as a failed one.
func (t *Executor) keepWithdrawn(start *store.InboxEntry) error {
	if start.Err != nil || start.Event.Kind != record.StartKind || !record.StaysIfWithdrawn(&start.Event, t.def.History) {
		return nil
	}
	if last, _ := record.JobOf(t.State); last.Key == start.Event.ID {
		return nil
	}
	kept, err := tables.History{Store: t.store.Sync()}.WithKey(t.ctx, record.IndexedKey(t.id, start.Event.ID))
	if kept != nil || err != nil {
		return fault.Unreachable(err)
	}
	job := record.New(t.def.Name, t.id)
	record.Adopt(job, start)
	record.End(job, store.StatusCancelled, record.Cancelled, "")
	// Only its time tells that it has ended after the stored job, so that must not depend on the clock of whoever ended that one.
	if earliest := t.State.FinishedAt.Add(time.Millisecond); job.FinishedAt.Before(earliest) {
		job.FinishedAt = earliest
	}
	t.keepJob(job, start)

	s := t.StepFor(start)
	s.Commit.Execution, t.batch.restarted = t.State.Clone(), false
	record.KeepAsItIs(s.Commit.Execution)
	hidden.Of(t.store.Sync()).KeepEarlierJob(&s.Commit, record.RowOfJob(job, t.def.History))
	return t.Add(s)
}

// trimFailedJobs follows the commit that has ended a job as failed. Only that adds to their number.
func (t *Executor) trimFailedJobs() {
	isFirstOfID := t.State.Version == 1
	if !t.def.Job || t.def.FailedJobsExpire || isFirstOfID {
		return
	}
	kept := max(failedJobsKept, t.def.History)
	gone, err := tables.History{Store: t.store.Sync()}.TrimFailed(t.ctx, t.id, kept-1) // the last one is in the execution
	switch {
	case gone > 0:
		t.log.Warn("fleet: an id has too many failed jobs, so the oldest is removed with its input; WithRetention keeps them by time instead",
			"definition", t.def.Name, "execution", t.id, "kept", kept, "removed", gone)
	case err != nil && t.task.Env.News.IsNews("failed jobs"): // the next failure makes up for it
		t.log.Warn("fleet: the oldest failed jobs of an id may not have been removed", "definition", t.def.Name, "execution", t.id, "error", err)
	}
}
