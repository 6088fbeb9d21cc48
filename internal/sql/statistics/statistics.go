// Package statistics keeps SQLite's planner from going by statistics of Quorate's tables.
//
// Our statements are written for the plans that SQLite makes without statistics: it then takes each table for large, and
// searches. But anybody may run ANALYZE, and each node of rqlite runs PRAGMA optimize once a day. A queue is often almost
// empty at that moment, and the planner then scans it for every row, however long it has become since.
//
// No way of writing the statements prevents that. INDEXED BY cannot name a row id, by which the inbox is read and deleted
// from, and no hint reaches the statements of a trigger or of an earlier release. So the statistics of our tables are
// removed. Those of the application's tables stay.
//
// PostgreSQL needs none of this: see package tables.
//
// Two gaps remain. Until the next removal, a few commands such as "limits -definition" may read a whole table. And if
// PostgreSQL has analyzed a table just after all its rows were deleted, some lists and looks at the inbox may scan it until
// the next time.
package statistics

import (
	"context"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	name = "statistics"

	// The names without our prefix are ours only beside a store.
	ourTables = `(SELECT name FROM sqlite_master WHERE type='table' AND (name LIKE 'quorate!_%' ESCAPE '!'` +
		` OR lower(name) IN ('executions','outbox','processed_events','timers','spawns','trace')` +
		` AND EXISTS(SELECT 1 FROM sqlite_master WHERE name='quorate_schema')))`

	// Some builds of SQLite keep samples in a second table.
	counts, samples = "sqlite_stat1", "sqlite_stat4"
	findTables      = `SELECT name AS name FROM sqlite_master WHERE name IN ('` + counts + `','` + samples + `')`
	findCounts      = `SELECT 1 AS found FROM ` + counts + ` WHERE tbl IN ` + ourTables + ` LIMIT 1`

	// load creates those tables if they are missing, and has its connection read them.
	load = `ANALYZE sqlite_master`
	// A connection remembers the size of a table whose statistics are gone. So it first gets the size that SQLite assumes.
	assumeLarge = `INSERT INTO ` + counts + `(tbl,stat) SELECT name,'1048576' FROM ` + ourTables
)

// touchSchema makes all other connections read the schema again, and the statistics with it.
var touchSchema = []string{`CREATE VIEW IF NOT EXISTS quorate_statistics AS SELECT 1`, `DROP VIEW IF EXISTS quorate_statistics`}

// Remove removes the statistics of our tables, if the database that answers has any. With everywhere it also reaches the
// other nodes of a cluster, which gather their own and cannot be asked; that always takes a write.
func Remove(ctx context.Context, eng engine.Engine, everywhere bool) error {
	if eng.Traits().Dialect != engine.SQLite {
		return nil
	}
	tables, err := read(ctx, eng, engine.Statement{SQL: findTables}) // without a name, as all reads of the schema
	if err != nil {
		return err
	}
	var found []string
	if slices.Contains(tables, counts) {
		if found, err = read(ctx, eng, engine.Statement{Name: name, SQL: findCounts}); err != nil {
			return err
		}
	}
	if found == nil && !everywhere {
		return nil
	}

	remove := func(table string) string { return `DELETE FROM ` + table + ` WHERE tbl IN ` + ourTables }
	all := []string{load, remove(counts)}
	if slices.Contains(tables, samples) {
		all = append(all, remove(samples))
	}
	all = append(all, assumeLarge, load, remove(counts), load)
	if found != nil {
		all = append(all, touchSchema...)
	}
	results, err := write(ctx, eng, all)
	if cameMeanwhile := err == nil && found == nil && results[1].RowsAffected > 0; cameMeanwhile {
		_, err = write(ctx, eng, touchSchema)
	}
	return err
}

func write(ctx context.Context, eng engine.Engine, texts []string) ([]engine.Result, error) {
	stmts := make([]engine.Statement, len(texts))
	for i, sql := range texts {
		stmts[i] = engine.Statement{Name: name, SQL: sql}
	}
	results, err := eng.Exec(ctx, stmts)
	if err == nil && len(results) != len(stmts) {
		err = engine.ErrProtocol
	}
	if err != nil {
		return nil, fmt.Errorf("remove statistics: %w", err)
	}
	return results, nil
}

// read returns a text for each row of a query.
func read(ctx context.Context, eng engine.Engine, st engine.Statement) (texts []string, _ error) {
	results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{st})
	if err != nil {
		return nil, fmt.Errorf("look for statistics: %w", err)
	}
	for _, row := range query.RowsOf(results...) {
		texts = append(texts, row.Text(0))
	}
	return texts, nil
}
