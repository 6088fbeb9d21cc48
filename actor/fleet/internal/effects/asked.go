package effects

import (
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// This file is for code that reaches its step through a context.

// Aside returns a step that collects the labels, statements and events of one attempt of a workflow's step. It
// shares nothing with s, so another goroutine may use it. The ids of its events follow from key.
func (s *Step) Aside(key string) *Step {
	return &Step{ID: s.ID, Event: store.Event{ID: key, Meta: s.Event.Meta}, Family: &Family{store: s.Family.store}}
}

// Checked calls add, and returns the step's error. It finds the labels and events that the store would
// refuse, so that the code hears of them before it goes on.
func (s *Step) Checked(add func(*Step)) error {
	c := &s.Commit
	labels, sends := len(c.Labels), len(c.Sends)
	add(s)
	s.Check(fault.Permanent(hidden.Of(s.Family.store).Check(c.Labels[labels:], c.Sends[sends:])))
	return s.Err
}

// Label gives the execution a label.
func (s *Step) Label(name, value string) {
	s.Commit.Labels = append(s.Commit.Labels, store.Label{Name: name, Value: value})
}

// Adopt sends an event that was made as for a send without a commit.
func (s *Step) Adopt(e store.Send) {
	e.Event.ID = s.nextID()
	if trace := record.TraceOf(&s.Event); trace != "" && record.TraceOf(&e.Event) == "" {
		s.Check(record.SetTrace(&e.Event, trace))
	}
	s.Commit.Sends = append(s.Commit.Sends, e)
}
