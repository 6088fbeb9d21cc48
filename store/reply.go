package store

import (
	"cmp"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/plan"
)

// Reply is an execution's response to a call, which is an event whose sender waits for a result.
// Package actor/fleet reads replies, and removes those that have expired.
type Reply struct {
	// CallID identifies the call among those of its execution.
	CallID string
	// Expires is when the reply may be removed.
	Expires time.Time
	// Data is the answer.
	Data Object
}

// PrepareReply prepares a write for [Store.Apply] that removes the event e from the inbox, and
// stores r as the response for its waiting sender. The execution is not changed. If the event is
// already gone, the reply is not stored. The method exists for package fleet.
func (s *Store) PrepareReply(e *InboxEntry, r Reply) (*Write, error) {
	w, err := s.PrepareDropEntries(e)
	if err != nil {
		return nil, err
	}
	rows, size, err := s.limits.encodeReplies(nil, []Reply{r})
	if err = cmp.Or(err, s.limits.name("ExecutionID", e.ExecutionID)); err != nil {
		return nil, err
	}
	w.encoded.Plain.Reply, w.size = &rows[0], 2*w.size+int32(size)
	return w, nil
}

// encodeReplies validates replies and appends them to rows.
func (l *Limits) encodeReplies(rows []plan.Reply, replies []Reply) ([]plan.Reply, int, error) {
	rows, size := slices.Grow(rows, len(replies)), 0
	for i, r := range replies {
		if err := cmp.Or(l.name("CallID", r.CallID), checkDocument("Data", r.Data.Raw(), l.MaxState)); err != nil {
			return nil, 0, inList("Replies", i, err)
		}
		rows = append(rows, plan.Reply{Call: r.CallID, Expires: millis(r.Expires), Data: r.Data.Raw()})
		size += len(r.CallID) + len(r.Data.Raw())
	}
	return rows, size, nil
}
