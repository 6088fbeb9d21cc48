package feed

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A wake event can end the backoff of its execution's events, for example when an operator retries a job. It affects
// only the events that are in the mailbox. If the urgent sweep delivered it alone, ahead of a backlog, it would be
// consumed before the scan has found those events, and the retry would be lost. The sweep therefore also reads the
// execution's tried rows, which are the rows that have had a backoff. If it cannot deliver them all, it leaves the wake
// event to the scan, which delivers it after them.

// missingTried describes the tried rows that the urgent sweep cannot deliver together with its wake events.
type missingTried struct {
	// isUnknown is true if the database lacks the index of tried rows, so that any execution may have such rows.
	isUnknown bool
	// yielding holds the sequence numbers of the tried rows that must not overtake their execution's unread rows: see
	// [inboxrow.Row.Yields].
	yielding map[executionKey][]int64
}

// mayEndBackoffs reports whether e is a wake event that can end backoffs. A wake event that only reports removed rows
// cannot.
func mayEndBackoffs(e *store.InboxEntry) bool {
	if record.RowOf(e).Class != inboxrow.Wake {
		return false
	}
	wake := record.WakeIn(e)
	reportsRemovedRows := len(wake.Discarded) > 0 || wake.Deleted
	return !reportsRemovedRows
}

// addTriedRows appends to rows the tried rows of each execution for which rows has a wake event that can end backoffs.
// The wake event affects only the events in the mailbox, so they must be delivered together. It also returns a
// description of the tried rows that it could not append.
func addTriedRows(src Source, rows []store.InboxEntry) ([]store.InboxEntry, missingTried, error) {
	wakes := slices.DeleteFunc(slices.Clone(rows), func(e store.InboxEntry) bool { return !mayEndBackoffs(&e) })
	if len(wakes) == 0 {
		return rows, missingTried{}, nil
	}
	seqs, hasIndex, err := src.Tried(executionsOf(wakes))
	if err != nil || len(seqs) == 0 {
		return rows, missingTried{isUnknown: !hasIndex}, err
	}
	tried, err := src.Inbox(store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	yielding := make(map[executionKey][]int64)
	for _, e := range tried {
		if record.RowOf(&e).Yields {
			// This row must wait for its execution's other rows, which only the scan finds.
			key := executionOf(&e)
			yielding[key] = append(yielding[key], e.Seq)
		} else {
			rows = append(rows, e)
		}
	}
	return rows, missingTried{yielding: yielding}, err
}

// mustAwaitScan reports whether e is a wake event that must be left to the scan, because a tried row of its execution
// may still be missing from the mailbox.
func (f *Feed) mustAwaitScan(e *store.InboxEntry, missing missingTried) bool {
	if !mayEndBackoffs(e) {
		return false
	}
	if missing.isUnknown {
		// An ordinary event is delivered only together with the tried rows of its execution, or after them. If the
		// mailbox has one, no tried row is missing.
		return !f.sink.HasOrdinary(e.DefinitionID, e.ExecutionID)
	}
	for _, seq := range missing.yielding[executionOf(e)] {
		triedRow := Ref{Seq: seq, Definition: e.DefinitionID, Execution: e.ExecutionID}
		if _, isDelivered := f.sink.Has(triedRow); !isDelivered {
			return true
		}
	}
	return false
}
