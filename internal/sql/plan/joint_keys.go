package plan

import (
	"cmp"
	"errors"
	"slices"
	"strconv"

	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// A key that a joint has read as absent is checked before the swaps. On PostgreSQL it gets a placeholder, for which every
// other taker then waits. It is checked again after the swaps, because another write of the batch may have taken it.
// A failed check aborts the transaction, and the batch is split as after any refusal.
//
// The triggers check each row as it is written, so they may refuse a joint whose records pass a key on among themselves.
// Such a joint is resent with ReleasesKeys. If it then loses, it aborts the transaction: see application.go.

// AbsentKey is a key of a unique field that no record may have.
type AbsentKey struct {
	keys.Key
	// IsTaken tells that the joint itself gives the key to a record. The triggers then make the second check.
	IsTaken bool
}

const absentKeyName = "absent key"

const absentKeyRows = `WITH w(id,definition,field,value) AS (VALUES {(?,?,?,?)})`

var (
	checkAbsentKeys = [...]*Text{
		engine.SQLite: NewText(absentKeyName, absentKeyRows+` INSERT INTO quorate_lost(id) SELECT NULL FROM w`+
			` WHERE `+keyHolder+` IS NOT NULL`),
		// The cast fails on purpose. The unique index would put the key into the server's log.
		engine.PostgreSQL: NewText(absentKeyName, absentKeyRows+`,p AS (INSERT INTO quorate_keys(execution_id,name,value)`+
			` SELECT w.id,`+nameOfKey+`,substr(w.value,2) FROM w ON CONFLICT DO NOTHING RETURNING 1)`+
			` SELECT ('quorate repeats a transaction, because a key has been taken: '||count(*))::int FROM p HAVING count(*)<(SELECT count(*) FROM w)`),
	}
	dropKeys = [...]*Text{
		engine.SQLite:     NewText("release keys", `DELETE FROM quorate_keys WHERE execution_id IN ({?})`),
		engine.PostgreSQL: NewText("release keys", `WITH w(id) AS (VALUES {(?)}) DELETE FROM quorate_keys WHERE execution_id=ANY(ARRAY(SELECT id FROM w))`),
	}
)

// emitAbsentKeys emits the check of the joints' absent keys, in the order in which all batches lock them.
func (p *Plan) emitAbsentKeys(isAfterSwaps bool) {
	var all []keys.Key
	for _, j := range p.joints {
		for _, absent := range j.AbsentKeys {
			if !isAfterSwaps || !absent.IsTaken {
				all = append(all, absent.Key)
			}
		}
	}
	if len(all) == 0 {
		return
	}
	slices.SortFunc(all, func(a, b keys.Key) int {
		return cmp.Or(cmp.Compare(a.Field.String(), b.Field.String()), cmp.Compare(a.Value, b.Value))
	})
	d := p.traits.Dialect
	checks, placeholders := Rows{Text: checkAbsentKeys[d]}, Rows{Text: dropKeys[d]}
	for i, k := range slices.Compact(all) {
		id := engine.Text(p.joints[0].Commits[0].Token + "k" + strconv.Itoa(i))
		checks.addRow(nil, id, engine.Text(k.Field.Definition), engine.Text(k.Field.Name), query.Bound(k.Value))
		placeholders.addRow(nil, id)
	}
	p.Statements = checks.Emit(p.Statements, p.traits)
	if d == engine.PostgreSQL {
		p.Statements = placeholders.Emit(p.Statements, p.traits)
	}
}

// RefusedAtAbsentKey reports whether the plan was refused because a record has a key that a joint has read as absent.
func (p *Plan) RefusedAtAbsentKey(err error) bool {
	refused, ok := errors.AsType[*engine.StatementError](err)
	if !ok || errors.Is(err, engine.ErrUnauthorized) || refused.Index < 0 || refused.Index >= len(p.Statements) {
		return false
	}
	return p.Statements[refused.Index].Name == absentKeyName
}

// emitKeyReleases deletes the keys of the joints that ask for that. The triggers store them again with the swaps.
func (p *Plan) emitKeyReleases() {
	releases := Rows{Text: dropKeys[p.traits.Dialect]}
	for _, j := range p.joints {
		if j.ReleasesKeys {
			for _, w := range j.Commits {
				releases.addRow(nil, engine.Text(w.ID))
			}
		}
	}
	p.Statements = releases.Emit(p.Statements, p.traits)
}

func (c *Commit) releasesKeys() bool { return c.Joint != nil && c.Joint.ReleasesKeys }
