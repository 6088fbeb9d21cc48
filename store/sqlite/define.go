package sqlite

import (
	"context"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// Define runs schema statements in order in one transaction. Each must be idempotent, as CREATE
// TABLE IF NOT EXISTS is. SQLite has no such form of ADD COLUMN, so Define treats adding an
// existing column as a success. Several processes may call Define on one file concurrently. It
// blocks and fails like [Engine.Exec].
func (e *Engine) Define(ctx context.Context, ddl []string) error {
	if len(ddl) == 0 {
		return e.usable("define", ctx)
	}
	if err := e.acquireWriter(ctx, "define"); err != nil {
		return err
	}
	defer func() { <-e.writer.slot }()
	fail := e.write(ctx, "define", func(c *conn) (int, error) {
		c.fresh()
		for i, sql := range ddl {
			if err := c.define(sql); err != nil && !isDuplicateColumn(sql, err) {
				return i, err
			}
		}
		return 0, nil
	})
	if fail != nil {
		return fail
	}
	return nil
}

func (c *conn) define(sql string) error {
	p, err := compile(c.db, sql, 0)
	if err != nil {
		return err
	}
	var discard engine.Result
	err = p.run(c, nil, &discard)
	_ = p.stmt.Close() // reports err once more
	return err
}

// isDuplicateColumn reports whether sql failed because the column that it adds exists. If another
// process has just added it, that shows only when the statement runs.
func isDuplicateColumn(sql string, err error) bool {
	return strings.Contains(err.Error(), "duplicate column name") && addsColumn(sql)
}

// addsColumn reports whether sql is an ALTER TABLE ... ADD.
func addsColumn(sql string) bool {
	words := strings.Fields(strings.ToUpper(sql))
	if len(words) < 4 || words[0] != "ALTER" || words[1] != "TABLE" {
		return false
	}
	for _, w := range words[3:] {
		if w == "ADD" {
			return true
		}
	}
	return false
}
