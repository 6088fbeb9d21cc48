package handlers

import (
	"cmp"
	"errors"
	"sync"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/lease"
	"github.com/quorate/quorate/store"
)

// isJobStart reports whether e is the start event of a job. e may be nil.
func (ex *Executor) isJobStart(e *store.InboxEntry) bool {
	return ex.def.Job && e != nil && e.Event.Kind == record.StartKind
}

// recordFinishedJob stores a job's record, with its input, labels and last attempt, in the execution x. It does nothing
// unless x has finished and start is the start event of a job. start may be nil.
func (ex *Executor) recordFinishedJob(x *store.Execution, start *store.InboxEntry, labels []store.Label) {
	if !ex.isJobStart(start) || !x.Status.Finished() {
		return
	}
	end := lifecycle.EndOfJob(x, start)
	end.Labels = labels
	// With WithoutRecord, only a failed job keeps its input.
	end.WithoutInput = ex.def.Unrecorded && x.Status != store.StatusFailed
	// The record can include a key, which is the id of the start event. A cancelled job's start may stay in the inbox.
	// When it is removed, archiveWithdrawnJob would add the job to the history again, unless it finds the key.
	end.WithKey = record.IsRetainedIfCancelled(&start.Event, ex.def.History) && x.Status == store.StatusCancelled
	hadEarlierTask := end.Attempts > 1 || !start.RetryAt.IsZero() || start.Replayed || ex.batch.jobAttempt.Began.IsZero()
	end.MayHaveEmitted = hadEarlierTask || ex.task.HasEmitted()
	// A job that is ended by OnFailure or by a request to cancel had its last attempt, if any, in an earlier task.
	if !ex.batch.jobAttempt.Began.IsZero() {
		end.Last = ex.batch.jobAttempt
	} else {
		end.Last = ex.def.failedAttempts.last(start.Seq, end.Attempts)
	}
	// The stack of a panic comes from the event's row, or else from the attempt that has just ended.
	end.Stack = cmp.Or(end.Stack, end.Last.Stack)
	// The record may grow the execution to half of the size limit. The other half is left for the rest of the
	// execution's JSON, and for what the job writes with its end.
	maxBytes := hidden.Of(ex.store.Sync()).Limits().MaxState / 2
	// Every job's id is reusable, so finishBatch would set this mark anyway. The mark and the record are in the same
	// JSON object, and setting the mark first saves copying the record.
	record.MarkReusable(x)
	record.KeepJob(x, end, maxBytes)
}

// recordJobAttempt remembers and counts the call of e's handler, if that was a job's function. It ignores calls of
// other handlers, including OnFailure. err is the result of the call.
func (ex *Executor) recordJobAttempt(e *store.InboxEntry, began time.Time, took time.Duration, err error) {
	isJob := ex.def.Tally != nil // Only jobs have statistics.
	calledJobFunction := isJob && e.Event.Kind == record.StartKind && !lifecycle.IsExhausted(e)
	if !calledJobFunction {
		return
	}
	ex.rememberJobAttempt(e, began, took, err)
	ex.countJobAttempt(began, took, err)
}

// rememberJobAttempt keeps an attempt of a job for [Executor.recordFinishedJob]. start is the job's start event, and
// err is the attempt's result.
func (ex *Executor) rememberJobAttempt(start *store.InboxEntry, began time.Time, took time.Duration, err error) {
	ex.batch.jobAttempt = record.Attempt{Began: began, Took: took, Process: lease.WorkerName()}
	// After a failure the job may end in a later task, which has another batch.
	if err != nil {
		attemptNumber := start.Attempts + 1
		ex.def.failedAttempts.remember(start.Seq, attemptNumber, ex.batch.jobAttempt)
	}
	// The stack is added only now, so that failedAttempts does not keep it. A later task finds it in the event's row.
	if panicked, ok := errors.AsType[*actor.PanicError](err); ok {
		ex.batch.jobAttempt.Stack = string(panicked.Stack)
	}
}

// countJobAttempt counts an attempt of a job, which has returned err, in the definition's statistics. An attempt that
// postponed the job, or failed in a cancelled task, is neither a success nor a failure, and is not counted.
func (ex *Executor) countJobAttempt(began time.Time, took time.Duration, err error) {
	succeeded := err == nil
	wasPostponedOrCancelled := !succeeded && (fault.IsAgain(err) || ex.task.Cancelled())
	if !wasPostponedOrCancelled {
		ended := began.Add(took)
		ex.def.Tally.Count(ended, took, succeeded)
	}
}

// failedAttempts remembers the latest failed attempt of recent jobs, by the sequence number of the job's start event.
// When OnFailure or a request to cancel ends such a job in a later task, the job's record needs that attempt. This
// mostly happens at once and in the same process, so memory is enough.
//
// To bound the memory, there are two generations. When recent is full, it replaces older.
type failedAttempts struct {
	mu            sync.Mutex
	recent, older map[int64]numberedAttempt
}

// numberedAttempt is an attempt with its number among the attempts of its job, counted from 1.
type numberedAttempt struct {
	record.Attempt
	number int
}

// attemptsPerGeneration is the capacity of each map in failedAttempts. At least this many attempts are remembered.
const attemptsPerGeneration = 2048

// remember stores the failed attempt a under seq, the sequence number of its job's start event. number counts the job's
// attempts from 1. If the recent generation is full, the older one is forgotten.
func (f *failedAttempts) remember(seq int64, number int, a record.Attempt) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.recent == nil || len(f.recent) >= attemptsPerGeneration {
		f.older = f.recent
		f.recent = make(map[int64]numberedAttempt)
	}
	f.recent[seq] = numberedAttempt{Attempt: a, number: number}
}

// last returns the last attempt of the job whose start event has the sequence number seq. endedAttempts is how many
// attempts the job has had. The result is zero if another process made the last attempt, or if it has been forgotten.
func (f *failedAttempts) last(seq int64, endedAttempts int) record.Attempt {
	f.mu.Lock()
	defer f.mu.Unlock()
	remembered, found := f.recent[seq]
	if !found {
		remembered, found = f.older[seq]
	}
	hasLaterAttempt := remembered.number < endedAttempts
	if !found || hasLaterAttempt {
		return record.Attempt{}
	}
	return remembered.Attempt
}
