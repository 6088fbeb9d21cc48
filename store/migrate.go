package store

import (
	"context"
	"fmt"
	"log/slog"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// Migrate creates or upgrades all of Quorate's tables: those of the store and the fleet, and those
// of packages coordination, workspace and rules. Each package migrates its own tables when it is
// opened. You therefore need Migrate only if the application may not change the schema, or to build
// the indexes described below.
//
// Migrate writes nothing if the tables are up to date. It is safe to run concurrently, to interrupt
// and to repeat. It leaves the engine open, and returns the same errors as [New]. If a row cannot
// be converted, the error names the row. Correct it, and migrate again.
//
// On PostgreSQL, other processes can keep working. Migrate waits at most 400 ms for each lock
// before it pauses and retries, and logs once that it is waiting. It builds the indexes for lists
// concurrently, which requires waiting for older transactions.
//
// # Indexes for lists
//
// [Open] builds missing indexes on quorate_inbox only if that table has at most 50,000 rows, or 16
// MB on PostgreSQL. Otherwise these limitations apply until you have run Migrate and restarted the
// process:
//
//   - Without quorate_inbox_aside and quorate_inbox_ticks, lists of queued executions and of
//     schedules scan all timers.
//   - Without quorate_inbox_starts, quorate_inbox_touched and quorate_inbox_tried, jobs are not
//     counted, events that wait behind a retry count as late, and lists by state are slow. A lookup
//     in the view quorate_jobs scans the inbox.
//   - Without quorate_inbox_delayed and quorate_inbox_parked_jobs, another definition's backlog can
//     hide due jobs from a count, and the view is slow to find parked jobs.
//   - Without quorate_inbox_priority, a high-priority job cannot overtake a backlog that the
//     workers have not read yet.
func Migrate(ctx context.Context, eng engine.Engine) error {
	s, err := New(ctx, eng, WithLogger(slog.New(slog.DiscardHandler))) // it would ask for this very call
	if err != nil {
		return err
	}
	for _, c := range migration.All {
		if err := c.Run(ctx, eng); err != nil {
			return err
		}
	}
	if err := s.rewriteOutdated(ctx); err != nil {
		return fmt.Errorf("replace views and triggers: %w", err)
	}
	if !s.searches.areComplete() {
		if err := s.buildSearchIndexes(ctx); err != nil {
			return fmt.Errorf("build the indexes for lists: %w", err)
		}
	}
	return nil
}

// MigrateDown returns all of Quorate's tables to the schema of the previous release, 0.14. This
// release has the same schema, so no table changes, and keys and watches stay in force. It leaves
// the engine open.
//
// MigrateDown fails with [ErrSchema] if the tables are missing, or newer than this release. Other
// errors come from the engine.
func MigrateDown(ctx context.Context, eng engine.Engine) error {
	if eng == nil {
		return &InvalidError{Field: "engine", Reason: "is nil"}
	}
	all := []migration.Versioned{{Name: "store", Version: schemaVersion, Table: "quorate_schema", Where: "id=1"}}
	for _, c := range migration.All {
		all = append(all, c.Versioned())
	}
	for _, set := range declared.All {
		all = append(all, set.Component.Versioned())
	}
	err := recordMarkedVersion(ctx, eng)
	if err == nil {
		err = migration.CheckPrevious(ctx, eng, all)
	}
	if err != nil {
		return fmt.Errorf("migrate down to release %s: %w", migration.PreviousNumber, err)
	}
	return nil
}

// SchemaSQL returns a SQL script that sets up an empty database as [Migrate] would. The script
// cannot upgrade a database: its first statement fails if the store's tables exist. engineName must
// be "sqlite", "rqlite" or "postgres". Any other name fails with [ErrInvalid].
func SchemaSQL(engineName string) (string, error) {
	s := Store{traits: engine.Traits{Name: engineName}}
	switch engineName {
	case "sqlite", "rqlite":
		s.traits.Dialect = engine.SQLite
	case "postgres":
		s.traits.Dialect = engine.PostgreSQL
	default:
		return "", &InvalidError{Field: "engine", Reason: "is none of sqlite, rqlite and postgres"}
	}
	// If a tool goes on after an error, an older version stays on record, so its upgrade still runs.
	stmts := append(s.changes(catalog{}, false), fmt.Sprintf(`INSERT INTO quorate_schema(id,version) VALUES(1,%d) ON CONFLICT(id) DO NOTHING`, schemaVersion))
	stmts = append(stmts, migration.Statements(s.traits.Dialect)...)
	stmts[0] = strings.Replace(stmts[0], " IF NOT EXISTS", "", 1)
	return strings.Join(stmts, ";\n\n") + ";\n", nil
}
