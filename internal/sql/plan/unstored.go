package plan

import "github.com/quorate/quorate/store/engine"

// A process that handles an event that it has just sent must know whether the execution exists. Under light load,
// that read would be a request of its own. A single event therefore checks this in the transaction that stores it.

var (
	// A write returns no rows on rqlite, so the answer is the count of a statement that changes nothing.
	unstoredByCount = NewText("unstored", `UPDATE quorate_sent SET token=token WHERE {token=? AND NOT EXISTS(SELECT 1 FROM executions WHERE id=?)}`)
	unstoredByRows  = NewText("unstored", `SELECT 1 AS found FROM executions WHERE {id=?}`)
)

// SingleEvent returns the event of a batch that consists of one due event without a receipt or a claim.
// For any other batch it returns nil.
func SingleEvent(batch []*Write) *Send {
	if len(batch) != 1 {
		return nil
	}
	w := batch[0]
	isOneEvent := w.Kind == KindSend && len(w.Plain.Sends) == 1 && !w.HasReceipt() && !w.IsClaim()
	if !isOneEvent || w.Plain.Sends[0].Due != 0 {
		return nil
	}
	return &w.Plain.Sends[0]
}

// addUnstored asks whether the execution of a single event is stored.
func (p *Plan) addUnstored() {
	event := SingleEvent(p.writes)
	switch {
	case event == nil || !p.writes[0].IsLocal: // Only a process that handles the event itself needs the answer.
	case p.traits.Dialect == engine.SQLite && NeedsSendTokens(p.traits): // The count needs the request's token.
		p.addAs(unstoredByCount, unstored, nil, engine.Text(p.writes[0].Token), engine.Text(event.ID))
	default:
		p.addAs(unstoredByRows, unstored, nil, engine.Text(event.ID))
	}
}

// FoundUnstored reports whether the batch was one event, whose execution was not stored when the event was inserted.
func (p *Plan) FoundUnstored() bool { return p.foundUnstored }

// readUnstored reads the result of the statement that addUnstored has added, if any.
func (p *Plan) readUnstored(results []engine.Result) {
	switch r := p.rowsOf(unstored); r.Text {
	case unstoredByCount:
		p.foundUnstored = results[r.First].RowsAffected == 1
	case unstoredByRows:
		// An engine need not return the rows of a SELECT in a write. Its result then has no columns, and proves nothing.
		result := &results[r.First]
		p.foundUnstored = len(result.Columns) > 0 && result.Len() == 0
	}
}
