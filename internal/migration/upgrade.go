package migration

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/failure"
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
	found, err := query(ctx, eng, statement(sql, engine.Text(table), engine.Text(column)))
	return found.Len() > 0, err
}

// pageSize is how many rows a conversion handles in one transaction.
const pageSize = 256

// conversion rewrites rows that SQL alone cannot convert alike on all engines.
type conversion struct {
	// page selects up to ?4 rows whose key is greater than (?1,?2,?3), in the order of that key,
	// which is their first three columns.
	page    string
	columns int
	// convert returns the statements for one row.
	convert func(row []engine.Value) ([]engine.Statement, error)
}

// run converts all rows. Each transaction begins with guard, which must fail once the upgrade is
// over: otherwise a slow process could overwrite what programs have stored since.
func (c conversion) run(ctx context.Context, eng engine.Engine, guard string) error {
	after := []engine.Value{engine.Text(""), engine.Text(""), engine.Text("")}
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

// runPage returns the key of the last row that it converted, or nil if there was none.
func (c conversion) runPage(ctx context.Context, eng engine.Engine, guard string, after []engine.Value, size int) ([]engine.Value, error) {
	rows, err := query(ctx, eng, statement(c.page, after[0], after[1], after[2], engine.Int(int64(size))))
	if err != nil || rows.Len() == 0 {
		return nil, err
	}
	stmts := []engine.Statement{{SQL: guard}}
	for i := range rows.Len() {
		more, err := c.convert(rows.Fields(i, c.columns))
		if err != nil {
			return nil, err
		}
		stmts = append(stmts, more...)
	}
	_, err = eng.Exec(ctx, stmts)
	return rows.Fields(rows.Len()-1, 3), err
}

// define runs statements in one transaction, as Define does on all of Quorate's engines.
func define(ctx context.Context, eng engine.Engine, ddl ...string) error {
	return eng.Define(ctx, forDialect(eng.Traits().Dialect, slices.Clone(ddl)))
}

func query(ctx context.Context, eng engine.Engine, stmt engine.Statement) (engine.Result, error) {
	results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{stmt})
	if err != nil {
		return engine.Result{}, err
	}
	return results[0], nil
}

func statement(sql string, args ...engine.Value) engine.Statement {
	return engine.Statement{SQL: sql, Args: args}
}

func text(v engine.Value) string {
	s, _ := v.Text()
	return s
}
