package handlers

import (
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// An event is normally parked after its last attempt. This file ends certain jobs as failed instead, and replies to
// their callers, who would otherwise keep waiting.

// mayEndAsFailed reports whether e starts a job that some last failure ends as failed, instead of parking it.
func (ex *Executor) mayEndAsFailed(e *store.InboxEntry) bool {
	return ex.endsAsFailed(e, attempt.Failure{Kind: attempt.Permanent})
}

// endsAsFailed reports whether e starts a job that ends as failed, instead of being parked, if f is its last failure.
// That applies to all jobs with WithoutParking. It also applies to a job without OnFailure whose calling run or parent
// is to act on the error. No parked event may then remain, whose replay would run the job later.
func (ex *Executor) endsAsFailed(e *store.InboxEntry, f attempt.Failure) bool {
	if !ex.isJobStart(e) {
		return false
	}
	_, isCalled := record.CallingRunOf(&e.Event)
	isPermanent := f.Kind == attempt.Permanent
	switch {
	case ex.def.WithoutParking:
		return true
	case ex.def.OnFailure != nil, fault.IsBadValue(f.Err):
		return false
	case isCalled:
		return isPermanent || !ex.def.Policy.HasDefaultAttempts
	}
	return isPermanent && !ex.def.Halt && record.StartsChild(e)
}

// failGivenUpJob ends a job as failed where an ordinary event would be parked. It applies only if e starts a job that
// may end so. err is the result of carrying out the verdict v on e.
//
// A job without OnFailure ends when err leaves it no further attempt. A job with OnFailure ends here only if OnFailure
// declines it. The function then returns the result of endJobAsFailed, and in all other cases err unchanged.
func (ex *Executor) failGivenUpJob(e *store.InboxEntry, v lifecycle.Verdict, err error) error {
	hasFailed := err != nil && v == lifecycle.Handle && ex.mayEndAsFailed(e)
	// A cancelled task has not used up an attempt.
	if !hasFailed || ex.task.Cancelled() {
		return err
	}
	// A rejected call gets its reply from ensureReply.
	isRejectedCall := record.IsCall(&e.Event) && ex.process.Rejected(err) != nil
	if isRejectedCall {
		return err
	}
	f := ex.Classify(e, err)
	isLastAttempt := f.HasFallback && f.IsLast(e)
	hasAttemptsLeft := !lifecycle.IsExhausted(e) && !isLastAttempt
	switch {
	// OnFailure has declined the job, and f.Err is the job's own error. A job without OnFailure gets here too, through
	// decliningOnFailure, if it was marked as exhausted after a refused commit or a crash.
	case f.Kind == attempt.FallbackRefused:
		return ex.endJobAsFailed(e, f.Err)
	// Either OnFailure has yet to run, or it has failed itself. In the second case the event is parked in the end,
	// because an operator has to look at what OnFailure has left half done.
	case ex.def.OnFailure != nil:
		return err
	case !countsAsFailedAttempt(f), hasAttemptsLeft:
		return err
	}
	return ex.endJobAsFailed(e, err)
}

// endJobAsFailed adds a step to the batch that ends a job with the error jobErr, and replies to the job's caller if it
// has one. start is the job's start event.
func (ex *Executor) endJobAsFailed(start *store.InboxEntry, jobErr error) error {
	s := ex.NewStep(start)
	x := s.Commit.Execution
	// The step handles the job's first event, so the execution is no longer a placeholder, if it was one.
	record.Begin(x)
	if record.IsHaltedBy(x, start) {
		record.EndSuspension(x) // The step removes the event that halted the execution, so the halt ends too.
	}
	s.End(store.StatusFailed, record.Failed, fault.Text(jobErr))
	ex.recordFinishedJob(x, start, ex.batch.failedLabels)
	// This tells the job's parent, if it has one.
	s.Ended()
	if record.IsCall(&start.Event) {
		reply, err := failureReply(&start.Event, jobErr)
		s.Check(err)
		s.Commit.Replies = append(s.Commit.Replies, reply)
	}
	if panicked, ok := errors.AsType[*actor.PanicError](jobErr); ok {
		ex.log.Error("fleet: the last attempt of a job has panicked", "definition", ex.def.Name, "execution", ex.id, "stack", string(panicked.Stack))
	}
	ex.batch.endedAsFailed = true
	return ex.AddStep(s)
}

// failureReply returns the reply to a call whose job has failed with err. A workflow run gets the encoded error itself.
// Any other caller gets the error's text, as it would after OnFailure.
func failureReply(call *store.Event, err error) (store.Reply, error) {
	if _, byRun := record.CallingRunOf(call); byRun {
		return replies.CallEnded.Encode(call, runlog.NewError(err))
	}
	return replies.CallFailed.Encode(call, fault.Text(err))
}
