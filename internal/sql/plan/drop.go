package plan

import (
	"slices"

	"github.com/quorate/quorate/store/engine"
)

// Drop is an event that is removed without a commit.
type Drop struct {
	InboxRow
	// Basis, if set, makes the drop conditional: the event stays if its execution has changed since it was read.
	Basis *Basis
}

// Basis is an execution as it was read. Version is 0 if there was none, and an empty Token matches any.
type Basis struct {
	Version int64
	Token   string
}

// anyVersion stands for a drop without a basis.
const anyVersion = -1

const (
	dropFrom = `WITH w(seq,id,fingerprint,version,token,call_id,expires) AS (VALUES {(?,?,?,?,?,?,?)}) DELETE FROM quorate_inbox WHERE `
	isAsRead = `(w.version<0 OR w.version=coalesce((SELECT CASE WHEN w.token IN ('',CAST(e.commit_token AS TEXT)) THEN e.version ELSE -1 END` +
		` FROM executions e WHERE e.id=w.id),0))`
	// A call is dropped if its reply was stored. On PostgreSQL, checking the execution again could find a newer
	// version than the reply's statement did. A call that was already rejected would then stay in the inbox and be
	// handled.
	isAnswered = `(SELECT 1 FROM quorate_replies r WHERE r.execution_id=w.id AND r.call_id=w.call_id AND r.expires+0=w.expires) IS NOT NULL`
	mayDrop    = `CASE WHEN w.call_id='' THEN ` + isAsRead + ` ELSE ` + isAnswered + ` END`
)

var (
	dropSQLite   = NewText("drop", dropFrom+`seq IN (SELECT i.seq FROM w CROSS JOIN quorate_inbox i ON i.seq=w.seq AND `+isSameEvent+` WHERE `+mayDrop+`)`)
	dropPostgres = NewText("drop", dropFrom+`seq=ANY(ARRAY(SELECT w.seq FROM w WHERE (SELECT `+isSameEventPostgres+` FROM quorate_inbox i WHERE i.seq=w.seq) AND `+mayDrop+`))`)
)

// addDrops adds the rows that remove w's events and store its reply, if it has one. A drop with both a basis and a
// reply depends on that reply having been stored: see isAnswered.
func (p *Plan) addDrops(w *Write) {
	p.addSendsOfDrop(w)
	for _, row := range w.Drops {
		seq, id, fingerprint := engine.Int(row.Seq), engine.Text(row.Execution), engine.Text(row.Fingerprint)
		basis := Basis{Version: anyVersion}
		if row.Basis != nil {
			basis = *row.Basis
		}
		version, token := engine.Int(basis.Version), engine.Text(basis.Token)
		var requiredReply Reply
		if r := w.Reply; r != nil {
			p.add(replyDropped, w, seq, id, fingerprint, version, token, engine.Text(r.Call), engine.Int(r.Expires), engine.Text(r.Data))
			if row.Basis != nil {
				requiredReply = *r
			}
		}
		p.add(dropEvents, w, seq, id, fingerprint, version, token, engine.Text(requiredReply.Call), engine.Int(requiredReply.Expires))
	}
}

// addSendsOfDrop adds the events that announce a drop. They have no token, so a repeated request stores them again.
func (p *Plan) addSendsOfDrop(w *Write) {
	text := sqliteOptimistic[sendUnchecked]
	if p.traits.Dialect == engine.PostgreSQL {
		text = postgresOptimistic[sendUnchecked]
	}
	for i := range w.Plain.Sends {
		p.hasSends = true
		row := w.Plain.Sends[i].row()
		p.addAs(text, sendUnchecked, w, row[:]...)
	}
}

// readDrops sets Won in the drops only if this request removed all of their events. A lower row count does not show
// which events stayed.
func (p *Plan) readDrops(results []engine.Result) {
	r := p.rowsOf(dropEvents)
	if r.Count == 0 {
		return
	}
	removed := 0
	for i := range r.Count {
		removed += int(results[r.First+i].RowsAffected)
	}
	for _, w := range p.writes {
		if w.Kind == KindDrop {
			w.Won = removed == r.Len()
		}
	}
}

// MayHaveSkippedDrop reports whether an applied write may have left an event in the inbox because its [Basis] no
// longer matched.
func (w *Write) MayHaveSkippedDrop() bool {
	return w.Kind == KindDrop && !w.Won && slices.ContainsFunc(w.Drops, func(d Drop) bool { return d.Basis != nil })
}
