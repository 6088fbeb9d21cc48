package record

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// RowOf returns the class and times that determine an entry's place among the events of its execution.
func RowOf(e *store.InboxEntry) inboxrow.Row {
	return inboxrow.Columns{
		Seq: e.Seq, Kind: e.Event.Kind, Created: e.Event.CreatedTime, At: e.At, RetryAt: e.RetryAt,
		Attempts: e.Attempts, Crashes: e.Crashes, Delegated: e.Passed, Replayed: e.Replayed,
		Replaceable: e.Attempts > 0 && IsReplaceable(&e.Event),
	}.Row()
}
