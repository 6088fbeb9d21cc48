package tables

import (
	"cmp"
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Permits is quorate_permits: the ledgers of limits. Some rows have the settings and uses of named limits instead, as
// package record describes.
type Permits struct{ Store *store.Store }

// PermitKey names a row, with its texts as they are stored.
type PermitKey struct{ Definition, Name, Group string }

func (k PermitKey) args(more ...engine.Value) []engine.Value {
	return append(query.Args(engine.Text, k.Definition, k.Name, k.Group), more...)
}

// PermitRow is a row. A read says which fields it fills.
type PermitRow struct {
	PermitKey
	Version, Ledger string
	// Until is when it says no more than its absence.
	Until time.Time
}

const (
	isRow     = ` WHERE definition_id=?1 AND name=?2 AND group_id=?3`
	readSQL   = `SELECT version AS version,ledger AS ledger,until AS until FROM quorate_permits` + isRow
	insertSQL = `INSERT INTO quorate_permits(definition_id,name,group_id,version,ledger,until) VALUES(?1,?2,?3,?4,?5,?6) ON CONFLICT(definition_id,name,group_id) DO NOTHING`
	updateSQL = `UPDATE quorate_permits SET version=?4,ledger=?5,until=?6` + isRow + ` AND version=?7`
	// inUseSQL leaves out the ledgers whose last accounts were closed, and those of rates at rest.
	inUseSQL = `SELECT name AS name,group_id AS group_id,ledger AS ledger FROM quorate_permits WHERE definition_id=?1 AND until>?2 ORDER BY name,group_id LIMIT 1000`
)

var nowStatement = engine.Statement{Name: "permits", SQL: `SELECT CAST(?1 AS BIGINT) AS now`, Args: []engine.Value{engine.Now(0)}}

// read runs statements, and returns their results and the database's time.
func (t Permits) read(ctx context.Context, stmts ...engine.Statement) ([]engine.Result, time.Time, error) {
	results, err := query.All(ctx, t.Store, append(stmts, nowStatement)...)
	if err != nil || results[len(stmts)].Len() != 1 {
		return nil, time.Time{}, cmp.Or(err, engine.ErrProtocol)
	}
	return results, time.UnixMicro(query.FirstOf(results[len(stmts)]).Int(0)), nil
}

// Ledgers is the answer of [Permits.Read]. Where there is no row, it has nil.
type Ledgers struct {
	Rows     []*PermitRow
	Settings []*string
	Now      time.Time // on the database's clock
}

// Read returns ledgers, and the settings for some groups: a group's own, or else that for all.
func (t Permits) Read(ctx context.Context, ledgers, settings []PermitKey) (Ledgers, error) {
	var stmts []engine.Statement
	for _, k := range ledgers {
		stmts = append(stmts, engine.Statement{Name: "permits", SQL: readSQL, Args: k.args()})
	}
	for _, k := range settings {
		stmts = append(stmts, engine.Statement{Name: "limit setting", SQL: settingSQL, Args: k.args()})
	}
	results, now, err := t.read(ctx, stmts...)
	if err != nil {
		return Ledgers{}, err
	}
	found := Ledgers{Rows: make([]*PermitRow, len(ledgers)), Settings: numbersIn(results[len(ledgers):len(stmts)]), Now: now}
	for i, k := range ledgers {
		if row := query.FirstOf(results[i]); row != nil {
			found.Rows[i] = &PermitRow{PermitKey: k, Version: row.Text(0), Ledger: row.Text(1), Until: time.UnixMicro(row.Int(2))}
		}
	}
	return found, nil
}

// Swap gives rows a new version, in their order. It reports for each whether it still had its Version, or for "" was missing.
func (t Permits) Swap(ctx context.Context, rows []PermitRow) ([]bool, error) {
	stmts := make([]engine.Statement, len(rows))
	version := engine.Text(store.NewID())
	for i, row := range rows {
		args := row.args(version, engine.Text(row.Ledger), engine.Int(row.Until.UnixMicro()))
		stmts[i] = engine.Statement{Name: "permits", SQL: insertSQL, Args: args}
		if row.Version != "" {
			stmts[i].SQL, stmts[i].Args = updateSQL, append(args, engine.Text(row.Version))
		}
	}
	results, err := t.Store.Engine().Exec(enginectx.ByIndex.Mark(ctx), stmts)
	won := make([]bool, len(results))
	for i := range results {
		won[i] = results[i].RowsAffected == 1
	}
	return won, err
}

// LedgersInUse is the first thousand of a definition that are in use, with Name, Group and Ledger.
type LedgersInUse struct {
	Rows []PermitRow
	Now  time.Time // on the database's clock
	// Named are the named limits that the definition uses, if they were asked for.
	Named []string
}

// InUse reads those.
func (t Permits) InUse(ctx context.Context, definition string, withNamed bool) (LedgersInUse, error) {
	stmts := []engine.Statement{{Name: "reached limits", SQL: inUseSQL, Args: []engine.Value{engine.Text(definition), engine.Now(0)}}}
	if withNamed {
		stmts = append(stmts, namesUsedBy(definition, 0))
	}
	results, now, err := t.read(ctx, stmts...)
	if err != nil {
		return LedgersInUse{}, err
	}
	return LedgersInUse{Rows: each(query.RowsOf(results[0]), nameGroupAndLedger), Now: now, Named: each(query.RowsOf(results[1:len(stmts)]...), firstText)}, nil
}

func nameGroupAndLedger(row query.Row) PermitRow {
	return PermitRow{PermitKey: PermitKey{Name: row.Text(0), Group: row.Text(1)}, Ledger: row.Text(2)}
}

const (
	// nextBoundSQL jumps over all groups of a bound.
	nextBoundSQL = `SELECT name AS name FROM quorate_permits WHERE definition_id=?1 AND name>?2 ORDER BY name LIMIT 1`
	groupsSQL    = `SELECT group_id AS group_id,ledger AS ledger,CASE WHEN until>?4 THEN 1 ELSE 0 END AS used FROM quorate_permits` +
		` WHERE definition_id=?1 AND name=?2 AND group_id>=?3 ORDER BY group_id LIMIT ?5`
)

// NextBound returns the name that follows another among the ledgers of a definition, if there is one.
func (t Permits) NextBound(ctx context.Context, definition, after string) (name string, found bool, _ error) {
	row, err := query.First(ctx, t.Store, "next bound", nextBoundSQL, engine.Text(definition), engine.Text(after))
	return row.Text(0), row != nil, err
}

// GroupLedger is the ledger of one group of a bound.
type GroupLedger struct {
	Group, Ledger string
	InUse         bool
}

// Groups returns the ledgers of a bound from that of one group on.
func (t Permits) Groups(ctx context.Context, from PermitKey, limit int) ([]GroupLedger, error) {
	rows, err := query.Rows(ctx, t.Store, "ledgers of a bound", groupsSQL, from.args(engine.Now(0), engine.Int(int64(limit)))...)
	return each(rows, func(row query.Row) GroupLedger {
		return GroupLedger{Group: row.Text(0), Ledger: row.Text(1), InUse: row.Int(2) != 0}
	}), err
}

const (
	// An index by time would cost each exchange, so a sweep goes through all ledgers, page by page.
	pageSQL = `SELECT definition_id,name,group_id,CASE WHEN until<?4 THEN 1 ELSE 0 END AS unused FROM quorate_permits` +
		` WHERE (definition_id,name,group_id)>(?1,?2,?3) ORDER BY definition_id,name,group_id LIMIT ?5`
	removeSQL = `DELETE FROM quorate_permits` + isRow + ` AND until<?4`
)

// Sweep goes through a page of the rows behind a key, and removes those that have been unused for a time. It returns the
// last key, and whether there may be more.
func (t Permits) Sweep(ctx context.Context, after PermitKey, unusedFor time.Duration, limit int) (last PermitKey, more bool, err error) {
	ctx, cancel := context.WithTimeout(ctx, t.Store.TimeLimit())
	defer cancel()
	unused := engine.Now(-unusedFor)
	rows, err := query.Rows(ctx, t.Store, "sweep permits", pageSQL, after.args(unused, engine.Int(int64(limit)))...)
	var removals []engine.Statement
	for _, row := range rows {
		last = PermitKey{row.Text(0), row.Text(1), row.Text(2)}
		if row.Int(3) == 1 {
			removals = append(removals, engine.Statement{Name: "sweep permits", SQL: removeSQL, Args: last.args(unused)})
		}
	}
	if len(removals) > 0 {
		_, err = t.Store.Engine().Exec(enginectx.ByIndex.Mark(ctx), removals)
	}
	return last, err == nil && len(rows) == limit, err
}

const (
	limitsSQL   = `SELECT definition_id,name,group_id,ledger,CAST(?1 AS BIGINT) AS now FROM quorate_permits`
	onlyLedgers = ` WHERE definition_id<>'` + record.LimitUses + `' AND definition_id<>'` + record.LimitSettings + `'`
)

// isOfDefinition selects the ledgers of the definition ?3, and those of the named limits that it uses.
func isOfDefinition(d engine.Dialect) string {
	owners := `SELECT CAST(?3 AS TEXT) UNION ALL SELECT '` + record.NamedLimitPrefix + `'||name FROM quorate_permits` +
		` WHERE ` + query.Rare(d, `definition_id='`+record.LimitUses+`'`) + ` AND group_id=?3`
	return query.Rare(d, `definition_id`+query.In(d, owners))
}

// List returns the ledgers that limit a definition, or for "" all, with those in use first. They have their keys and Ledger.
func (t Permits) List(ctx context.Context, definition string, limit int) (_ []PermitRow, now time.Time, _ error) {
	sql, args := limitsSQL+onlyLedgers, []engine.Value{engine.Now(0), engine.Int(int64(limit))}
	if definition != "" {
		sql = limitsSQL + ` WHERE ` + isOfDefinition(t.Store.Traits().Dialect)
		args = append(args, engine.Text(definition))
	}
	rows, err := rowsIfCreated(ctx, t.Store, "quorate_permits", sql+` ORDER BY until<=?1,definition_id,name,group_id LIMIT ?2`, args...)
	if len(rows) == 0 {
		return nil, time.Time{}, err
	}
	return each(rows, func(row query.Row) PermitRow {
		return PermitRow{PermitKey: PermitKey{row.Text(0), row.Text(1), row.Text(2)}, Ledger: row.Text(3)}
	}), time.UnixMicro(rows[0].Int(4)), nil
}
