package store

import (
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store/engine"
)

// readForeign completes an entry that another service may have inserted.
func (e *InboxEntry) readForeign(arrived engine.Value) {
	if problem := e.foreignProblem(); problem != "" {
		e.Event, e.Err = Event{}, &InvalidDataError{ID: fmt.Sprintf("inbox/%d", e.Seq), Reason: problem}
	} else if e.Event.CreatedTime.IsZero() {
		e.Event.CreatedTime = inboxrow.Arrival(arrived)
	}
}

// foreignProblem says why a readable event must not reach a handler, or "".
func (e *InboxEntry) foreignProblem() string {
	if e.ExecutionID == "" {
		return "execution_id is empty"
	}
	event := makeObject(e.Event.origin.raw)
	if event.Has("data") {
		return ""
	}
	for _, key := range event.Keys() {
		if !slices.ContainsFunc(eventFields[:], func(f field) bool { return f.name == key }) {
			return fmt.Sprintf(`the event has the unknown field %.40q, but no "data"`, key)
		}
	}
	return ""
}
