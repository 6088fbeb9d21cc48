package tables

import (
	"context"
	"math"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	// The empty group comes last, so a group's own setting wins. With IN, PostgreSQL may go through all groups.
	settingSQL = `SELECT ledger AS ledger FROM (` + ofGroup + `?3 UNION ALL ` + ofGroup + `'') s ORDER BY group_id DESC LIMIT 1`
	ofGroup    = `SELECT group_id,ledger FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND group_id=`
	usesSQL    = `SELECT ledger AS ledger FROM quorate_permits WHERE definition_id=?1 AND name=?2 AND until>?3 ORDER BY until DESC LIMIT 1`
	usedBySQL  = `SELECT name AS name FROM quorate_permits WHERE definition_id=?1 AND group_id=?2 AND until>?3 ORDER BY name`
	putSQL     = `INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until) VALUES(?1,?2,?3,'',?4,?5)` +
		` ON CONFLICT(definition_id,name,group_id) DO UPDATE SET ledger=excluded.ledger,until=excluded.until`
	resetSQL = `DELETE FROM quorate_permits` + isRow
)

// numbersIn returns the text that each result has, or nil.
func numbersIn(results []engine.Result) []*string {
	texts := make([]*string, len(results))
	for i := range results {
		if row := query.FirstOf(results[i]); row != nil {
			texts[i] = new(row.Text(0))
		}
	}
	return texts
}

func namesUsedBy(definition string, lasting time.Duration) engine.Statement {
	return engine.Statement{Name: "limit uses", SQL: usedBySQL, Args: []engine.Value{engine.Text(record.LimitUses), engine.Text(definition), engine.Now(lasting)}}
}

// NamesUsedBy returns the named limits of a definition whose uses last for some time yet.
func (t Permits) NamesUsedBy(ctx context.Context, definition string, lasting time.Duration) ([]string, error) {
	results, err := query.All(ctx, t.Store, namesUsedBy(definition, lasting))
	return each(query.RowsOf(results...), firstText), err
}

// LimitUse says that a definition uses a named limit, with the numbers of its program.
type LimitUse struct{ Limit, Definition, Numbers string }

// NoteUses stores them for a time, in their order.
func (t Permits) NoteUses(ctx context.Context, uses []LimitUse, life time.Duration) error {
	stmts := make([]engine.Statement, len(uses))
	for i, u := range uses {
		key := PermitKey{record.LimitUses, u.Limit, u.Definition}
		stmts[i] = engine.Statement{Name: "limit use", SQL: putSQL, Args: key.args(engine.Text(u.Numbers), engine.Now(life))}
	}
	_, err := write(ctx, t.Store, stmts)
	return err
}

// Numbers returns those of the latest use of a named limit, and those of some settings. Where there is no row, they are nil.
func (t Permits) Numbers(ctx context.Context, limit string, settings []PermitKey) (ofUse *string, ofSettings []*string, _ error) {
	stmts := []engine.Statement{{Name: "limit uses", SQL: usesSQL, Args: []engine.Value{engine.Text(record.LimitUses), engine.Text(limit), engine.Now(0)}}}
	for _, k := range settings {
		stmts = append(stmts, engine.Statement{Name: "limit setting", SQL: `SELECT ledger AS ledger FROM quorate_permits` + isRow, Args: k.args()})
	}
	results, err := query.All(ctx, t.Store, stmts...)
	if err != nil {
		return nil, nil, err
	}
	numbers := numbersIn(results)
	return numbers[0], numbers[1:], nil
}

// Set stores settings for good, in their order. Their numbers are in Ledger.
func (t Permits) Set(ctx context.Context, settings []PermitRow) error {
	stmts := make([]engine.Statement, len(settings))
	for i, row := range settings {
		never := engine.Int(math.MaxInt64)
		stmts[i] = engine.Statement{Name: "set limit", SQL: putSQL, Args: row.args(engine.Text(row.Ledger), never)}
	}
	_, err := write(ctx, t.Store, stmts)
	return err
}

// Reset removes settings, in their order.
func (t Permits) Reset(ctx context.Context, settings ...PermitKey) error {
	stmts := make([]engine.Statement, len(settings))
	for i, k := range settings {
		stmts[i] = engine.Statement{Name: "set limit", SQL: resetSQL, Args: k.args()}
	}
	_, err := write(ctx, t.Store, stmts)
	return err
}

const namedSQL = `SELECT name,group_id,ledger FROM quorate_permits WHERE definition_id=?1`

// ListUses returns the uses of all named limits: the limit in Name, the definition in Group, and the numbers in Ledger.
func (t Permits) ListUses(ctx context.Context) ([]PermitRow, error) {
	rows, err := rowsIfCreated(ctx, t.Store, "quorate_permits", namedSQL+` AND until>?2 ORDER BY name,group_id`, engine.Text(record.LimitUses), engine.Now(0))
	return each(rows, nameGroupAndLedger), err
}

// ListSettings returns the first settings, with Name, Group and their numbers in Ledger.
func (t Permits) ListSettings(ctx context.Context, limit int) ([]PermitRow, error) {
	rows, err := rowsIfCreated(ctx, t.Store, "quorate_permits", namedSQL+` ORDER BY name,group_id LIMIT ?2`, engine.Text(record.LimitSettings), engine.Int(int64(limit)))
	return each(rows, nameGroupAndLedger), err
}
