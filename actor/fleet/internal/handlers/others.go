package handlers

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/replies"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// This file answers other executions that would otherwise wait in vain.

// decline tells a parent that the id of its child is taken.
func (t *Executor) decline(start *store.InboxEntry) error {
	s := t.StepFor(start)
	if s.Commit.Execution = t.Next.Execution.Clone(); !t.ran { // it may have been restarted in memory
		s.Commit.Execution = t.State.Clone()
	}
	if s.Decline(start, record.Taken); s.Err != nil || t.State.DefinitionID == t.Def.Name {
		return t.Add(s)
	}
	// A commit would disturb the owner of the other definition.
	_, err := t.Store.SendOnce(t.Ctx, start.Event.ID, s.Commit.Sends[0]).Await(t.Ctx)
	return fault.Unreachable(err)
}

// failCalledJob ends a job as failed, in place of parking it, if a run has called it and err is that of its last attempt.
// The run acts on that error, so no replay may let the job take effect later. Otherwise it returns err.
func (t *Executor) failCalledJob(e *store.InboxEntry, v lifecycle.Verdict, err error) error {
	if err == nil || !t.Def.Job || t.Def.OnFailure != nil || v != lifecycle.Handle || t.Cancelled() || t.Rejected(err) != nil {
		return err
	}
	if _, called := record.CallingRunOf(&e.Event); !called {
		return err
	}
	if f := t.Explain(e, err); f.Kind != attempt.Retry && f.Kind != attempt.Permanent || !f.Next(*e, time.Now(), 0).Parked {
		return err
	}
	s := t.StepFor(e)
	x := s.Commit.Execution
	if record.Begin(x); record.IsHaltedBy(x, e) {
		record.GoOn(x)
	}
	s.End(store.StatusFailed, record.Failed, fault.Text(err))
	s.Ended()
	reply, err := replies.CallEnded.Encode(&e.Event, runlog.NewError(err))
	s.Check(err)
	s.Commit.Replies, t.failed = append(s.Commit.Replies, reply), true
	return t.Add(s)
}
