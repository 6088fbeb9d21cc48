package runs

import (
	"encoding/json"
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
func (t *runTurn) Show(value json.RawMessage) (err error) {
	t.pending.Commit.Execution.Context, err = record.Pack(value)
	return err
}

// Ask implements [turn.Steps]. It collects the effects in a separate step, so that none of them reach the commit if one
// fails.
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
	aside.Execution = c.Execution
	c.Join(aside)
}

func (t *runTurn) CheckID(id string) error { return t.pending.CheckID(id) }

// packOrFailTurn encodes input as the data of an event. An error is stored in t.pending, and fails the turn.
func (t *runTurn) packOrFailTurn(input json.RawMessage) store.Object {
	data, err := record.Pack(input)
	t.pending.Check(fault.Permanent(err))
	return data
}

// Spawn implements [turn.Children]. It adds the child's start to the next commit, and returns the child's id.
func (t *runTurn) Spawn(key string, to effects.Address, input json.RawMessage) (id string, err error) {
	// Derive the ids from key, and not from the turn's event. If that event is handled again after a Save, it may spawn
	// other children.
	restoreIDs := t.pending.Keyed(key)
	defer restoreIDs()
	if to.ID == "" {
		return t.pending.Spawn(to.Definition, t.packOrFailTurn(input)), nil
	}
	return to.ID, t.pending.SpawnAs(t.executor.process, to.Definition, to.ID, t.packOrFailTurn(input))
}

// CancelChild implements [turn.Children]. It does nothing unless the child is running.
func (t *runTurn) CancelChild(id string) {
	row, isRunning, err := t.pending.RunningChild(id)
	t.pending.Check(err)
	if isRunning {
		t.pending.CancelChild(row)
	}
}

// Call implements [turn.Calls]. It adds the call to the next commit, and returns the id of its event.
func (t *runTurn) Call(key string, to effects.Address, input json.RawMessage, mayAsk bool) string {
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

// Answer implements [turn.Questions]. A question that was sent without a call has nobody to reply to.
func (t *runTurn) Answer(e turn.Event, value json.RawMessage) error {
	if !record.IsCall(&e.Event) {
		return nil
	}
	r, err := replies.CallReplied.Encode(&e.Event, value)
	if err == nil {
		replies.Add(&t.pending.Commit, &e.Event, r)
	}
	return err
}

// Reject implements [turn.Questions]. The rejection of the turn's own event is kept in finalReplies, and any other goes
// into the next commit.
func (t *runTurn) Reject(e turn.Event, why error) error {
	rejection := t.executor.process.Rejected(why)
	isRejection := rejection != nil
	if !isRejection || !record.IsCall(&e.Event) {
		return refusedQuestionError(why)
	}
	r, err := replies.Rejection(&e.Event, rejection.Storable(), why)
	if isOwnEvent := e.Seq == t.call.Event.Seq; isOwnEvent {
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

// rejectWithoutTurn rejects a question that arrives before the run has started or after it has ended. If no caller
// waits for a reply, it parks the question instead.
func (ex *executor) rejectWithoutTurn(e *store.InboxEntry, code, message string) error {
	if !record.IsCall(&e.Event) {
		return refusedQuestionError(errors.New(message))
	}
	return replies.Passing(ex.process.Reject(code, message))
}

// Continue implements [turn.Journal]. It clears what the run has accumulated, and then prepares the commit with the new
// journal.
func (t *runTurn) Continue(h runlog.Header, entries []*runlog.Entry) error {
	t.pending.ForgetEndedChildren()
	record.EndTrace(t.pending.Commit.Execution) // The trace of a run that continues forever would grow without limit.
	t.pending.Check(record.SetRunBuffer(t.pending.Commit.Execution, nil))
	return t.Suspend(h, entries)
}
