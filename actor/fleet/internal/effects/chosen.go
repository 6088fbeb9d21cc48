package effects

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// This file sends to ids that the application chooses: it starts children there, and sends the calls of runs.

// Address is where a method sends to.
type Address struct{ Definition, ID, Kind string }

// CheckID returns an error if id cannot be used for a child or for a run's call.
func (s *Step) CheckID(id string) error {
	if id == s.ID {
		return &store.InvalidError{Field: "id", Reason: "is the execution's own"}
	}
	probe := store.Send{DefinitionID: s.Commit.Execution.DefinitionID, ExecutionID: id, Event: store.Event{ID: "probe", Kind: record.StartKind}}
	return cmp.Or(process.ErrIfOwn(id), hidden.Of(s.Family.store).Check(nil, []store.Send{probe}))
}

// SpawnAs starts a child at an id that [Step.CheckID] accepts. It does nothing if it returns an error. The error is
// [record.ErrTaken] if a child with that id is running, or else comes from reading the children.
func (s *Step) SpawnAs(definition, id string, data any) error {
	s.ApplyRestored()
	if _, found := s.duplicateChild(definition, id, data); found {
		return nil
	}
	x := s.Commit.Execution
	if _, runs, err := s.RunningChild(id); err != nil {
		return err
	} else if runs {
		return record.ErrTaken
	}
	if e, err := s.newEvent(record.StartKind, data); err == nil {
		s.startChild(definition, id, record.Parent{Definition: x.DefinitionID, ID: s.ID, Token: e.ID}, e)
	}
	return nil
}

// SpawnTyped is SpawnAs for a handler, with any input.
func (s *Step) SpawnTyped(to Address, in any) {
	data, err := record.PackPayload(in)
	if to.Kind != record.StartKind {
		err = &store.InvalidError{Field: "method", Reason: "is not of the kind " + record.StartKind}
	}
	if err = fault.Permanent(cmp.Or(err, s.CheckID(to.ID))); err == nil {
		err = s.SpawnAs(to.Definition, to.ID, data)
	}
	if err == record.ErrTaken {
		err = fault.Permanent(errors.New("a child with that id still runs"))
	}
	if err != nil {
		s.Check(fmt.Errorf("the child %.200q: %w", to.ID, err))
	}
}

// RunningChild returns the child with that id, if there is one that has not finished.
func (s *Step) RunningChild(id string) (row store.ChildRow, found bool, err error) {
	for _, row := range slices.Backward(s.Changed) {
		if row.ID == id {
			return row, !row.Child.Finished, nil
		}
	}
	if s.Running() == 0 {
		return row, false, nil
	}
	return s.Family.FindRunning(id)
}

// Decline notifies the parent that is named in start that its child has not started. outcome is [record.Taken], or the
// reason why the child was cancelled.
func (s *Step) Decline(start *store.InboxEntry, outcome string) {
	end := record.Child{ID: s.ID, Definition: start.DefinitionID, Finished: true, Outcome: outcome, Status: store.StatusCancelled}
	if outcome == record.Taken {
		end.Status, end.Error = store.StatusFailed, record.ErrTaken.Error()
	}
	p, _ := record.ParentIn(&start.Event)
	s.sendChildEnd(p, end, "", record.ValuesOf(&start.Event))
	record.PrepareUnrelatedCommit(s.Commit.Execution)
}

// Call sends a call for a run, and returns its id.
func (s *Step) Call(definition, id, kind string, data any) (callID string) {
	e, err := s.newEvent(kind, data)
	if err != nil {
		return ""
	}
	s.passTenant(&e, id)
	s.Check(record.AskForReplyTo(&e, record.CallingRun{Definition: s.Commit.Execution.DefinitionID, ID: s.ID}))
	s.Commit.Sends = append(s.Commit.Sends, store.Send{DefinitionID: definition, ExecutionID: id, Event: e})
	return record.CallID(&e)
}

// ForgetEndedChildren drops the children that have ended, and renumbers the running ones.
func (s *Step) ForgetEndedChildren() {
	x := s.Commit.Execution
	if s.Spawned() == 0 {
		return
	}
	running := s.AllRunning()
	for i := range running {
		running[i].Position = int64(i + 1)
	}
	x.Children, s.Changed = s.Family.other, running
	record.ChildRows.Set(x, 0)
	*s.Family = NewFamily(s.Family.ctx, s.Family.store, x)
}
