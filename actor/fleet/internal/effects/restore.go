package effects

import (
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/requestlog"
	"github.com/quorate/quorate/store"
)

// This file connects a step with the log of its code's requests: see package requestlog.

// logRequest adds a request to the log, if the step has one.
func (s *Step) logRequest(r requestlog.Request) {
	if s.RequestLog != nil {
		s.RequestLog.Add(r, s.Within)
	}
}

// ApplyRestored makes the requests that were restored from checkpoints. Call it before each use of the step by the
// application.
func (s *Step) ApplyRestored() {
	requestLog := s.RequestLog
	if requestLog == nil {
		return
	}
	for _, r := range requestLog.TakePending() {
		s.redo(&r)
	}
}

// redo applies a request that is already in the log. Statements are added later, by [Step.CompleteCommit].
func (s *Step) redo(r *requestlog.Request) {
	switch r.Kind {
	case requestlog.Send, requestlog.Timer, requestlog.Child:
		s.resend(r)
	case requestlog.Stop:
		s.stop(r.Name)
	case requestlog.Cron:
		s.cron(r.Name, r.Value, r.Zone)
	case requestlog.Label:
		s.Commit.Labels = append(s.Commit.Labels, store.Label{Name: r.Name, Value: r.Value})
	case requestlog.Result:
		result, err := store.ParseObject(r.Value)
		if err == nil {
			err = record.SetResult(s.Commit.Execution, result)
		}
		s.Check(fault.Permanent(err))
	case requestlog.End:
		record.End(s.Commit.Execution, r.Status, r.Value, r.Reason)
	case requestlog.Exec:
		s.HasSQL = true
	}
}

func (s *Step) resend(r *requestlog.Request) {
	send, err := r.Send()
	if err != nil {
		s.Check(fault.Permanent(fmt.Errorf("an event that a checkpoint keeps: %w", err)))
		return
	}
	switch r.Kind {
	case requestlog.Child:
		parent, _ := record.ParentIn(&send.Event)
		s.addChild(send, parent)
	case requestlog.Timer:
		s.stop(r.Name)
		s.Commit.Sends = append(s.Commit.Sends, send)
	default:
		s.Commit.Sends = append(s.Commit.Sends, send)
	}
}

// CompleteCommit completes the commit after the code has succeeded, and detaches the step from its log.
func (s *Step) CompleteCommit() requestlog.Summary {
	s.ApplyRestored()
	summary := s.RequestLog.Close()
	s.removeRepeated(summary)
	started := make(map[string]*requestlog.Request)
	for _, r := range summary.Requests {
		switch r.Kind {
		case requestlog.Exec:
			s.Commit.Exec(r.SQL, r.Args...)
		case requestlog.Child:
			if first := started[r.Event.Execution]; first != nil {
				s.startAnother(first, r)
			}
			started[r.Event.Execution] = r
		}
	}
	s.RequestLog = nil
	return summary
}

// removeRepeated removes the repeated requests from the commit. A repeated child was never added.
func (s *Step) removeRepeated(summary requestlog.Summary) {
	events := make(map[string]bool)
	hasReplaced := false
	for _, r := range summary.Repeated {
		if r.Kind == requestlog.Send {
			events[r.Event.ID] = true
		}
		hasReplaced = hasReplaced || !r.Kind.Adds()
	}
	if len(events) > 0 {
		s.Commit.Sends = slices.DeleteFunc(s.Commit.Sends, func(send store.Send) bool { return events[send.Event.ID] })
	}
	if !hasReplaced {
		return
	}
	// A repeated label or timer may have replaced what a skipped page has set.
	s.Commit.Labels = nil
	for _, r := range summary.Requests {
		if !r.Kind.Adds() {
			s.redo(r)
		}
	}
}

var errTwoChildren = errors.New("it is started twice, once by work that a checkpoint has skipped")

// startAnother starts a child that was treated as a duplicate of first, and has turned out to be a separate child.
func (s *Step) startAnother(first, second *requestlog.Request) {
	send, err := second.Send()
	isAlike := first.Event.Definition == second.Event.Definition && first.Event.Data == second.Event.Data
	if err == nil && (second.Chosen || !isAlike) {
		err = errTwoChildren
	}
	if err != nil {
		s.Check(fault.Permanent(fmt.Errorf("the child %.200q: %w", second.Event.Execution, err)))
		return
	}
	send.Event.ID = s.nextID()
	send.ExecutionID = s.childID(&send.Event)
	parent, _ := record.ParentIn(&send.Event)
	s.addChild(send, parent)
}

// duplicateChild returns the id of a child that was restored from a checkpoint, if the code may be requesting that
// child again. id is empty unless the code has chosen it.
func (s *Step) duplicateChild(definition, id string, data any) (childID string, found bool) {
	if s.RequestLog == nil || !s.RequestLog.MayHaveDuplicates() {
		return "", false
	}
	payload, err := record.NewPayload(data)
	if err != nil {
		return "", false
	}
	event := requestlog.Event{Definition: definition, Execution: id, Kind: record.StartKind, Data: payload.Data.Raw()}
	return s.RequestLog.MatchDuplicate(requestlog.Request{Kind: requestlog.Child, Event: event, Chosen: id != ""}, s.Within)
}
