package tables

import (
	"cmp"
	"context"
	"encoding/json"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Failure is a job or a run that has ended as failed, without its input.
type Failure struct {
	Definition string
	// Group is what the index of errors has of its Error, or "" for an earlier job.
	Error, Group string
	IsRun        bool
}

// Failures returns the latest n of each shelf and of each part of the history that has any, in one request.
func (t Jobs) Failures(ctx context.Context, shelves []Shelf, ended []Ended, n int) (failures []Failure, _ error) {
	var stmts []engine.Statement
	var definitions []string
	for _, s := range shelves {
		if s.Status == store.StatusFailed {
			stmts = append(stmts, s.errors(t.dialect(), n))
			definitions = append(definitions, s.Definition)
		}
	}
	onShelves := len(stmts)
	for _, e := range ended {
		if e.ending == plan.EndedFailed {
			stmts = append(stmts, e.errors(t.dialect(), n))
			definitions = append(definitions, e.Definition)
		}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	for i := range results {
		errorIn := errorInSummary
		if i >= onShelves {
			errorIn = record.ErrorOfEarlierJob
		}
		for _, row := range query.RowsOf(results[i]) {
			failures = append(failures, Failure{Definition: definitions[i], Error: cmp.Or(row.Text(3), errorIn(row.Text(0))), Group: row.Text(1), IsRun: row.Int(2) == 1})
		}
	}
	return failures, err
}

// errors looks into the state of only the latest execution, which tells whether they are runs.
func (s Shelf) errors(d engine.Dialect, n int) engine.Statement {
	latest := ` FROM executions e` + query.NoSortOn(d) + ` WHERE e.definition_id=substr(?1,2) AND e.quorate_list=?2 ORDER BY e.quorate_moved DESC LIMIT `
	return engine.Statement{
		Name: "errors of jobs",
		SQL: `SELECT e.quorate_summary AS summary,` +
			`(SELECT l.value FROM quorate_labels l WHERE l.execution_id=` + query.InByteOrder(d, "e.id") + ` AND l.name||''='.error') AS error,` +
			`(SELECT CASE WHEN ` + facts.SQLIsRun(d, "e") + ` THEN 1 ELSE 0 END` + latest + `1) AS is_run,` +
			longError(d) + ` AS long_error` + latest + `?3`,
		Args: []engine.Value{query.Bound(s.Definition), engine.Text(s.list), engine.Int(int64(n))},
	}
}

// longError is the error of an execution e whose summary may have cut it, and otherwise null. Errors that begin alike
// may have different causes, but most are short, and spare the database a look into the state.
func longError(d engine.Dialect) string {
	return `CASE WHEN ` + sizeOf(d, "e.quorate_summary") + `>200 THEN ` + facts.SQLText(d, "e.data", "error") + ` END`
}

// errorInSummary reads the column quorate_summary, which has the error last: see store/summary.go.
func errorInSummary(summary string) string {
	var fields [4]string
	_ = json.Unmarshal([]byte(summary), &fields) // what is no text stays empty
	return fields[3]
}

func (e Ended) errors(d engine.Dialect, n int) engine.Statement {
	return engine.Statement{
		Name: "errors of jobs",
		SQL:  `SELECT substr(h.data,1,` + query.Instr(d) + `(h.data,',"context":')) AS beginning` + ofEnding(d) + ` ORDER BY h.finished DESC LIMIT ?3`,
		Args: []engine.Value{query.Bound(e.Definition), engine.Text(e.ending), engine.Int(int64(n))},
	}
}
