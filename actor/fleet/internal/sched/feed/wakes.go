package feed

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// A wake event ends only the backoffs of the rows in its mailbox. If it passed a backlog alone, it would be consumed
// before the scan has found those rows, and an operator's retry would be lost. So the sweep brings the tried rows along.
// If it cannot, it leaves the wake event to the scan, which delivers it after them.

// missingTried describes the tried rows that a sweep could not bring along with its wake events.
type missingTried struct {
	// isUnknown is set if the index of tried rows is missing, so that any execution may have some.
	isUnknown bool
	// yielding has the numbers of the rows that must not pass the unread rows of their executions: see [inboxrow.Row.Yields].
	yielding map[executionKey][]int64
}

// mayEndBackoffs reports whether an event is a wake event that does more than report removed rows.
func mayEndBackoffs(e *store.InboxEntry) bool {
	if RowOf(e).Class != inboxrow.Wake {
		return false
	}
	wake := record.WakeIn(e)
	return len(wake.Discarded) == 0 && !wake.Deleted
}

// withTried adds the rows whose backoff the wake events among some rows may end.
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
		if RowOf(&e).Yields {
			x := executionKey{e.DefinitionID, e.ExecutionID}
			yielding[x] = append(yielding[x], e.Seq)
		} else {
			rows = append(rows, e)
		}
	}
	return rows, missingTried{yielding: yielding}, err
}

// mustAwaitScan reports whether an event is a wake event whose mailbox may lack a row in backoff.
func (f *Feed) mustAwaitScan(e *store.InboxEntry, missing missingTried) bool {
	if !mayEndBackoffs(e) {
		return false
	}
	if missing.isUnknown {
		// An ordinary event is delivered only together with the tried rows of its execution, or after them.
		return !f.sink.HasOrdinary(e.DefinitionID, e.ExecutionID)
	}
	return slices.ContainsFunc(missing.yielding[executionKey{e.DefinitionID, e.ExecutionID}], func(seq int64) bool {
		_, isDelivered := f.sink.Has(Ref{seq, e.DefinitionID, e.ExecutionID})
		return !isDelivered
	})
}
