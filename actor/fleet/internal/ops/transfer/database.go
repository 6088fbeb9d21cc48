package transfer

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/sequences"
	"github.com/quorate/quorate/store/engine"
)

// database is one side of a copy.
type database struct {
	engine.Engine
	role string // "source" or "target", for errors
}

type row []engine.Value

func (r row) text(i int) string { s, _ := r[i].Bytes(); return s }
func (r row) int(i int) int64   { n, _ := r[i].Int(); return n }

func (d database) isPostgres() bool { return d.Traits().Dialect == engine.PostgreSQL }

// query returns rows of the given width.
func (d database) query(ctx context.Context, width int, sql string, args ...engine.Value) ([]row, error) {
	results, err := d.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{Name: "copy", SQL: sql, Args: args}})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", d.role, err)
	}
	rows := make([]row, results[0].Len())
	for i := range rows {
		rows[i] = results[0].Fields(i, width)
	}
	return rows, nil
}

// number returns the result of a query for one integer; 0 if that is null or missing.
func (d database) number(ctx context.Context, sql string, args ...engine.Value) (int64, error) {
	rows, err := d.query(ctx, 1, sql, args...)
	if len(rows) == 0 {
		return 0, err
	}
	return rows[0].int(0), nil
}

func (d database) count(ctx context.Context, t table) (int64, error) {
	return d.number(ctx, `SELECT count(*) AS n FROM `+quote(t.name))
}

// exec runs idempotent statements in one transaction.
func (d database) exec(ctx context.Context, stmts ...engine.Statement) error {
	const attempts = 10
	pauses := retry.Pauses()
	for attempt := 1; ; attempt++ {
		_, err := d.Exec(enginectx.ByIndex.Mark(ctx), stmts)
		if err == nil {
			return nil
		}
		transient := !errors.Is(err, engine.ErrNotApplied) || engine.HeldUp(err)
		if !transient || attempt == attempts || !retry.Sleep(ctx, pauses.NextBackOff()) {
			return fmt.Errorf("%s: %w", d.role, err)
		}
	}
}

// sequence returns the highest number that a table with an integer key has given out.
func (d database) sequence(ctx context.Context, t table) (int64, error) {
	if !d.isPostgres() {
		return d.number(ctx, `SELECT seq AS n FROM sqlite_sequence WHERE lower(name)=?`, engine.Text(t.name))
	}
	rows, err := d.query(ctx, 3, `SELECT s,has_sequence_privilege(s,'SELECT'),has_sequence_privilege(s,'USAGE') FROM pg_get_serial_sequence(?,?) s WHERE s IS NOT NULL`,
		engine.Text(quote(t.name)), engine.Text(t.columns[0].name))
	if len(rows) == 0 {
		return 0, err
	}
	name := rows[0].text(0)
	switch {
	case rows[0].int(1) == 1: // this is right also for one that was restarted, and not used since
		return d.number(ctx, `SELECT last_value-(NOT is_called)::int AS n FROM `+name)
	case rows[0].int(2) == 1:
		return d.number(ctx, `SELECT pg_sequence_last_value(?::regclass) AS n`, engine.Text(name))
	default: // PostgreSQL 18 would answer null, as for one that was never used
		return 0, fmt.Errorf("%s: %w: the sequence of %s cannot be read, so the copy could not continue its numbers: GRANT SELECT ON SEQUENCE %s to this role", d.role, engine.ErrUnauthorized, t.name, name)
	}
}

// checkWhole refuses a source that shows less than there is, which no checksum would notice.
func (d database) checkWhole(ctx context.Context, tables []table) error {
	if !d.isPostgres() {
		return nil
	}
	for _, t := range tables {
		hidden, err := d.number(ctx, `SELECT row_security_active(?) AS n`, engine.Text(quote(t.name)))
		if err != nil {
			return err
		}
		if hidden == 1 {
			return fmt.Errorf("%s: %w: row security may hide rows of %s from this role: copy as the table's owner, or with BYPASSRLS", d.role, engine.ErrUnauthorized, t.name)
		}
	}
	found, err := sequences.Look(func(stmts ...engine.Statement) ([]engine.Result, error) {
		return d.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, stmts)
	})
	if err == nil {
		err = found.Err()
	}
	if err != nil {
		return fmt.Errorf("%s: %w", d.role, err)
	}
	return nil
}

// setSequence makes new rows continue after last, so that the number of a deleted row is not reused.
func (d database) setSequence(ctx context.Context, t table, last int64) error {
	if !t.serial || last < 1 {
		return nil
	}
	if d.isPostgres() {
		return d.exec(ctx, engine.Statement{SQL: `SELECT setval(s,greatest(?3,pg_sequence_last_value(s))) AS n FROM CAST(pg_get_serial_sequence(?1,?2) AS regclass) s`,
			Args: row{engine.Text(quote(t.name)), engine.Text(t.columns[0].name), engine.Int(last)}})
	}
	args := row{engine.Text(t.name), engine.Int(last)}
	return d.exec(ctx,
		engine.Statement{SQL: `INSERT INTO sqlite_sequence(name,seq) SELECT ?1,?2 WHERE NOT EXISTS(SELECT 1 FROM sqlite_sequence WHERE name=?1)`, Args: args},
		engine.Statement{SQL: `UPDATE sqlite_sequence SET seq=?2 WHERE name=?1 AND seq<?2`, Args: args})
}

func quote(identifier string) string { return `"` + strings.ReplaceAll(identifier, `"`, `""`) + `"` }

// bind appends values to args, and returns their placeholders in parentheses.
func bind(args, values row) (string, row) {
	marks := make([]string, len(values))
	for i, v := range values {
		marks[i] = "?"
		if text, ok := v.Text(); ok && names.IsBlobLiteral(text) { // rqlite would take it for a blob
			marks[i], v = "substr(?,2)", engine.Text("-"+text)
		}
		args = append(args, v)
	}
	return "(" + strings.Join(marks, ",") + ")", args
}
