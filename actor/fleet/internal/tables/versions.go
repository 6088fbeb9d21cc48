package tables

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// RunsOfVersion counts the runs that have one version of their workflow.
type RunsOfVersion struct {
	Version, Runs int
	// Example is the id of one.
	Example string
}

// Versions counts the runs among some executions, of which there is at least one. Version 0 may come twice.
func (t Executions) Versions(ctx context.Context, ids []string) ([]RunsOfVersion, error) {
	d := t.Store.Traits().Dialect
	version := facts.SQLNumber(d, "e.data", "history", string(record.RunVersion))
	sql := `SELECT coalesce(` + version + `,0) AS run_version,count(*) AS n,min(e.id) AS example FROM executions e` +
		` WHERE e.id IN (` + query.Marks(len(ids)) + `) AND ` + facts.SQLIsRun(d, "e") +
		` GROUP BY 1`
	rows, err := query.Rows(ctx, t.Store, "versions of runs", sql, query.Args(engine.Text, ids...)...)
	return each(rows, func(row query.Row) RunsOfVersion {
		return RunsOfVersion{Version: record.VersionOfRun(row.Int(0)), Runs: int(row.Int(1)), Example: row.Text(2)}
	}), err
}

// Delegated is an event that any process may handle.
type Delegated struct {
	Definition, Execution, Error string
	// HasBegun tells that one has taken it.
	HasBegun bool
}

// Delegated returns the first such events.
func (t Inbox) Delegated(ctx context.Context, limit int) ([]Delegated, error) {
	sql := `SELECT definition_id AS definition,execution_id AS id,error AS error,crashes AS crashes` +
		` FROM quorate_inbox` + query.NoSortOn(t.Store.Traits().Dialect) +
		` WHERE due>0 AND parked=0 AND due>1 AND due<3` + // with due=2, a planner may go by seq alone
		` ORDER BY due,seq LIMIT ?`
	rows, err := query.Rows(ctx, t.Store, "delegated events", sql, engine.Int(int64(limit)))
	return each(rows, func(row query.Row) Delegated {
		return Delegated{Definition: row.Text(0), Execution: row.Text(1), Error: row.Text(2), HasBegun: row.Int(3) > 0}
	}), err
}
