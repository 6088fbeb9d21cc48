package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/format/record"
	"github.com/quorate/quorate/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// This file answers other executions that would otherwise wait in vain.

// isCalledJob reports whether an event is a run's call of a job without OnFailure. Such a job is not parked: the run
// acts on its error, so no replay may let it take effect later.
func (t *Executor) isCalledJob(e *store.InboxEntry) bool {
	_, called := record.CallingRunOf(&e.Event)
	return called && t.def.Job && t.def.OnFailure == nil
}

// failCalledJob ends such a job as failed if err is that of its last attempt. Otherwise it returns err.
func (t *Executor) failCalledJob(e *store.InboxEntry, v lifecycle.Verdict, err error) error {
	hasFailed := err != nil && v == lifecycle.Handle && t.isCalledJob(e)
	if !hasFailed || t.task.Cancelled() || t.process.Rejected(err) != nil {
		return err
	}
	f := t.Explain(e, err)
	isLastAttempt := f.HasFallback && f.IsLast(e)
	switch {
	case f.Kind == attempt.Declined: // it was given up after a refused commit or a crash
		err = f.Err
	case f.Kind != attempt.Retry && f.Kind != attempt.Permanent:
		return err
	case !lifecycle.IsExhausted(e) && !isLastAttempt:
		return err
	}
	s := t.StepFor(e)
	x := s.Commit.Execution
	record.Begin(x)
	if record.IsHaltedBy(x, e) {
		record.GoOn(x)
	}
	s.End(store.StatusFailed, record.Failed, fault.Text(err))
	t.keepJob(x, e)
	s.Ended()
	reply, err := replies.CallEnded.Encode(&e.Event, runlog.NewError(err))
	s.Check(err)
	s.Commit.Replies, t.batch.failed = append(s.Commit.Replies, reply), true
	return t.Add(s)
}
