package migration

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// removeColumn runs a step of an upgrade that ends by dropping a column, unless that column is
// gone. If another process finishes the step first, the database refuses the statements of this
// one, which is no error.
func removeColumn(ctx context.Context, eng engine.Engine, table, column string, step func() error) error {
	if there, err := hasColumn(ctx, eng, table, column); !there || err != nil {
		return err
	}
	err := step()
	if !failure.Refused(err) {
		return err
	}
	if there, lookErr := hasColumn(ctx, eng, table, column); !there {
		return lookErr
	}
	return err
}

func hasColumn(ctx context.Context, eng engine.Engine, table, column string) (bool, error) {
	sql := `SELECT 1 AS one FROM sqlite_master m JOIN pragma_table_info(m.name) p WHERE m.name=?1 AND p.name=?2`
	if eng.Traits().Dialect == engine.PostgreSQL {
		sql = `SELECT 1 AS one FROM pg_attribute WHERE attrelid=to_regclass(?1) AND attname=?2 AND NOT attisdropped`
	}
	found, err := read(ctx, eng, sql, engine.Text(table), engine.Text(column))
	return len(found) > 0, err
}

// pageSize is how many rows a conversion handles in one transaction.
const pageSize = 256

// conversion rewrites rows that SQL alone cannot convert alike on all engines.
type conversion struct {
	// page selects up to ?4 rows whose key is greater than (?1,?2,?3), in the order of that key,
	// which is their first three columns.
	page string
	// convert returns the statements for one row.
	convert func(query.Row) ([]engine.Statement, error)
}

// run converts all rows. Each transaction begins with guard, which must fail once the upgrade is
// over: otherwise a slow process could overwrite what programs have stored since.
func (c conversion) run(ctx context.Context, eng engine.Engine, guard string) error {
	after := query.Row{engine.Text(""), engine.Text(""), engine.Text("")}
	for size := pageSize; ; {
		last, err := c.runPage(ctx, eng, guard, after, size)
		switch {
		case size > 1 && (errors.Is(err, engine.ErrTooLarge) || errors.Is(err, engine.ErrProtocol)):
			size /= 2
		case err != nil || last == nil:
			return err
		default:
			after, size = last, min(2*size, pageSize)
		}
	}
}

// runPage returns the last row that it converted, or nil if there was none.
func (c conversion) runPage(ctx context.Context, eng engine.Engine, guard string, after query.Row, size int) (query.Row, error) {
	rows, err := read(ctx, eng, c.page, after.At(0), after.At(1), after.At(2), engine.Int(int64(size)))
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	stmts := []engine.Statement{{SQL: guard}}
	for _, row := range rows {
		more, err := c.convert(row)
		if err != nil {
			return nil, err
		}
		stmts = append(stmts, more...)
	}
	_, err = eng.Exec(enginectx.ByIndex.Mark(ctx), stmts)
	return rows[len(rows)-1], err
}

// define runs statements in one transaction, as Define does on all of Quorate's engines.
func define(ctx context.Context, eng engine.Engine, ddl ...string) error {
	return eng.Define(ctx, forDialect(eng.Traits().Dialect, slices.Clone(ddl)))
}

func read(ctx context.Context, eng engine.Engine, sql string, args ...engine.Value) ([]query.Row, error) {
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{statement(sql, args...)})
	if err != nil {
		return nil, err
	}
	return query.RowsOf(results[0]), nil
}

func statement(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{SQL: sql, Args: args}
}
