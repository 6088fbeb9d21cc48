package tables

import (
	"context"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Prioritized returns, for each definition and each priority above 0, the first events that were sent with it and are due.
// Higher priorities come first. Without the store's indexes it finds nothing.
func (t Inbox) Prioritized(ctx context.Context, definitions []string, now time.Time, limit int) ([]Ref, error) {
	if !hidden.Of(t.Store).Searches().UrgentJobs() {
		return nil, nil
	}
	d := t.Store.Traits().Dialect
	sql := `SELECT seq AS seq,definition_id AS definition,execution_id AS id FROM quorate_inbox WHERE ` + inboxrow.SQLPrioritized(d) +
		` AND definition_id=? AND ` + inboxrow.SQLPriority(d) + `=? AND ` + inboxrow.SQLNotBefore + `<=? ORDER BY ` + inboxrow.SQLNotBefore + `,seq LIMIT ?`
	var stmts []engine.Statement
	for level := inboxrow.MaxPriority; level > 0; level-- {
		for _, definition := range definitions {
			args := []engine.Value{engine.Text(definition), engine.Text(strconv.Itoa(level)), engine.Int(now.UnixMilli()), engine.Int(int64(limit))}
			stmts = append(stmts, engine.Statement{Name: "prioritized events", SQL: sql, Args: args})
		}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	return each(query.RowsOf(results...), func(row query.Row) Ref {
		return Ref{Seq: row.Int(0), Definition: row.Text(1), ID: row.Text(2)}
	}), err
}

// PlainStarts returns, for each of some executions, the numbers of up to limit starts that were sent to be handled at once.
// They are in no order. Without the store's indexes it returns nil.
func (t Inbox) PlainStarts(ctx context.Context, executions []Ref, limit int) ([][]int64, error) {
	if !hidden.Of(t.Store).Searches().UrgentJobs() {
		return nil, nil
	}
	// The expressions keep the other indexes from being chosen.
	sql := `SELECT seq AS seq FROM quorate_inbox WHERE execution_id=? AND ` + jobrows.Starts(t.Store.Traits().Dialect) +
		` AND due+parked=0 AND definition_id||''=? LIMIT ?`
	stmts := make([]engine.Statement, len(executions))
	for i, x := range executions {
		stmts[i] = engine.Statement{Name: "plain starts", SQL: sql, Args: []engine.Value{engine.Text(x.ID), engine.Text(x.Definition), engine.Int(int64(limit))}}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	seqs := make([][]int64, len(results))
	for i, res := range results {
		seqs[i] = each(query.RowsOf(res), func(row query.Row) int64 { return row.Int(0) })
	}
	return seqs, err
}

// Tried returns the numbers of those events of some executions that have had a backoff. Without the store's indexes it
// finds none.
func (t Inbox) Tried(ctx context.Context, executions []string) (seqs []int64, hasIndex bool, err error) {
	if !hidden.Of(t.Store).Searches().Jobs {
		return nil, false, nil
	}
	sql := `SELECT seq AS seq FROM quorate_inbox WHERE execution_id IN (` + query.Marks(len(executions)) + `) AND ` + jobrows.Tried
	rows, err := query.Rows(ctx, t.Store, "tried events", sql, query.Args(engine.Text, executions...)...)
	return each(rows, func(row query.Row) int64 { return row.Int(0) }), true, err
}
