package store

import (
	"context"
	"fmt"
	"log/slog"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/schema"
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
// It also repairs the keys of records that release 0.14 has declared, which reads those records once.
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
	if err := s.schema.Complete(ctx); err != nil {
		return err
	}
	return keys.CheckAll(ctx, eng)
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
	all := []migration.Versioned{{Name: "store", Version: schema.Version, Table: "quorate_schema", Where: "id=1"}}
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

// recordMarkedVersion gives a dump of the schema alone the rows with its versions, which [MigrateDown] has to find.
func recordMarkedVersion(ctx context.Context, eng engine.Engine) error {
	s := Store{eng: eng, traits: eng.Traits()}
	isOnlyMarked, err := s.newMigrator().IsOnlyMarked(ctx)
	if !isOnlyMarked {
		return err
	}
	return Migrate(ctx, eng)
}

// SchemaSQL returns a SQL script that sets up an empty database as [Migrate] would. The script
// cannot upgrade a database: its first statement fails if the store's tables exist. engineName must
// be "sqlite", "rqlite" or "postgres". Any other name fails with [ErrInvalid].
func SchemaSQL(engineName string) (string, error) {
	traits := engine.Traits{Name: engineName}
	switch engineName {
	case "sqlite", "rqlite":
		traits.Dialect = engine.SQLite
	case "postgres":
		traits.Dialect = engine.PostgreSQL
	default:
		return "", &InvalidError{Field: "engine", Reason: "is none of sqlite, rqlite and postgres"}
	}
	stmts := append(schema.Statements(traits), migration.Statements(traits.Dialect)...)
	return strings.Join(stmts, ";\n\n") + ";\n", nil
}

func (s *Store) newMigrator() *schema.Migrator {
	return &schema.Migrator{Engine: s.eng, Query: s.ask, GroupErrors: s.groupErrors, Log: s.log, MustExist: s.mustExist}
}

// Searches tells what the indexes of the inbox could find when the store was opened.
func (b bridge) Searches() schema.Searches { return b.s.schema.Searches }

// groupErrors gives the executions that an upgrade has listed the error labels that a commit
// would give them. Triggers cannot compute an [ErrorGroup], so they store the text itself.
func (s *Store) groupErrors(ctx context.Context) error {
	const (
		page    = `SELECT DISTINCT value AS value FROM quorate_labels WHERE name='` + labelError + `' AND value>? ORDER BY value LIMIT 500`
		regroup = `UPDATE quorate_labels SET value=? WHERE name='` + labelError + `' AND value=?`
	)
	for after := ""; ; {
		results, err := s.query(ctx, Linearizable, []engine.Statement{{SQL: page, Args: []engine.Value{engine.Text(after)}}})
		if err != nil {
			return err
		}
		var stmts []engine.Statement
		last := after
		for i := range results[0].Len() {
			if text, ok := results[0].Fields(i, 1)[0].Text(); ok && isPortable(text) {
				last = text
				if ErrorGroup(text) != text {
					stmts = append(stmts, engine.Statement{SQL: regroup, Args: []engine.Value{engine.Text(ErrorGroup(text)), engine.Text(text)}})
				}
			}
		}
		if len(stmts) > 0 {
			_, err = s.exec(ctx, stmts)
		}
		if err != nil || last <= after {
			return err
		}
		after = last
	}
}
