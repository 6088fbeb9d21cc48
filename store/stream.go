package store

import "github.com/quorate/quorate/internal/sql/plan"

// PrepareAppend prepares to write a row to the stream of an event's execution. marked tells that an earlier append has
// marked the event's row in the inbox, which saves a statement: see [plan.Append.Marked].
//
// After the write is reported as applied, written returns whether this request stored the row. If not, the event is
// gone or the stream has grown, perhaps through an earlier copy of the same request.
func (b bridge) PrepareAppend(e *InboxEntry, row plan.StreamRow, marked bool) (w *Write, written func() bool, err error) {
	if err := b.s.limits.name("ExecutionID", e.ExecutionID); err != nil {
		return nil, nil, err
	}
	a := &plan.Append{StreamRow: row, Event: plan.InboxRow{Seq: e.Seq, Execution: e.ExecutionID, Fingerprint: e.fingerprint}, Marked: marked}
	size := 192 + 2*(len(e.ExecutionID)+len(e.fingerprint)) + len(row.Entry) + len(row.Parent)
	w = &Write{encoded: plan.Write{Kind: plan.KindAppend, ID: "~stream/" + e.ExecutionID, Plain: &plan.Plain{Append: a}}, size: int32(size)}
	return w, func() bool { return w.encoded.Won }, nil
}

// Fingerprint returns the piece of an event's stored text that identifies the event. SQL compares it beside the
// sequence number, since a failover may have given that number to another event.
func (bridge) Fingerprint(e *InboxEntry) string { return e.fingerprint }
