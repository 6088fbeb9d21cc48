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

// This file has what a run asks of its commits, beside its journal.

func (t *runTurn) Show(value json.RawMessage) (err error) {
	t.step.Commit.Execution.Context, err = record.Pack(value)
	return err
}

func (t *runTurn) Ask(key string, add func(*effects.Step)) error {
	s := t.step.Aside(key)
	if err := s.Checked(add); err != nil {
		return err
	}
	mergeCommit(&t.step.Commit, &s.Commit)
	return nil
}

// join adds what a step from [effects.Step.Aside] has collected.
func mergeCommit(c, aside *store.Commit) {
	aside.Execution = c.Execution
	c.Join(aside)
}

func (t *runTurn) CheckID(id string) error { return t.step.CheckID(id) }

func (t *runTurn) pack(input json.RawMessage) store.Object {
	data, err := record.Pack(input)
	t.step.Check(fault.Permanent(err))
	return data
}

func (t *runTurn) Spawn(key string, to effects.Address, input json.RawMessage) (id string, err error) {
	defer t.step.Keyed(key)() // the same event may spawn others when it is handled again after a Save
	if to.ID == "" {
		return t.step.Spawn(to.Definition, t.pack(input)), nil
	}
	return to.ID, t.step.SpawnAs(t.executor.process, to.Definition, to.ID, t.pack(input))
}

func (t *runTurn) CancelChild(id string) {
	row, runs, err := t.step.RunningChild(id)
	t.step.Check(err)
	if runs {
		t.step.CancelChild(row)
	}
}

func (t *runTurn) Call(key string, to effects.Address, input json.RawMessage, mayAsk bool) string {
	defer t.step.Keyed(key)()
	id := t.step.Call(to.Definition, to.ID, to.Kind, t.pack(input))
	if id != "" && mayAsk {
		sends := t.step.Commit.Sends
		record.MarkQuestion(&sends[len(sends)-1].Event)
	}
	return id
}

func (t *runTurn) LookUp(entries []*runlog.Entry, audit bool) ([]replies.Result, error) {
	calls := make([]*replies.Call, len(entries))
	for i, e := range entries {
		calls[i] = &replies.Call{Definition: e.Definition, Execution: e.Child, ID: e.Event}
	}
	results, err := replies.Find(t.executor.ctx, t.executor.store.Sync(), calls, audit)
	return results, fault.Unreachable(err)
}

func (t *runTurn) Answer(e turn.Event, value json.RawMessage) error {
	if !record.IsCall(&e.Event) {
		return nil
	}
	r, err := replies.CallReplied.Encode(&e.Event, value)
	if err == nil {
		replies.Add(&t.step.Commit, &e.Event, r)
	}
	return err
}

func (t *runTurn) Reject(e turn.Event, why error) error {
	rejection := t.executor.process.Rejected(why)
	if rejection == nil || !record.IsCall(&e.Event) {
		return refuseQuestion(why)
	}
	r, err := replies.Rejection(&e.Event, rejection.Storable(), why)
	if e.Seq == t.call.Event.Seq {
		t.finalReplies = append(t.finalReplies, r)
	} else {
		replies.Add(&t.step.Commit, &e.Event, r)
	}
	return err
}

// refusal parks a question that gets no reply.
func refuseQuestion(why error) error {
	return fault.Permanent(fmt.Errorf("%w: %s", record.ErrRefused, fault.Text(why)))
}

// rejectUnasked is for a question that finds no run.
func (ex *executor) rejectWithoutTurn(e *store.InboxEntry, code, message string) error {
	if !record.IsCall(&e.Event) {
		return refuseQuestion(errors.New(message))
	}
	return replies.Passing(ex.process.Reject(code, message))
}

func (t *runTurn) Continue(h runlog.Header, entries []*runlog.Entry) error {
	t.step.ForgetEndedChildren()
	record.EndTrace(t.step.Commit.Execution) // a run without end would fill one
	t.step.Check(record.SetRunBuffer(t.step.Commit.Execution, nil))
	return t.Suspend(h, entries)
}
