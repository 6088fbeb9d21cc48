package plan

import (
	"cmp"
	"slices"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// postgresOptimistic is postgresConditional without its conditions. The engine aborts the transaction unless each
// execution is written, each event is removed and each token is new. Every row is then looked up only once, so a busy
// fleet handles about a quarter more events.
//
// An abort does not show which write caused it, so the store resends the batch in the conditional form. Both forms
// take their locks in the same order.
var postgresOptimistic = func() form {
	f := postgresConditional
	for s, t := range f {
		if t != nil && strings.Contains(t.after, isWinner) {
			f[s] = t.replacing(isWinner, "true")
		}
	}
	f[create] = NewText("create", createExecutions)
	f[createTaking] = f[create]
	f[relist] = NewText("relist", relistExecutions).withSingleRow(postgresConditional[relist].singleRow)
	f[relistAhead] = NewText(aheadName, relistAheadPostgres)
	f[take] = NewText("take", `WITH w(seq,id,fingerprint) AS (VALUES {(?,?,?)}) DELETE FROM quorate_inbox i USING w`+
		` WHERE i.seq=ANY(ARRAY[w.seq]) AND i.execution_id=w.id AND strpos(i.event,w.fingerprint)>0`)
	f[sendUnchecked] = NewText("send", `WITH w(definition,target,slot,due,name,event) AS (VALUES {(?,?,?,?,?,?)})`+
		` INSERT INTO quorate_inbox(definition_id,execution_id,slot,due,name,event) SELECT w.definition,w.target,w.slot,w.due,w.name,`+stampedEvent+` FROM w RETURNING seq`)
	return f.withArrays()
}()

// suitsPostgresOptimistic reports whether a batch should try the form postgresOptimistic. The server logs each aborted
// transaction, so the form is used only for batches that send or handle events. Their executions have one owner, and
// rarely conflict.
func suitsPostgresOptimistic(writes []*Write, traits *engine.Traits) bool {
	hasCommits, handlesEvents := false, false
	for _, w := range writes {
		if w.Kind != KindCommit {
			continue
		}
		hasCommits = true
		if w.Joint.IsCompound() {
			return false
		}
		if w.SideEffects != nil {
			if len(w.Fires) > 0 || w.needsNewEvents() {
				return false
			}
			handlesEvents = handlesEvents || len(w.Takes)+len(w.Journal)+len(w.RequiredEvents) > 0
		}
	}
	if traits.Dialect != engine.PostgreSQL || !traits.Counts {
		return false
	}
	return handlesEvents || !hasCommits && sendsAreNew(writes)
}

// sendsAreNew reports whether there are sends, and none is expected to have arrived before.
func sendsAreNew(writes []*Write) (found bool) {
	for _, w := range writes {
		if w.Kind == KindSend {
			if w.HasOwnToken() || w.IsRepeatedSend() {
				return false
			}
			found = true
		}
	}
	return found
}

// IsPostgresOptimistic reports whether the plan has the form postgresOptimistic.
func (p *Plan) IsPostgresOptimistic() bool { return p.form == &postgresOptimistic }

// addTakes adds the events that the commits remove. It sorts them by sequence number, because drops lock them in that
// order too.
func (p *Plan) addTakes() {
	type taken struct {
		*InboxRow
		by *Write
	}
	rows := make([]taken, 0, len(p.commits))
	for _, w := range p.commits {
		if w.SideEffects != nil {
			for i := range w.Takes {
				rows = append(rows, taken{&w.Takes[i], w})
			}
		}
	}
	slices.SortFunc(rows, func(a, b taken) int { return cmp.Compare(a.Seq, b.Seq) })
	for _, row := range rows {
		p.add(take, row.by, engine.Int(row.Seq), engine.Text(row.by.ID), engine.Text(row.Fingerprint))
	}
}

// expectAll makes the engine abort the transaction if a compare-and-swap, the removal of an event or the insertion of
// a send token misses a row.
func (p *Plan) expectAll() {
	expect := func(first, count int) {
		for i := first; i < first+count; i++ {
			p.Statements[i].Expect = p.Statements[i].Rows
		}
	}
	for i := range p.swaps {
		p.swaps[i].checked = true
		expect(p.swaps[i].index, 1)
	}
	expect(p.rowsOf(take).First, p.rowsOf(take).Count)
	if p.rowsOf(sendUnchecked).Count > 0 {
		expect(p.rowsOf(sendToken).First, p.rowsOf(sendToken).Count)
	}
}
