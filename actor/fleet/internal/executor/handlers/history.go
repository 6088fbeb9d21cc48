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

// An id has one execution, which the next job with that id replaces. This file moves finished jobs to the id's history,
// so that they can still be listed: see record.ReplaceJob.

// archiveReplacedJob makes c, the commit that stores the id's next job, move the stored, finished job to the history.
// [record.ReplaceJob] decides whether that job is kept at all. It does nothing if the definition is not a job.
func (ex *Executor) archiveReplacedJob(c *store.Commit) {
	if ex.def.Job {
		record.ReplaceJob(c, ex.Stored, ex.def.History)
	}
}

// countReplacedSuccess counts ex.Stored, which the batch's commit has just replaced, if it is a job that succeeded
// recently. The failure rate of a job is computed from stored jobs and from this count. An id keeps its failed jobs but
// may not keep the successful ones, so without the count a few failures would look like a rate of 100%. Jobs that are
// parked on failure need no count, because they never end as failed.
func (ex *Executor) countReplacedSuccess() {
	replaced := ex.Stored
	isRecentSuccess := replaced.Status == store.StatusDone && time.Since(replaced.FinishedAt) < cleanup.Lately
	mayEndAsFailed := ex.def.OnFailure != nil || slices.ContainsFunc(ex.batch.events, ex.mayEndAsFailed)
	if ex.def.Job && isRecentSuccess && mayEndAsFailed {
		ex.process.Successes.Add(ex.def.Name, replaced.FinishedAt)
	}
}

// archiveWithdrawnJob adds a step to the batch that writes a job to the id's history, because the job was cancelled
// while its start event waited. When several jobs are cancelled together, the execution records only the first, so the
// others are added here as their starts are removed. It ignores an event that is not a readable start.
//
// If the definition keeps no history, only a job that an operator has started again after a failure is added, because
// that job would otherwise have been kept as a failed one.
func (ex *Executor) archiveWithdrawnJob(start *store.InboxEntry) error {
	isReadableStart := start.Err == nil && start.Event.Kind == record.StartKind
	if !isReadableStart || !record.IsRetainedIfCancelled(&start.Event, ex.def.History) {
		return nil
	}
	// The start of the first cancelled job comes here too. Skip it, whether it is still in the execution or already in
	// the history.
	if storedJob, _ := record.JobOf(ex.Stored); storedJob.Key == start.Event.ID {
		return nil
	}
	history := tables.History{Store: ex.store.Sync()}
	archived, err := history.WithKey(ex.ctx, record.IndexedKey(ex.id, start.Event.ID))
	if err != nil {
		return fault.Unreachable(err)
	}
	if archived != nil {
		return nil
	}
	labels, err := ex.parkedLabels(start)
	if err != nil {
		return err
	}
	job := ex.newCancelledJob(start, labels)

	// The commit only adds the row to the history. So it stores a copy of the stored execution, and undoes a restart
	// that was made in memory. Clearing replacesFinished keeps submit from moving the stored job to the history too.
	s := ex.NewStep(start)
	s.Commit.Execution = ex.Stored.Clone()
	ex.batch.replacesFinished = false
	// The commit raises the execution's version, which must not invalidate the notes that are tied to that version.
	record.PrepareUnrelatedCommit(s.Commit.Execution)
	hidden.Of(&s.Commit).EarlierJob = record.RowOfJob(job, ex.def.History)
	return ex.AddStep(s)
}

// newCancelledJob builds the finished execution of a job that was cancelled while its start event waited. That
// execution is never stored. It only supplies the job's row in the history.
func (ex *Executor) newCancelledJob(start *store.InboxEntry, labels []store.Label) *store.Execution {
	job := record.New(ex.def.Name, ex.id)
	record.SetParentFromStart(job, start)
	record.End(job, store.StatusCancelled, record.Cancelled, noErrorText)
	// Readers can tell only from FinishedAt that this job ended after the stored one. The stored job may have been
	// ended by a process whose clock is ahead, so FinishedAt is moved behind that job's if necessary.
	if earliest := ex.Stored.FinishedAt.Add(time.Millisecond); job.FinishedAt.Before(earliest) {
		job.FinishedAt = earliest
	}
	ex.recordFinishedJob(job, start, labels)
	return job
}
