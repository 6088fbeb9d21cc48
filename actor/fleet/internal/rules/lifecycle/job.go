package lifecycle

import (
	"cmp"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// A job's state is not stored. Until the job ends it is derived from the row of its start, and afterwards from the
// status of its execution. The jobs of earlier releases therefore have a state too.

// StateOfJob returns the state of the job whose start is waiting. If start is nil, it returns the state of the stored
// execution x.
func StateOfJob(x *store.Execution, start *store.InboxEntry, now time.Time) jobrows.State {
	if start == nil {
		return stateOfStored(x)
	}
	return jobrows.Waiting{Parked: start.Parked, Error: start.Error, Attempts: start.Attempts, At: start.At, RetryAt: start.RetryAt}.State(now)
}

func stateOfStored(x *store.Execution) jobrows.State {
	switch {
	case x.Status == store.StatusDone:
		return jobrows.Done
	case x.Status == store.StatusFailed:
		return jobrows.Failed
	case x.Status == store.StatusCancelled:
		return jobrows.Cancelled
	case record.PhaseOf(x) == record.Halted:
		return jobrows.Parked
	case record.HasStarted(x) && !record.HasNoState(x):
		return jobrows.Running
	}
	return jobrows.Queued
}

// NextJob returns the start of the job that is next at an id, or nil if no job waits there. x is the execution under
// the id, or nil. waiting are the id's events in the order in which they are handled, followed by the parked ones.
func NextJob(definition string, x *store.Execution, waiting []store.InboxEntry, now time.Time) *store.InboxEntry {
	var next *store.InboxEntry
	for i := range waiting {
		e := &waiting[i]
		if e.DefinitionID != definition || !IsOpenJob(x, e) {
			continue
		}
		isHalting := x != nil && record.IsHaltedBy(x, e)
		if isHalting || !e.Parked && facts.IsRunning(e.Error, now) {
			return e
		}
		next = cmp.Or(next, e)
	}
	return next
}

// IsOpenJob reports whether an event is the start of a job that has not ended. x is what is stored under its id, or
// nil.
func IsOpenJob(x *store.Execution, e *store.InboxEntry) bool {
	switch {
	case !facts.IsStart(e.Event.Kind) && e.Err == nil: // a row that cannot be read has no kind
		return false
	case x == nil:
		return true
	}
	return !record.IsCancelledEvent(x, e) && !IsSuperseded(x, e)
}

// sameInstant exceeds the difference between two stored times of one instant. They can differ because an execution's
// time is a float. It must stay tiny: release 0.4 recorded a parked event as the later one only if it was sent strictly
// before the run began.
const sameInstant = 2 * time.Microsecond

// IsSuperseded reports whether an event is parked, and a later run has begun and finished under its id. An event from
// the instant at which that run began counts as earlier, unless [NoteNextRun] has recorded the opposite.
func IsSuperseded(x *store.Execution, e *store.InboxEntry) bool {
	if !e.Parked || x == nil || !x.Status.Finished() {
		return false
	}
	parkedLater := record.ParkedFrom.In(x) && e.Seq >= record.ParkedFrom.Of(x)
	sentBeforeRun := e.Event.CreatedTime.Before(x.CreatedAt.Add(sameInstant))
	return !parkedLater && sentBeforeRun
}

// FailuresOf returns how many attempts of a job have failed, and the error of the last one. The attempts of OnFailure
// are not the job's.
func FailuresOf(start *store.InboxEntry) (attempts int, lastError string) {
	if IsExhausted(start) {
		return start.ExhaustedAfter, start.ExhaustedBy
	}
	if start.Attempts == 0 && !start.Parked {
		return 0, ""
	}
	lastError, _ = inboxrow.SplitNote(start.Error)
	return start.Attempts, lastError
}

// StackOf returns the stack of the panic after which an event was given up, or "". Its row has the error twice: with
// the stack for operators, and without it for OnFailure.
func StackOf(e *store.InboxEntry) string {
	whole, _ := inboxrow.SplitNote(e.Error)
	if stack, found := strings.CutPrefix(whole, e.ExhaustedBy+"\n"); found && IsExhausted(e) {
		return stack
	}
	return ""
}

// AttemptsLeft returns how many attempts a job still has after a failure. It is 0 if that is not known.
func AttemptsLeft(start *store.InboxEntry) int {
	if start.Parked || IsExhausted(start) {
		return 0
	}
	return max(0, start.MaxAttempts-start.Attempts)
}

// EarlierErrorsOf returns the first lines of a few errors of a job before its last one, also from before a mend.
func EarlierErrorsOf(start *store.InboxEntry) []string {
	return inboxrow.EarlierErrors(earlierErrors(start))
}

func earlierErrors(start *store.InboxEntry) string {
	text := record.ErrorsBeforeMend(&start.Event)
	for _, line := range inboxrow.EarlierErrors(start.EarlierErrors) {
		text = inboxrow.AddEarlierError(text, line)
	}
	return text
}

// EndOfJob returns the data for the record of the job that has just finished x.
func EndOfJob(x *store.Execution, start *store.InboxEntry) record.JobEnd {
	attempts, lastError := FailuresOf(start)
	earlier := earlierErrors(start)
	endedByAttempt := x.Status != store.StatusCancelled && !IsExhausted(start)
	if endedByAttempt {
		attempts++
	}
	if x.Status == store.StatusFailed && endedByAttempt {
		earlier = inboxrow.AddEarlierError(earlier, lastError)
	}
	if x.Status == store.StatusFailed {
		lastError = x.Error
	}
	end := record.JobEnd{Start: &start.Event, Attempts: attempts, Errors: inboxrow.EarlierErrors(earlier), Stack: StackOf(start)}
	if lastError != "" {
		end.Errors = append(end.Errors, lastError)
	}
	if x.Status == store.StatusCancelled {
		end.Due = new(scheduledFor(start, x.FinishedAt))
	}
	return end
}

// scheduledFor returns the due time of a scheduled or snoozed job in milliseconds since 1970, and 0 for any other job.
func scheduledFor(start *store.InboxEntry, now time.Time) int64 {
	if StateOfJob(nil, start, now) != jobrows.Scheduled {
		return 0
	}
	return max(start.RetryAt.UnixMilli(), start.At.UnixMilli())
}
