package keys

import (
	"context"
	"errors"
	"fmt"
	"strconv"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// pageSize is how many records or keys one request takes on. Other writers may have to wait for that request.
const pageSize = 250

// DuplicateError names two records that keep a field from becoming unique.
type DuplicateError struct{ IDs [2]string }

func (e *DuplicateError) Error() string {
	return fmt.Sprintf("the records %q and %q have the same key", e.IDs[0], e.IDs[1])
}

// GapError names a record that violates [Request.RefusesGaps]. It matches [engine.ErrInvalid].
type GapError struct{ ID string }

func (e *GapError) Error() string {
	return fmt.Sprintf("%v: the record %q lacks the key's last field, so its next update would take the key of the zero value, which only one record can have; "+
		"tag the field with omitzero, or give it a value in all records", engine.ErrInvalid, e.ID)
}

func (e *GapError) Unwrap() error { return engine.ErrInvalid }

// Violators returns the records that a duplicate or a gap is about, or nil for another error.
func Violators(err error) []string {
	if duplicate, ok := errors.AsType[*DuplicateError](err); ok {
		return duplicate.IDs[:]
	}
	if gap, ok := errors.AsType[*GapError](err); ok {
		return []string{gap.ID}
	}
	return nil
}

// filling gives a definition's records their keys, a page at a time. A write can move a record behind the cursor, but then
// the triggers give it its keys.
type filling struct {
	Request
	eng  engine.Engine
	name string // of the declaration

	list, id string // the last record that has its keys
	records  int
	hasGaps  bool
}

// run gives all records their keys, or returns the violation by the first record that cannot have them. It ends early if the
// declaration is gone, or another process has checked it.
//
// It verifies a page, repairs it if necessary, and verifies it again. So the pages that an interrupted run has finished are
// read, but not written again.
func (f *filling) run(ctx context.Context) (violation, err error) {
	sql := fillSQL{f.Field.Form(), f.eng.Traits().Dialect}
	var pages pace
	for {
		rows, err := read(ctx, f.eng, engine.Statement{Name: "verify keys", SQL: sql.verify(), Args: f.args()})
		if err != nil {
			return nil, err
		}
		found, violation := f.advance(rows)
		if violation != nil {
			wasOrphan, err := f.freeOrphan(ctx, violation)
			if !wasOrphan {
				return violation, err
			}
			found.lacksKeys = true // The record can now get the key.
		}
		if f.Progress != nil {
			f.Progress(f.records)
		}
		if isLastPage := len(rows) < pageSize; isLastPage && !found.needsRepair() {
			return nil, nil
		}
		// After a page that needed its keys, the next one probably does too. It gets them without being verified first.
		if found.needsRepair() || pages.isProductive {
			if err := pages.writePage(ctx, f.eng, f.repairs(sql, found)...); err != nil {
				return nil, err
			}
		}
	}
}

// finding is what is wrong with the stored keys of a page.
type finding struct{ lacksKeys, hasStaleKeys bool }

func (f finding) needsRepair() bool { return f.lacksKeys || f.hasStaleKeys }

func (f *filling) repairs(sql fillSQL, found finding) (stmts []engine.Statement) {
	if found.hasStaleKeys {
		stmts = append(stmts, engine.Statement{Name: "fill keys", SQL: sql.deleteStale(), Args: f.args()})
	}
	return append(stmts, engine.Statement{Name: "fill keys", SQL: sql.insert(), Args: f.args()}, noteChange)
}

// advance takes the rows of [fillSQL.verify], and moves the cursor to just before the first record whose keys are wrong. It
// returns what is wrong with the page, and stops at a record that violates the declaration.
//
// A record may lack a key even after its page was repaired, because the page has shifted, or the key's holder has gone.
func (f *filling) advance(rows []query.Row) (found finding, violation error) {
	for _, row := range rows {
		list, id, verdict, holder := row.Text(0), row.Text(1), declared.Verdict(row.Int(2)), row.Text(3)
		wanted, matching, stored, isGap := row.Int(4), row.Int(5), row.Int(6), row.Int(7) == 1
		if violation := f.violationBy(id, verdict, holder, isGap); violation != nil {
			return found, violation
		}
		f.hasGaps = f.hasGaps || isGap
		found.lacksKeys = found.lacksKeys || matching < wanted
		found.hasStaleKeys = found.hasStaleKeys || matching < stored
		if !found.needsRepair() {
			f.list, f.id = list, id
			f.records++
		}
	}
	return found, nil
}

// violationBy returns why a record cannot get its keys, or nil. holder is another record that has one of them.
func (f *filling) violationBy(id string, verdict declared.Verdict, holder string, isGap bool) error {
	switch {
	case verdict > declared.Exclusive:
		return invalidKey(fmt.Sprintf("the key of the record %q", id), verdict)
	case holder != "":
		return &DuplicateError{[2]string{holder, id}}
	case isGap && f.RefusesGaps:
		return &GapError{id}
	}
	return nil
}

// freeOrphan deletes the keys of a duplicate's holder if that record is gone, as after a deletion without triggers.
func (f *filling) freeOrphan(ctx context.Context, violation error) (wasOrphan bool, _ error) {
	duplicate, ok := errors.AsType[*DuplicateError](violation)
	if !ok {
		return false, nil
	}
	sql := `DELETE FROM ` + f.Field.Form().Table() + ` WHERE execution_id=substr(?1,2) AND (SELECT 1 FROM executions e WHERE e.id=substr(?1,2)) IS NULL`
	results, err := write(ctx, f.eng, engine.Statement{Name: "free keys", SQL: sql, Args: []engine.Value{query.Bound(duplicate.IDs[0])}})
	return err == nil && results[0].RowsAffected > 0, err
}

// conclusion returns the statements that put the declaration in force. They mark it ready, and note in quorate_keys_checked
// that all records have their keys, and whether any has a gap: no value in the key's last field.
func (f *filling) conclusion() []engine.Statement {
	list, name := f.Field.Form().Set().List, engine.Text(f.name)
	// If another process has noted its check first, this run may have stopped early and missed a gap.
	onConflict := `DO NOTHING`
	if f.RefusesGaps { // This run would have failed at a gap, so there is none.
		onConflict = `DO UPDATE SET has_gaps=0`
	}
	return []engine.Statement{
		declaring(`UPDATE `+list+` SET ready=1 WHERE name=?`, name),
		declaring(`INSERT INTO quorate_keys_checked VALUES(?,?) ON CONFLICT(name) `+onConflict, name, asInt(f.hasGaps)),
		// The field's non-unique declaration is dropped, since a unique key also serves as its index.
		declaring(`DELETE FROM `+list+` WHERE is_unique=0 AND (definition_id,field) IN (SELECT definition_id,field FROM `+list+` WHERE name=? AND is_unique=1)`, name),
		deleteOrphanedChecks,
	}
}

// args returns the parameters of [fillSQL].
func (f *filling) args() []engine.Value {
	return []engine.Value{engine.Text(f.name), engine.Text(f.Field.instructions()), engine.Text(f.list), query.Bound(f.id), asInt(f.RefusesGaps)}
}

// purge deletes the keys that belong to no declaration, a page at a time.
func (f Form) purge(ctx context.Context, eng engine.Engine) error {
	d := eng.Traits().Dialect
	table := f.Table() + ` k` + query.NoSortOn(d)
	// next finds the next name among the stored keys, and whether a declaration has that name.
	next := `SELECT k.name AS name,(SELECT 1 FROM ` + f.Set().List + ` f WHERE f.name=k.name) AS declared FROM ` + table + ` WHERE k.name>? ORDER BY k.name LIMIT 1`
	page := `SELECT k.execution_id FROM ` + table + ` WHERE k.name=?1 ORDER BY k.value,k.execution_id LIMIT ` + strconv.Itoa(pageSize)
	// The ||'' makes the planner find the rows by execution_id, and not scan all keys of the name.
	deletion := `DELETE FROM ` + f.Table() + ` WHERE name||''=?1 AND execution_id` + query.In(d, page)
	var pages pace
	for after := ""; ; {
		rows, err := read(ctx, eng, engine.Statement{Name: "next keys", SQL: next, Args: query.Args(engine.Text, after)})
		if err != nil || len(rows) == 0 {
			return err
		}
		name, isDeclared := rows[0].Text(0), rows[0].Int(1) == 1
		if isDeclared {
			after = name
		} else if err := pages.writePage(ctx, eng, engine.Statement{Name: "purge keys", SQL: deletion, Args: query.Args(engine.Text, name)}); err != nil {
			return err
		}
	}
}
