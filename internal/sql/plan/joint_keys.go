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
// Such a joint is resent with ReleasesKeys for the form of the refused key. If it then loses, it aborts the transaction: see application.go.

// AbsentKey is a key of a unique field that no record may have.
type AbsentKey struct {
	keys.Key
	// IsTaken tells that the joint itself gives the key to a record. The triggers then make the second check.
	IsTaken bool
}

const absentKeyName = "absent key"

const absentKeyRows = `WITH w(id,definition,field,value) AS (VALUES {(?,?,?,?)})`

// keyTexts are the texts for the keys of one form, in one dialect.
type keyTexts struct {
	checkAbsent, drop *Text
	// freeOrphans deletes a key whose record was deleted while PostgreSQL's triggers were off. A placeholder could not take it.
	freeOrphans *Text
}

var textsOfKeys = [keys.Forms][2]keyTexts{newKeyTexts(keys.Plain, ""), newKeyTexts(keys.Sorted, ",1")}

// newKeyTexts returns a form's texts for each dialect. PostgreSQL checks that a key is absent by inserting a placeholder for it.
// furtherColumns has the placeholder's values after the key, which for a sorted key is its is_unique.
func newKeyTexts(form keys.Form, furtherColumns string) [2]keyTexts {
	table := form.Table()
	return [...]keyTexts{
		engine.SQLite: {
			// If a key has a holder, inserting the null id fails on purpose, and aborts the transaction.
			checkAbsent: NewText(absentKeyName, absentKeyRows+` INSERT INTO quorate_lost(id) SELECT NULL FROM w`+
				` WHERE `+keyHolder(form)+` IS NOT NULL`),
			drop: NewText("release keys", `DELETE FROM `+table+` WHERE execution_id IN ({?})`),
		},
		engine.PostgreSQL: {
			// If a placeholder cannot be inserted, the cast fails on purpose. Letting the unique index fail instead would put
			// the key into the server's log.
			checkAbsent: NewText(absentKeyName, absentKeyRows+`,p AS (INSERT INTO `+table+
				` SELECT w.id,`+nameOfKey(form)+`,substr(w.value,2)`+furtherColumns+` FROM w ON CONFLICT DO NOTHING RETURNING 1)`+
				` SELECT ('quorate repeats a transaction, because a key has been taken: '||count(*))::int FROM p HAVING count(*)<(SELECT count(*) FROM w)`),
			drop: NewText("release keys", `WITH w(id) AS (VALUES {(?)}) DELETE FROM `+table+` WHERE execution_id=ANY(ARRAY(SELECT id FROM w))`),
			freeOrphans: NewText("free keys", absentKeyRows+` DELETE FROM `+table+` WHERE execution_id=ANY(ARRAY(SELECT h.id FROM (SELECT `+keyHolder(form)+
				` AS id FROM w OFFSET 0) h WHERE (SELECT 1 FROM executions e WHERE e.id COLLATE "C"=h.id) IS NULL))`),
		},
	}
}

// emitAbsentKeys emits the check of the joints' absent keys, in the order in which all batches lock them.
func (p *Plan) emitAbsentKeys(isAfterSwaps bool) {
	var byForm [keys.Forms][]keys.Key
	for _, j := range p.joints {
		for _, absent := range j.AbsentKeys {
			if !isAfterSwaps || !absent.IsTaken {
				form := absent.Field.Form()
				byForm[form] = append(byForm[form], absent.Key)
			}
		}
	}
	for form, all := range byForm {
		if len(all) > 0 {
			p.emitAbsentKeysOf(textsOfKeys[form][p.traits.Dialect], all, isAfterSwaps)
		}
	}
}

// emitAbsentKeysOf emits the check that some keys of one form are absent. On PostgreSQL the check inserts a placeholder for each
// key, under an invented record id. The next statement deletes the placeholders, but other takers still wait for the commit.
func (p *Plan) emitAbsentKeysOf(texts keyTexts, all []keys.Key, isAfterSwaps bool) {
	slices.SortFunc(all, func(a, b keys.Key) int {
		return cmp.Or(cmp.Compare(a.Field.String(), b.Field.String()), cmp.Compare(a.Value, b.Value))
	})
	checks, placeholderDrops := Rows{Text: texts.checkAbsent}, Rows{Text: texts.drop}
	for i, k := range slices.Compact(all) {
		placeholderID := engine.Text(p.joints[0].Commits[0].Token + "k" + strconv.Itoa(i))
		checks.addRow(nil, placeholderID, engine.Text(k.Field.Definition), engine.Text(k.Field.Name), query.Bound(k.Value))
		placeholderDrops.addRow(nil, placeholderID)
	}
	if texts.freeOrphans != nil && !isAfterSwaps {
		orphans := Rows{Text: texts.freeOrphans, Args: checks.Args}
		p.Statements = orphans.Emit(p.Statements, p.traits)
	}
	p.Statements = checks.Emit(p.Statements, p.traits)
	if p.traits.Dialect == engine.PostgreSQL {
		p.Statements = placeholderDrops.Emit(p.Statements, p.traits)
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
	for form := range keys.Forms {
		releases := Rows{Text: textsOfKeys[form][p.traits.Dialect].drop}
		for _, j := range p.joints {
			if j.ReleasesKeys[form] {
				for _, w := range j.Commits {
					releases.addRow(nil, engine.Text(w.ID))
				}
			}
		}
		p.Statements = releases.Emit(p.Statements, p.traits)
	}
}

func (c *Commit) releasesKeys() bool {
	return c.Joint != nil && slices.Contains(c.Joint.ReleasesKeys[:], true)
}
