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

// decline tells a parent that the id of its child is taken, or that the child was cancelled with all jobs of that id.
func (t *Executor) decline(start *store.InboxEntry) error {
	s := t.StepFor(start)
	if s.Commit.Execution = t.Next.Execution.Clone(); !t.ran { // it may have been restarted in memory
		s.Commit.Execution = t.State.Clone()
	}
	outcome := record.Taken
	if t.Def.Job && t.State.DefinitionID == t.Def.Name && record.IsWithdrawn(t.Next.Execution, start) {
		outcome = record.Cancelled
	} else { // the parent may not be waiting for it
		t.Log.Warn("fleet: a child does not start, since its id is taken", "definition", t.Def.Name, "execution", t.ID)
	}
	if s.Decline(start, outcome); s.Err != nil || t.State.DefinitionID == t.Def.Name {
		return t.Add(s)
	}
	// A commit would disturb the owner of the other definition.
	_, err := t.Store.SendOnce(t.Ctx, start.Event.ID, s.Commit.Sends[0]).Await(t.Ctx)
	return fault.Unreachable(err)
}

// answerDelayedCalls gives the calls that were cancelled with their execution the replies that they would get when they are due.
func (t *Executor) answerDelayedCalls() error {
	x := t.State
	if x.Status != store.StatusCancelled {
		return nil
	}
	isDelayed := func(e *store.InboxEntry) bool {
		return record.IsCall(&e.Event) && !e.Parked && e.At.After(time.Now()) && (!t.Def.Reuse || record.IsWithdrawn(x, e))
	}
	seqs, err := t.Events().Lasting(t.Ctx, isDelayed)
	for ; len(seqs) > 0 && err == nil; seqs = seqs[min(len(seqs), duplicatesPage):] {
		var entries []store.InboxEntry
		if entries, err = t.Entries(t.Ctx, seqs[:min(len(seqs), duplicatesPage)], false); err != nil {
			break
		}
		var calls []*store.InboxEntry
		before := len(t.Next.Replies)
		for i := range entries {
			e, n := &entries[i], len(t.Next.Replies)
			if v := t.Def.Decide(x, false, nil, e); e.ExecutionID == t.ID && isDelayed(e) && t.answer(e, v, n, t.variant.Apply(v, e)) == nil { // or it is parked when it is due
				calls = append(calls, e)
			}
		}
		err = t.dropWaiting(calls, t.Next.Replies[before:])
		t.Next.Replies = t.Next.Replies[:before]
	}
	return err
}

// isCalledJob reports whether an event is a run's call of a job without OnFailure. Such a job is not parked: the run
// acts on its error, so no replay may let it take effect later.
func (t *Executor) isCalledJob(e *store.InboxEntry) bool {
	_, called := record.CallingRunOf(&e.Event)
	return called && t.Def.Job && t.Def.OnFailure == nil
}

// failCalledJob ends such a job as failed if err is that of its last attempt. Otherwise it returns err.
func (t *Executor) failCalledJob(e *store.InboxEntry, v lifecycle.Verdict, err error) error {
	if err == nil || v != lifecycle.Handle || !t.isCalledJob(e) || t.Cancelled() || t.Rejected(err) != nil {
		return err
	}
	switch f := t.Explain(e, err); {
	case f.Kind == attempt.Declined: // it was given up after a refused commit or a crash
		err = f.Err
	case f.Kind != attempt.Retry && f.Kind != attempt.Permanent, f.Next(*e, time.Now(), 0).ExhaustedAfter == 0:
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
