package store

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// readForeign completes an entry that another service may have inserted.
func (e *InboxEntry) readForeign(arrived engine.Value) {
	if problem := e.foreignProblem(); problem != "" {
		e.Event, e.Err = Event{}, &InvalidDataError{ID: fmt.Sprintf("inbox/%d", e.Seq), Reason: problem}
	} else if e.Event.CreatedTime.IsZero() {
		e.Event.CreatedTime = arrival(arrived)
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

// minArrival tells milliseconds from seconds: on rqlite the sender fills in the column arrived.
const minArrival = 100_000_000_000

// arrival reads the column arrived: zero if it is not known, and never in the future, although
// it comes from another clock.
func arrival(v engine.Value) time.Time {
	at := fromMillis(v)
	if ms := at.UnixMilli(); ms < minArrival || ms >= lastMilli {
		return time.Time{}
	}
	if now := time.Now(); at.After(now) {
		return now.UTC()
	}
	return at
}

// stampArrivals lets the first due events of a definition count as late from now on, if their
// arrival is not known. A caller who may only read gets an answer without that.
func (s *Store) stampArrivals(ctx context.Context, definition string, now engine.Value) {
	_, err := s.exec(ctx, []engine.Statement{{
		Name: "stamp events",
		SQL:  `UPDATE quorate_inbox SET arrived=?1 WHERE slot<0 AND arrived NOT BETWEEN ?2 AND ?3 AND seq IN (SELECT q.seq` + s.promptEvents("?4", "0", "?5") + `)`,
		Args: []engine.Value{now, engine.Int(minArrival), engine.Int(lastMilli), engine.Text(definition), engine.Int(maxCounted + 1)},
	}})
	if err != nil {
		s.log.Warn("quorate: failed to record the arrival time of another service's events, so they are not counted as late", "definition", definition, "error", err)
	}
}
