package tables

import (
	"cmp"
	"context"
	"encoding/json"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Labels is quorate_labels. The names of the store's own begin with a dot.
type Labels struct{ Store *store.Store }

// Of returns the labels that the application has given an execution.
func (t Labels) Of(ctx context.Context, id string) (map[string]string, error) {
	rows, err := query.Rows(ctx, t.Store, onCall, `SELECT name,value FROM quorate_labels WHERE execution_id=?`, engine.Text(id))
	labels := make(map[string]string)
	for _, row := range rows {
		if name, value := row.Text(0), row.Text(1); value != "" && !strings.HasPrefix(name, ".") {
			labels[name] = value
		}
	}
	return labels, err
}

// RemoveLabels lets a commit remove those.
func RemoveLabels(c *store.Commit, id string) {
	c.Exec(`DELETE FROM quorate_labels WHERE execution_id=? AND name NOT LIKE '.%'`, id)
}

// NextError returns the first group of errors between two texts, or "".
func (t Labels) NextError(ctx context.Context, after, before string) (string, error) {
	sql := `SELECT value AS error FROM quorate_labels` + query.NoSortOn(t.Store.Traits().Dialect) +
		` WHERE name='.error' AND value>? AND value<? ORDER BY value LIMIT 1`
	row, err := query.First(ctx, t.Store, "next error", sql, engine.Text(after), engine.Text(before))
	return row.Text(0), err
}

// ErrorRange selects the executions of a definition whose groups of errors lie between two texts.
type ErrorRange struct{ Definition, After, Before string }

// Erring is an execution that runs and has an error, which is not cut.
type Erring struct {
	store.Summary
	Group string // of its error
}

// heldSQL passes over runs that an earlier release has moved on without removing their error.
func heldSQL(d engine.Dialect) string {
	join := `executions e WHERE e.id=l.execution_id AND`
	if d == engine.PostgreSQL {
		join = `LATERAL (SELECT * FROM executions x WHERE x.id=l.execution_id OFFSET 0) e WHERE`
	}
	return `SELECT l.value AS error,e.id AS id,e.version AS version,e.quorate_summary AS summary,` + longError(d) + ` AS long_error` +
		` FROM quorate_labels l CROSS JOIN ` + join +
		` l.name='.error' AND l.value>? AND l.value<? AND e.definition_id||''=? AND e.quorate_list IN ('RUNNING','RUNNING+')` +
		` AND ` + facts.SQLIsCurrent(d, "e") + ` ORDER BY l.value LIMIT ?`
}

// RunningWithErrors returns up to limit of each range, by their groups, in one request.
func (t Labels) RunningWithErrors(ctx context.Context, ranges []ErrorRange, limit int) ([][]Erring, error) {
	sql := heldSQL(t.Store.Traits().Dialect)
	stmts := make([]engine.Statement, len(ranges))
	for i, r := range ranges {
		stmts[i] = engine.Statement{Name: "held-up runs", SQL: sql,
			Args: []engine.Value{engine.Text(r.After), engine.Text(r.Before), engine.Text(r.Definition), engine.Int(int64(limit))}}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	found := make([][]Erring, len(results))
	for i := range results {
		found[i] = each(query.RowsOf(results[i]), func(row query.Row) Erring {
			var fields [4]string // as the store writes them; a row of another shape has no position
			_ = json.Unmarshal([]byte(row.Text(3)), &fields)
			it := store.Summary{ID: row.Text(1), DefinitionID: ranges[i].Definition, Status: store.StatusRunning, Version: row.Int(2), ActivePath: fields[1], Error: cmp.Or(row.Text(4), fields[3])}
			return Erring{Summary: it, Group: row.Text(0)}
		})
	}
	return found, err
}

// Changed is the label of an execution whose status another service has changed.
type Changed struct {
	Definition, ID string
	// HasStatus tells that the execution is there, with a known status.
	HasStatus bool

	label []engine.Value
}

// Changed returns the first of some definitions, of which there is at least one.
func (t Labels) Changed(ctx context.Context, definitions []string, limit int) ([]Changed, error) {
	names := query.Args(func(definition string) engine.Value { return engine.Text(record.ChangedPrefix + definition) }, definitions...)
	d := t.Store.Traits().Dialect
	idColumn := query.InByteOrder(d, "e.id")
	rows, err := query.Rows(ctx, t.Store, "changed executions",
		`SELECT l.execution_id AS id,l.name AS name,l.value AS version,(SELECT rtrim(e.quorate_list,'+') FROM executions e WHERE `+idColumn+`=l.execution_id) AS status`+
			` FROM quorate_labels l`+query.NoSortOn(d)+` WHERE l.name IN (`+query.Marks(len(names))+`) ORDER BY l.name,l.value LIMIT ?`, append(names, engine.Int(int64(limit)))...)
	return each(rows, func(row query.Row) Changed {
		return Changed{
			Definition: strings.TrimPrefix(row.Text(1), record.ChangedPrefix), ID: row.Text(0), HasStatus: row.Text(3) != "",
			label: []engine.Value{row.At(0), row.At(1), row.At(2)},
		}
	}), err
}

// RemoveChanged removes the labels whose executions have not changed again, and returns their number.
func (t Labels) RemoveChanged(ctx context.Context, changed []Changed) (removed int, _ error) {
	stmts := make([]engine.Statement, len(changed))
	for i, c := range changed {
		stmts[i] = engine.Statement{Name: "changed executions", SQL: `DELETE FROM quorate_labels WHERE execution_id=? AND name=? AND value=?`, Args: c.label}
	}
	results, err := t.Store.Engine().Exec(enginectx.ByIndex.Mark(ctx), stmts)
	for i := range results {
		removed += int(results[i].RowsAffected)
	}
	return removed, err
}

// Expiries returns the expiry times of executions by id, and omits the executions that have none. It sends one request.
func (t Labels) Expiries(ctx context.Context, ids []string) (map[string]time.Time, error) {
	const sql = `SELECT execution_id,value FROM quorate_labels WHERE execution_id=? AND name='` + facts.LabelExpires + `'`
	stmts := make([]engine.Statement, len(ids))
	for i, id := range ids {
		stmts[i] = engine.Statement{Name: onCall, SQL: sql, Args: []engine.Value{engine.Text(id)}}
	}
	results, err := query.All(ctx, t.Store, stmts...)
	expiries := make(map[string]time.Time)
	for _, row := range query.RowsOf(results...) {
		if label := row.Text(1); label != "" {
			expiries[row.Text(0)] = expiryIn(label)
		}
	}
	return expiries, err
}

// expiryIn returns the time in the value of [facts.LabelExpires].
func expiryIn(label string) time.Time {
	micros, _ := strconv.ParseInt(label, 10, 64)
	return time.UnixMicro(micros).UTC()
}
