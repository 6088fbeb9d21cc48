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

// This file answers other executions that would otherwise wait in vain.

// isNeverParked reports whether an event starts a job that ends as failed where others are parked. Apart from WithoutParking, that
// is a run's call of a job without OnFailure: the run acts on its error, so no replay may let it take effect later.
func (ex *Executor) isNeverParked(e *store.InboxEntry) bool {
	if !ex.def.Job || e.Event.Kind != record.StartKind {
		return false
	}
	_, called := record.CallingRunOf(&e.Event)
	return ex.def.WithoutParking || called && ex.def.OnFailure == nil
}

// failGivenUpJob ends such a job as failed if err is that of its last attempt. Otherwise it returns err.
func (ex *Executor) failGivenUpJob(e *store.InboxEntry, v lifecycle.Verdict, err error) error {
	hasFailed := err != nil && v == lifecycle.Handle && ex.isNeverParked(e)
	if !hasFailed || ex.task.Cancelled() || record.IsCall(&e.Event) && ex.process.Rejected(err) != nil {
		return err
	}
	f := ex.Classify(e, err)
	isLastAttempt := f.HasFallback && f.IsLast(e)
	switch {
	case f.Kind == attempt.Declined: // by OnFailure, or it was given up after a refused commit or a crash
		err = f.Err
	case ex.def.OnFailure != nil: // it has the first word, and what it has left half done is for an operator
		return err
	case f.Kind != attempt.Retry && f.Kind != attempt.Permanent:
		return err
	case !lifecycle.IsExhausted(e) && !isLastAttempt:
		return err
	}
	s := ex.NewStep(e)
	x := s.Commit.Execution
	record.Begin(x)
	if record.IsHaltedBy(x, e) {
		record.GoOn(x)
	}
	s.End(store.StatusFailed, record.Failed, fault.Text(err))
	ex.recordFinishedJob(x, e)
	s.Ended()
	if record.IsCall(&e.Event) {
		reply, err := failureReply(&e.Event, err)
		s.Check(err)
		s.Commit.Replies = append(s.Commit.Replies, reply)
	}
	if panicked, ok := errors.AsType[*actor.PanicError](err); ok {
		ex.log.Error("fleet: the last attempt of a job has panicked", "definition", ex.def.Name, "execution", ex.id, "stack", string(panicked.Stack))
	}
	ex.batch.endedAsFailed = true
	return ex.AddStep(s)
}

// failureReply gives a run the error itself, and any other caller what it would get after OnFailure.
func failureReply(call *store.Event, err error) (store.Reply, error) {
	if _, byRun := record.CallingRunOf(call); byRun {
		return replies.CallEnded.Encode(call, runlog.NewError(err))
	}
	return replies.CallFailed.Encode(call, fault.Text(err))
}
