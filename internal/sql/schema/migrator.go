// Package schema has the store's tables, indexes, triggers, functions and views, and creates or upgrades them in a database.
// Package migration does the same for the tables of other packages.
package schema

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// Migrator looks after the schema of one store's database.
type Migrator struct {
	Engine engine.Engine
	// Query is how the store reads. It returns a result for each statement.
	Query func(context.Context, engine.Consistency, []engine.Statement) ([]engine.Result, error)
	// GroupErrors is the last step of an upgrade with repairs. It replaces the texts in error labels by their groups.
	GroupErrors func(context.Context) error
	Log         *slog.Logger
	// MustExist forbids any change of the schema.
	MustExist bool

	// Ensure sets the fields below.

	Searches Searches
	HasKeys  bool // the tables of keys exist
	citus    citusRisks
	rewrites []string // see rewritten.go
}

func (m *Migrator) dialect() engine.Dialect { return m.Engine.Traits().Dialect }

// Ensure creates or upgrades the schema, and records its version. With MustExist, it only checks the schema.
//
// Each pass reads the catalog, and runs the statements for what is missing. So an up-to-date schema costs no write. The statements
// are idempotent, so that processes can start together. The next pass checks the result, because another process may have
// created a table meanwhile, without the columns that this release adds.
func (m *Migrator) Ensure(ctx context.Context) error {
	const maxPasses = 8
	hasTriedDDL, hasAppliedDDL, mustRepair := false, false, false
	var markedAtStart int64
	pause := retry.Pauses()
	for pass := 1; ; pass++ {
		found, err := m.readCatalog(ctx)
		if err != nil {
			return fmt.Errorf("read schema: %w", err)
		}
		// A dump of the schema has its version only in the name of an index, the mark. After the first pass, the mark may be
		// one that this call has created, which says nothing about the rows.
		if pass == 1 {
			markedAtStart = found.markedVersion()
		}
		isUnrecorded := found.version == 0
		if isUnrecorded {
			found.version = markedAtStart
		}
		isOlder := found.version < Version
		m.Searches = found.searches()
		m.citus = found.citus
		m.HasKeys = found.has[declared.Keys.List]
		m.rewrites = found.rewrites(m.dialect())
		mustRepair = mustRepair || isUnrecorded || found.needsRepair()
		ddl := found.changes(m.Engine.Traits(), isOlder && !hasAppliedDDL)
		isUpToDate := len(ddl) == 0 && !hasTriedDDL && !isUnrecorded && !found.has[upgradeMarker]
		switch {
		case found.version > Version:
			return fmt.Errorf("%w: version %d was made by a newer release, this one knows up to %d", engine.ErrSchema, found.version, Version)
		case found.has["quorate_copy"]:
			return fmt.Errorf(`%w: a copy into this database is unfinished: run "quorate copy" again`, engine.ErrSchema)
		case m.MustExist && found.version == 0 && found.has["quorate_schema"]:
			return fmt.Errorf("%w: the tables have no version, as in a dump of an earlier release's schema: %s", engine.ErrSchema, migration.Hint)
		case m.MustExist && found.version == 0 && m.dialect() == engine.PostgreSQL:
			// PostgreSQL hides the tables of a schema that is off the path, or that the role may not use.
			return fmt.Errorf("%w: the database has no executions of Quorate; if they have a schema of their own, put it on the search_path and grant USAGE on it;"+
				" otherwise, if the database is the right one, %s", engine.ErrSchema, migration.Hint)
		case m.MustExist && found.version == 0:
			return fmt.Errorf("%w: the database has no executions of Quorate; if it is the right one, %s", engine.ErrSchema, migration.Hint)
		case m.MustExist && (len(found.missing) > 0 || isOlder):
			return fmt.Errorf("%w: an earlier version of Quorate created the tables, and they have not been upgraded: %s", engine.ErrSchema, migration.Hint)
		case m.MustExist && found.has[movedFunctions]:
			return fmt.Errorf("%w: %s", errMoved, migration.Hint)
		case m.MustExist, isUpToDate:
			return nil
		case len(ddl) == 0:
			if err := m.recordVersion(ctx, found, mustRepair); err != nil || !found.has[upgradeMarker] {
				return err
			}
			return m.finishUpgrade(ctx)
		case pass > maxPasses:
			return fmt.Errorf("create schema: %w: a schema change is still missing after its statement ran; check for a conflicting object or a concurrent migration: %.80s", engine.ErrSchema, ddl[0])
		}
		hasTriedDDL = true
		if isOlder && found.has[jobrows.ViewName] {
			if ddl, err = migration.KeepViewTriggers(ctx, m.Engine, ddl, viewNames); err != nil {
				return err
			}
		}
		var refused *engine.StatementError
		err = m.Engine.Define(ctx, ddl)
		switch {
		case err == nil:
			hasAppliedDDL = true
			m.Log.Debug("quorate: schema created or completed", "engine", m.Engine.Traits().Name, "statements", len(ddl))
		case errors.Is(err, engine.ErrUnauthorized) && found.has[movedFunctions] && !isOlder:
			return fmt.Errorf("%w: %s: %w", errMoved, migration.Hint, err)
		// A refused statement may have raced with another process, and an unknown outcome may have been a success. The next
		// pass shows that, so both are retried, unless a privilege is missing.
		case pass == maxPasses,
			errors.Is(err, engine.ErrUnauthorized),
			!errors.As(err, &refused) && engine.OutcomeOf(err) == engine.NotApplied,
			!retry.Sleep(ctx, pause.NextBackOff()):
			return fmt.Errorf("create schema: %w", needsMigration(err))
		}
	}
}

// Complete does the work that [Migrator.Ensure] leaves out because it can take long.
func (m *Migrator) Complete(ctx context.Context) error {
	if err := m.rewriteOutdated(ctx); err != nil {
		return fmt.Errorf("replace views and triggers: %w", err)
	}
	if !m.Searches.areComplete() {
		if err := m.buildSearchIndexes(ctx); err != nil {
			return fmt.Errorf("build the indexes for lists: %w", err)
		}
	}
	return nil
}

// Check fails with [engine.ErrSchema] if an object is missing, or if a newer release has upgraded the tables.
func (m *Migrator) Check(ctx context.Context) error {
	found, err := m.readCatalog(ctx)
	switch {
	case err != nil:
		return err
	case len(found.missing) > 0:
		return fmt.Errorf("%w: %s is missing", engine.ErrSchema, found.missing[0].name)
	case found.version > Version:
		return fmt.Errorf("%w: version %d is newer than this release", engine.ErrSchema, found.version)
	}
	return nil
}

// Statements returns those that set up the store in an empty database. The first one fails if the tables exist.
func Statements(traits engine.Traits) []string {
	ddl := catalog{}.changes(traits, false)
	ddl[0] = strings.Replace(ddl[0], " IF NOT EXISTS", "", 1)
	// If a tool goes on after an error, an older version stays on record, so its upgrade still runs.
	return append(ddl, fmt.Sprintf(`INSERT INTO quorate_schema(id,version) VALUES(1,%d) ON CONFLICT(id) DO NOTHING`, Version))
}
