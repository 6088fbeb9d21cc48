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

// keepJob lets an execution that a step has finished keep its start, if it is a job. start may be nil.
func (ex *Executor) recordFinishedJob(x *store.Execution, start *store.InboxEntry) {
	isJob := ex.def.Job && start != nil && start.Event.Kind == record.StartKind
	if !isJob || !x.Status.Finished() {
		return
	}
	end := lifecycle.EndOfJob(x, start)
	end.WithoutInput = ex.def.Unrecorded && x.Status != store.StatusFailed
	end.WithKey = record.StaysIfWithdrawn(&start.Event, ex.def.History) && x.Status == store.StatusCancelled // see keepWithdrawn
	end.Last = ex.batch.jobAttempt
	if end.Last.Began.IsZero() {
		end.Last = ex.def.failedAttempts.last(start.Seq, end.Attempts)
	}
	end.Stack = cmp.Or(end.Stack, end.Last.Stack)
	// The other half is left for the rest of the execution's JSON, and for what the job writes with its end.
	room := hidden.Of(ex.store.Sync()).MaxState() / 2
	record.MarkReusable(x) // as every job is; afterwards that would copy the record
	record.KeepJob(x, end, room)
}

// noteAttempt keeps a call of a job's own function for the job's end, and adds it to the definition's sums. One that has put the job
// off, or that was made to stop, has neither succeeded nor failed.
func (ex *Executor) recordJobAttempt(e *store.InboxEntry, began time.Time, took time.Duration, err error) {
	if ex.def.Tally == nil || e.Event.Kind != record.StartKind || lifecycle.IsExhausted(e) {
		return
	}
	ex.batch.jobAttempt = record.Attempt{Began: began, Took: took, Process: lease.WorkerName()}
	if err != nil {
		ex.def.failedAttempts.put(e.Seq, e.Attempts+1, ex.batch.jobAttempt)
	}
	if panicked, ok := errors.AsType[*actor.PanicError](err); ok { // A later task finds the stack in the event's row.
		ex.batch.jobAttempt.Stack = string(panicked.Stack)
	}
	isUndecided := err != nil && (fault.IsAgain(err) || ex.task.Cancelled())
	if !isUndecided {
		ex.def.Tally.Count(began.Add(took), took, err == nil)
	}
}

// failedAttempts remembers the latest attempts that have not ended their jobs, by the numbers of the starts. OnFailure or a request to
// cancel ends such a job in a later task, most often at once and in the same process.
type failedAttempts struct {
	mu            sync.Mutex
	recent, older map[int64]numberedAttempt
}

type numberedAttempt struct {
	record.Attempt
	number int
}

// recentAttempts is how many are remembered at least.
const attemptsPerGeneration = 2048

func (f *failedAttempts) put(seq int64, number int, a record.Attempt) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.recent == nil || len(f.recent) >= attemptsPerGeneration {
		f.recent, f.older = make(map[int64]numberedAttempt), f.recent
	}
	f.recent[seq] = numberedAttempt{a, number}
}

// last returns the last attempt of a job of which so many have ended. It is zero if another process has made that one.
func (f *failedAttempts) last(seq int64, endedAttempts int) record.Attempt {
	f.mu.Lock()
	defer f.mu.Unlock()
	a, found := f.recent[seq]
	if !found {
		a = f.older[seq]
	}
	if a.number < endedAttempts {
		return record.Attempt{}
	}
	return a.Attempt
}
