package plan

import "github.com/quorate/quorate/store/engine"

// A process that handles an event of its own has to know whether the execution is stored. On rqlite a load is a round
// of consensus, and one that nobody shares is a tenth of what a job costs the nodes. So an event that travels alone
// finds that out in its own transaction. A write returns no rows there, so the answer is the count of a statement
// that changes nothing.

var unstoredText = NewText("unstored", `UPDATE quorate_sent SET token=token WHERE {token=? AND NOT EXISTS(SELECT 1 FROM executions WHERE id=?)}`)

// addUnstored asks the question, if the batch is one event that is due.
func (p *Plan) addUnstored() {
	if len(p.writes) != 1 || !MayBeRepeated(p.traits) {
		return
	}
	w := p.writes[0]
	isOneEvent := w.Kind == KindSend && len(w.Plain.Sends) == 1 && !w.HasReceipt() && !w.IsClaim()
	if isOneEvent && w.Plain.Sends[0].Due == 0 {
		p.addAs(unstoredText, unstored, nil, engine.Text(w.Token), engine.Text(w.Plain.Sends[0].ID))
	}
}

// FoundUnstored reports whether the batch was one event, whose execution was not stored when the event was.
func (p *Plan) FoundUnstored() bool { return p.foundUnstored }

func (p *Plan) readUnstored(results []engine.Result) {
	r := p.of(unstored)
	p.foundUnstored = r.Count == 1 && results[r.First].RowsAffected == 1
}
