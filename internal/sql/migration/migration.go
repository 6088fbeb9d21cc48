// Package migration creates the tables of Quorate's parts, and brings the tables of older
// releases up to date, on every engine.
//
// The table quorate_migrations records the version of each component. The execution
// store is not among them: it shares its tables with services in other languages, and
// looks after them itself.
package migration

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

const (
	ddlMigrations = `CREATE TABLE IF NOT EXISTS quorate_migrations(component TEXT NOT NULL,version BIGINT NOT NULL,PRIMARY KEY(component,version))`
	sqlVersion    = `SELECT coalesce(max(quorate_migrations.version),0) AS version FROM quorate_migrations WHERE quorate_migrations.component=?`
	sqlRecord     = `INSERT INTO quorate_migrations(component,version) VALUES(?,?) ON CONFLICT(component,version) DO NOTHING`
)

// Hint says what to do about tables that a process may not create or upgrade itself.
const Hint = `run "quorate migrate" as a user who may change the tables`

// LostTableHint says what to do about a table that the recorded schema has and the database lacks.
const LostTableHint = `it was dropped or renamed, so restore it; to go on without its rows, create it with its statements from "quorate schema"`

// Component is a set of tables with a version.
type Component struct {
	Name string
	// Version must grow with the first change to DDL after a release. Where the record is missing, only columns and
	// indexes tell versions apart: see shape.go.
	Version int
	// DDL creates the tables. Its statements are idempotent, and in SQL that SQLite and
	// PostgreSQL both take, with the types TEXT and BIGINT. A table may be WITHOUT ROWID.
	DDL []string
	// Upgrade, if set, runs after DDL and converts what older releases left. It may be
	// interrupted anywhere, repeated, and run by several processes at once.
	Upgrade func(context.Context, engine.Engine) error
}

// All lists the components.
var All = []Component{Coordination, Workspace, Rules}

// Run makes sure that the component's tables are there, in this version. It only reads when
// nothing is missing, and any number of processes may call it at once. It blocks until the
// tables are there or ctx ends.
//
// The error is [engine.ErrSchema] if a newer release made the tables, if one is lost, or if they need a change
// that the user may not make; others are the engine's.
func (c Component) Run(ctx context.Context, eng engine.Engine) error {
	found, err := c.standing(ctx, eng)
	if err != nil || found == recorded {
		return err
	}
	for pause := retry.Pauses(); ; {
		err := c.apply(ctx, eng, found)
		switch {
		case err == nil, found == recognised && errors.Is(err, engine.ErrUnauthorized):
			return nil
		case errors.Is(err, engine.ErrUnauthorized):
			return fmt.Errorf("%w: the tables of %s are missing or out of date: %s: %w", engine.ErrSchema, c.Name, Hint, err)
		}
		passing := errors.Is(err, engine.ErrOutcomeUnknown) || errors.Is(err, engine.ErrApplied) || engine.HeldUp(err)
		if !passing || !retry.Sleep(ctx, pause.NextBackOff()) {
			return fmt.Errorf("create the schema of %s: %w", c.Name, err)
		}
	}
}

// Check is [Component.Run] for a process that is to change no table. Where that would, it returns [engine.ErrSchema].
func (c Component) Check(ctx context.Context, eng engine.Engine) error {
	found, err := c.standing(ctx, eng)
	if err != nil || found == recorded || found == recognised {
		return err
	}
	return fmt.Errorf("%w: the tables of %s are missing or out of date: %s", engine.ErrSchema, c.Name, Hint)
}

// standing is how the tables of a component compare with its version.
type standing int

const (
	outdated     standing = iota // some are missing, or an older version is on record
	recorded                     // all are there, and this version is on record
	recognised                   // no version is, and they have the shape of this one
	unrecognised                 // no version is, and they have another shape
)

// standing fails if a newer version is on record, or if this one is and a table is missing.
func (c Component) standing(ctx context.Context, eng engine.Engine) (standing, error) {
	at, missing, err := look(ctx, eng, c.Name, c.DDL)
	if missing != nil && at == c.Version { // Another process may have made the tables before the version was read.
		at, missing, err = look(ctx, eng, c.Name, c.DDL)
	}
	switch {
	case err != nil:
		return outdated, fmt.Errorf("read the schema of %s: %w", c.Name, err)
	case at > c.Version:
		return outdated, fmt.Errorf("%w: the tables of %s have version %d, made by a newer release; this one knows up to %d", engine.ErrSchema, c.Name, at, c.Version)
	case missing != nil && at == c.Version:
		return outdated, fmt.Errorf("%w: a table of %s is missing (%v): %s", engine.ErrSchema, c.Name, missing, LostTableHint)
	case at == c.Version:
		return recorded, nil
	case missing != nil || at > 0:
		return outdated, nil
	}
	switch err := c.checkShape(ctx, eng); {
	case errors.Is(err, errOtherShape):
		return unrecognised, nil
	case err != nil:
		return outdated, fmt.Errorf("read the schema of %s: %w", c.Name, err)
	}
	return recognised, nil
}

// apply records the version last, so that the next process finishes an interrupted upgrade.
func (c Component) apply(ctx context.Context, eng engine.Engine, found standing) error {
	if found == recognised {
		return c.record(ctx, eng)
	}
	ddl, err := skipTablesOnPath(ctx, eng, append([]string{ddlMigrations}, c.DDL...))
	if err != nil {
		return err
	}
	if err := define(ctx, eng, ddl...); err != nil {
		return err
	}
	if c.Upgrade != nil {
		if err := c.Upgrade(ctx, eng); err != nil {
			return err
		}
	}
	if found == unrecognised {
		if err := c.checkShape(ctx, eng); err != nil {
			return err
		}
	}
	return c.record(ctx, eng)
}

func (c Component) record(ctx context.Context, eng engine.Engine) error {
	_, err := eng.Exec(ctx, []engine.Statement{statement(sqlRecord, engine.Text(c.Name), engine.Int(int64(c.Version)))})
	return err
}

// Statements returns SQL that creates all components in an empty database. It records no version
// where there is one, so that it cannot make old tables pass for upgraded.
func Statements(d engine.Dialect) []string {
	all := []string{ddlMigrations}
	for _, c := range All {
		all = append(all, c.DDL...)
		all = append(all, fmt.Sprintf(`INSERT INTO quorate_migrations(component,version) SELECT '%[1]s',%[2]d`+
			` WHERE NOT EXISTS(SELECT 1 FROM quorate_migrations WHERE component='%[1]s')`, c.Name, c.Version))
	}
	return forDialect(d, all)
}

var created = regexp.MustCompile(`^CREATE TABLE IF NOT EXISTS (\w+)`)

// Tables returns the names of the component's tables.
func (c Component) Tables() (names []string) {
	for _, sql := range c.DDL {
		if m := created.FindStringSubmatch(sql); m != nil {
			names = append(names, m[1])
		}
	}
	return names
}

// look returns the version on record, 0 if there is none, and the database's error for a table
// that is missing.
func look(ctx context.Context, eng engine.Engine, component string, ddl []string) (at int, missing, err error) {
	ask := []engine.Statement{{SQL: sqlVersion, Args: []engine.Value{engine.Text(component)}}}
	for _, sql := range ddl {
		if m := created.FindStringSubmatch(sql); m != nil {
			ask = append(ask, engine.Statement{SQL: "SELECT 1 AS one FROM " + m[1] + " WHERE 1=0"})
		}
	}
	results, err := eng.Query(ctx, engine.Linearizable, ask)
	if isMissing(err) {
		missing = err
		results, err = eng.Query(ctx, engine.Linearizable, ask[:1])
	}
	if isMissing(err) {
		return 0, missing, nil // there is no record at all
	}
	if err != nil {
		return 0, nil, err
	}
	if len(results) == 0 || results[0].Len() != 1 {
		return 0, nil, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New("the query for the schema version did not return exactly one row")}
	}
	return int(query.FirstOf(results[0]).Int(0)), missing, nil
}

// isMissing tells a table that is not there from one that the user may not read.
func isMissing(err error) bool {
	return failure.Refused(err) && !errors.Is(err, engine.ErrUnauthorized)
}

// skipTablesOnPath leaves out the creation of tables that PostgreSQL finds further down the
// search path. IF NOT EXISTS looks at the first schema only, and would hide them behind empty ones.
func skipTablesOnPath(ctx context.Context, eng engine.Engine, ddl []string) ([]string, error) {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return ddl, nil
	}
	found, err := read(ctx, eng, `SELECT c.relname::text AS name FROM pg_class c JOIN pg_namespace n ON n.oid=c.relnamespace`+
		` WHERE c.relname LIKE 'quorate%' AND n.nspname<>current_schema() AND pg_table_is_visible(c.oid)`)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(ddl, func(sql string) bool {
		m := created.FindStringSubmatch(sql)
		return m != nil && slices.ContainsFunc(found, func(row query.Row) bool { return row.Text(0) == m[1] })
	}), nil
}

// postgres gives texts the order of their bytes, which they have in SQLite, and lets a
// column be there already, which SQLite's engines do by themselves.
var postgres = strings.NewReplacer(" TEXT", ` TEXT COLLATE "C"`, " ADD COLUMN ", " ADD COLUMN IF NOT EXISTS ", " WITHOUT ROWID", "")

func forDialect(d engine.Dialect, ddl []string) []string {
	if d == engine.PostgreSQL {
		for i := range ddl {
			ddl[i] = postgres.Replace(ddl[i])
		}
	}
	return ddl
}
