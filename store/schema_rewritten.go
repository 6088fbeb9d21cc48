package store

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store/engine"
)

// A view or trigger may be rewritten within a version of the schema, if it keeps its results and only gets cheaper. All
// releases of that version work with either definition. So a store replaces the older one if it can do so at once, and
// opens in any case. That is one transaction, so no write misses a trigger.

// outdatedPrefix and an object's name are among the names of the catalog if it has the definition of release 0.6.
const outdatedPrefix = "outdated:"

// sqlOutdatedPostgres is a part of the query for the catalog. Only today's definition has that alias, and only an owner can
// replace a view. It reads the stored rule, since pg_get_viewdef would wait for locks.
const sqlOutdatedPostgres = ` UNION ALL SELECT '` + outdatedPrefix + `'||c.relname FROM pg_class c JOIN pg_rewrite r ON r.ev_class=c.oid AND r.rulename='_RETURN'` +
	` WHERE c.oid=to_regclass('` + jobrows.DemandName + `') AND pg_has_role(c.relowner,'USAGE') AND strpos(r.ev_action::text,'no_rows')=0`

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
func (s *Store) rewriteOutdated(ctx context.Context) error {
	if s.mustExist || len(s.rewrites) == 0 {
		return nil
	}
	err := s.eng.Define(ctx, s.rewrites)
	if err != nil && !errors.Is(err, engine.ErrUnauthorized) && !errors.Is(err, engine.ErrReadOnly) {
		return err
	}
	s.rewrites = nil
	return nil
}

// tryToRewriteOutdated leaves them to [Migrate] or to the next process if that fails.
func (s *Store) tryToRewriteOutdated(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, rewriteTimeout)
	defer cancel()
	if err := s.rewriteOutdated(ctx); err != nil {
		s.log.Info(`quorate: views and triggers keep their slower definitions until the next start, or "quorate migrate"`, "error", err)
	}
}
