package store

import (
	"context"
	"fmt"
	"log/slog"
	"strings"

	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// Migrate creates or upgrades all of Quorate's tables: those of executions and fleets, and of
// packages coordination, workspace and rules. Each package does that for its own tables when it
// opens, so Migrate is needed only where the application may not change the schema, or where an upgrade
// has found too many waiting events and timers to build the indexes for lists. On PostgreSQL it builds those
// beside running processes, and waits for the database's older transactions.
//
// It writes nothing if the tables are up to date. Several processes may call it at once, and one
// call finishes what an interrupted one began. The engine stays open. The errors are those of [New].
//
// On PostgreSQL it asks for each lock for 400 ms at most and then pauses, so that running processes go on. It logs once
// that it waits. A row that cannot be converted stops it with an error that names the row: correct that, and migrate again.
//
// # Indexes for lists
//
// An upgrade by Open builds missing indexes of quorate_inbox only if that table has up to 50,000 rows, or 16 MB on
// PostgreSQL. Until Migrate has built them and the process has started again:
//
//   - Without quorate_inbox_aside and quorate_inbox_ticks, lists of queued executions and of schedules go through all
//     timers.
//   - Without quorate_inbox_starts, quorate_inbox_touched and quorate_inbox_tried, jobs are not counted, events behind a
//     backoff count as late, and lists by state are slow. A look-up in the view quorate_jobs reads the inbox.
//   - Without quorate_inbox_delayed and quorate_inbox_parked_jobs, another definition's backlog can hide due jobs from a
//     count, and the view finds parked jobs slowly.
//   - Without quorate_inbox_priority, a job that was sent with a priority does not pass a backlog that has not been read.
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

// MigrateDown returns all of Quorate's tables to the format of the previous release, so that its
// processes can start again. Stop the processes of this release first: one that starts upgrades
// the tables again.
//
// It changes all or nothing, and writes nothing if no table is newer than that release. So it is
// safe to interrupt and to repeat. The engine stays open.
//
// The error is [ErrSchema] if workers of this release are running, or if ids have earlier jobs, which that
// release does not keep; it names them. So it is if a newer
// release made the tables, or there are none. Other errors are the engine's.
//
// It names up to ten workers, and noticing them takes up to a third of their lease. For a killed worker it waits out the
// lease, which is 15 s by default. A migration file does not wait, but fails until that lease has ended.
func MigrateDown(ctx context.Context, eng engine.Engine) error {
	if eng == nil {
		return &InvalidError{Field: "engine", Reason: "is nil"}
	}
	all := []migration.Versioned{versioned()}
	for _, c := range migration.All {
		all = append(all, c.Versioned())
	}
	err := recordMarkedVersion(ctx, eng)
	if err == nil {
		err = migration.Down(ctx, eng, all)
	}
	if err != nil {
		return fmt.Errorf("migrate down to release %s: %w", migration.PreviousNumber, err)
	}
	return nil
}

// SchemaSQL returns a SQL script that does to an empty database what [Migrate] does. It upgrades
// nothing: its first statement fails where a store's tables exist. The engine is "sqlite", "rqlite"
// or "postgres"; another name is [ErrInvalid].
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
