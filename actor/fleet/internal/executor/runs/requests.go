package runs

import (
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/store"
)

// This file adds what a run's function requests, besides journal entries, to the run's next commit: shown state,
// effects, children, calls and replies.

// Show implements [turn.Journal]. The value becomes the execution's state with the next commit.
func (t *runTurn) Show(value turn.Input) (err error) {
	record.ShownMark.Set(t.pending.Commit.Execution, value.Shape)
	t.pending.Commit.Execution.Context, err = record.Pack(value.JSON)
	return err
}

// Ask implements [turn.Steps]. It collects the effects in a separate effects.Step, so that none of them reach the
// commit if one fails.
func (t *runTurn) Ask(key string, add func(*effects.Step)) error {
	s := t.pending.Aside(key)
	if err := s.Checked(add); err != nil {
		return err
	}
	mergeCommit(&t.pending.Commit, &s.Commit)
	return nil
}

// mergeCommit adds the effects in aside, the commit of a step from [effects.Step.Aside], to c. It leaves c's execution
// as it is.
func mergeCommit(c, aside *store.Commit) {
	aside.Execution = c.Execution // Join replaces c's execution with that of its argument.
	c.Join(aside)
}

func (t *runTurn) CheckID(id string) error { return t.pending.CheckID(id) }

// packOrFailTurn encodes input as the data of an event. An error is stored in t.pending, and fails the turn.
func (t *runTurn) packOrFailTurn(input turn.Input) record.Payload {
	data, err := record.Pack(input.JSON)
	t.pending.Check(fault.Permanent(err))
	return record.Payload{Data: data, Shape: input.Shape}
}

// Spawn implements [turn.Children]. It adds the child's start to the next commit, and returns the child's id, which is
// derived from key if the address has none.
func (t *runTurn) Spawn(key string, to effects.Address, input turn.Input) (id string, err error) {
	// Derive the ids from key, and not from the turn's event. If that event is handled again after a Save, it may spawn
	// other children.
	restoreIDs := t.pending.Keyed(key)
	defer restoreIDs()
	if to.ID == "" {
		return t.pending.Spawn(to.Definition, t.packOrFailTurn(input)), nil
	}
	return to.ID, t.pending.SpawnAs(to.Definition, to.ID, t.packOrFailTurn(input))
}

// CancelChild implements [turn.Children]. It does nothing unless the child is running.
func (t *runTurn) CancelChild(id string) {
	row, isRunning, err := t.pending.RunningChild(id)
	t.pending.Check(err)
	if isRunning {
		t.pending.CancelChild(row)
	}
}

// Call implements [turn.Calls]. It adds the call to the next commit, and returns the id of its event. That id is
// derived from key, for the same reason as in Spawn. If mayAsk is true, the event is marked as a question, so that a
// workflow that has not declared it does not mistake it for a message.
func (t *runTurn) Call(key string, to effects.Address, input turn.Input, mayAsk bool) string {
	restoreIDs := t.pending.Keyed(key)
	defer restoreIDs()
	id := t.pending.Call(to.Definition, to.ID, to.Kind, t.packOrFailTurn(input))
	wasAdded := id != ""
	if wasAdded && mayAsk {
		sends := t.pending.Commit.Sends
		record.MarkQuestion(&sends[len(sends)-1].Event)
	}
	return id
}

// LookUp implements [turn.Calls]. It reads the state of the call in each journal entry from the database.
func (t *runTurn) LookUp(entries []*runlog.Entry, audit bool) ([]replies.Result, error) {
	calls := make([]*replies.Call, len(entries))
	for i, e := range entries {
		calls[i] = &replies.Call{Definition: e.Definition, Execution: e.Child, ID: e.Event}
	}
	results, err := replies.Find(t.executor.ctx, t.executor.store.Sync(), calls, audit)
	return results, fault.Unreachable(err)
}

// Answer implements [turn.Questions]. It adds the reply to the next commit. If the question was not sent as a call,
// nobody waits for a reply, and Answer does nothing.
func (t *runTurn) Answer(e turn.Event, value turn.Input) error {
	if !record.IsCall(&e.Event) {
		return nil
	}
	r, err := replies.CallReplied.Encode(&e.Event, value.JSON)
	if err == nil {
		replies.SetShape(&r.Data, value.Shape)
		replies.Add(&t.pending.Commit, &e.Event, r)
	}
	return err
}

// Reject implements [turn.Questions]. It turns the error why into a reply to the question e. If why is not a rejection,
// or no caller waits for a reply, it returns an error that parks the question instead.
func (t *runTurn) Reject(e turn.Event, why error) error {
	rejection := t.executor.process.Rejected(why)
	isRejection := rejection != nil
	if !isRejection || !record.IsCall(&e.Event) {
		return refusedQuestionError(why)
	}
	r, err := replies.Rejection(&e.Event, rejection.Storable(), why)
	// The turn's own event stays in the inbox after a Save, so a later attempt might answer it differently. Its
	// rejection therefore waits until it is final: see Save and performTurn.
	if e.Seq == t.call.Event.Seq { // it is the turn's own event
		t.finalReplies = append(t.finalReplies, r)
	} else {
		replies.Add(&t.pending.Commit, &e.Event, r)
	}
	return err
}

// refusedQuestionError returns the error that parks a question which was refused but cannot get a reply.
func refusedQuestionError(why error) error {
	return fault.Permanent(fmt.Errorf("%w: %s", record.ErrRefused, fault.Text(why)))
}

// rejectWithoutTurn returns the error for a question that arrives before the run has started or after it has ended. If
// e is a call, the error is a rejection, which package handlers turns into the reply. Otherwise the error parks e.
func (ex *executor) rejectWithoutTurn(e *store.InboxEntry, code, message string) error {
	if !record.IsCall(&e.Event) {
		return refusedQuestionError(errors.New(message))
	}
	// Passing says that only the time was wrong, so that the caller may repeat the call with the same key.
	return replies.Passing(ex.process.Reject(code, message))
}

// Continue implements [turn.Journal]. It prepares the turn's last commit, in which entries replace the whole journal.
// It first drops the ended children and ends the trace, which would grow without limit in a run that continues forever.
func (t *runTurn) Continue(h runlog.Header, entries []*runlog.Entry) error {
	t.pending.ForgetEndedChildren()
	record.EndTrace(t.pending.Commit.Execution)
	// Some entries of the old journal may be buffered in the execution, where they would hide the new journal's rows.
	t.pending.Check(record.SetRunBuffer(t.pending.Commit.Execution, nil))
	return t.Suspend(h, entries)
}
