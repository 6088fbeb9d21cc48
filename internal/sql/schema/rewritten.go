package schema

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// A view, function or trigger may be rewritten within a version of the schema, if it gives a fleet the same results. All
// releases of that version work with either definition. So a store replaces the older one if it can do so at once, and
// opens in any case. That is one transaction, so no write misses a trigger.

// outdatedPrefix and an object's name are among the names of the catalog if it has the definition of an earlier release.
const outdatedPrefix = "outdated:"

// sqlOutdatedPostgres is a part of the query for the catalog. Only an owner can replace a view or function.
const sqlOutdatedPostgres = ` UNION ALL SELECT '` + outdatedPrefix + `'||name FROM (` + migration.Unguarded + `) u WHERE pg_has_role(owner,'USAGE')`

// sqlOutdatedSQLite is the same for SQLite. Today's views have no quotes in that path, and today's trigger lacks that alias.
// A view that has an application's trigger is left alone, because dropping the view would drop the trigger.
const sqlOutdatedSQLite = ` UNION ALL SELECT '` + outdatedPrefix + `'||name FROM sqlite_master WHERE type='view' AND instr(sql,'$."context"')>0` +
	` AND name NOT IN (SELECT lower(tbl_name) FROM sqlite_master WHERE type='trigger')` +
	` OR name='quorate_others_updated' AND instr(sql,'d.moved')>0`

// rewriteTimeout is for how long a store that opens waits for those who use a view.
const rewriteTimeout = time.Second

// rewrites returns the statements that replace the outdated objects.
func (c catalog) rewrites(d engine.Dialect) (ddl []string) {
	for _, o := range schemaOf(d) {
		if c.has[outdatedPrefix+o.name] {
			ddl = append(ddl, replace(d, o)...)
		}
	}
	return ddl
}

// rewriteOutdated does nothing where the schema may not be changed.
func (m *Migrator) rewriteOutdated(ctx context.Context) error {
	if m.MustExist || len(m.rewrites) == 0 {
		return nil
	}
	err := m.Engine.Define(ctx, m.rewrites)
	if err != nil && !errors.Is(err, engine.ErrUnauthorized) && !errors.Is(err, engine.ErrReadOnly) {
		return err
	}
	m.rewrites = nil
	return nil
}

// TryToRewriteOutdated leaves them to store.Migrate or to the next process if that fails.
func (m *Migrator) TryToRewriteOutdated(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, rewriteTimeout)
	defer cancel()
	if err := m.rewriteOutdated(ctx); err != nil {
		m.Log.Info(`quorate: views, functions and triggers keep their earlier definitions until the next start, or "quorate migrate"`, "error", err)
	}
}
