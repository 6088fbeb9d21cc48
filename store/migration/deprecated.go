// Package migration applies numbered schema changes to an application's own tables, and
// records them in the table quorate_migrations.
//
// Deprecated: Quorate migrates its own tables. For yours, use Define of [engine.Engine] or a
// migration tool.
package migration

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"time"

	"github.com/cenkalti/backoff/v4"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// [Run] can return these errors, in addition to those of the engine. Test for them with errors.Is.
var (
	// ErrNewer means that a newer release has migrated the database. The error is a [*NewerError].
	ErrNewer = errors.New("schema of a newer release")
	// ErrSteps means that the steps are not numbered consecutively from 1, or that the component's
	// name is empty.
	ErrSteps = errors.New("invalid migration")
)

// NewerError reports that the database's schema version is higher than that of the last step passed
// to [Run]. Nothing was changed. It matches [ErrNewer].
type NewerError struct {
	// Component is the name that was passed to [Run] to identify the set of tables.
	Component string
	// Found is the version recorded in the database. Known is the highest version passed to Run.
	Found, Known int
}

// Error returns a message with the schema version found in the database, and the highest version
// that this program supports.
func (e *NewerError) Error() string {
	return fmt.Sprintf("tables of %s: version %d was made by a newer release, this one knows up to %d", e.Component, e.Found, e.Known)
}

// Is reports whether target is ErrNewer.
func (e *NewerError) Is(target error) bool { return target == ErrNewer }

// Step is one numbered schema change for [Run]. Never edit a step that has been released. Add a new
// step instead.
type Step struct {
	// Version counts from 1 without gaps.
	Version int
	// DDL holds idempotent statements that are valid on both SQLite and PostgreSQL. Use the types
	// TEXT and BIGINT, and CREATE … IF NOT EXISTS. Statements may also change rows. Adding a column
	// that already exists succeeds.
	DDL []string
}

const (
	ddlMigrations = `CREATE TABLE IF NOT EXISTS quorate_migrations(component TEXT NOT NULL,version BIGINT NOT NULL,PRIMARY KEY(component,version))`
	sqlVersion    = `SELECT max(quorate_migrations.version) AS version FROM quorate_migrations WHERE quorate_migrations.component=?`
	// The key lets one of those who start at once do the step: the others are
	// refused, on PostgreSQL after they have waited for its end.
	sqlClaim = `INSERT INTO quorate_migrations(component,version) VALUES(?,?)`
)

// Run applies the migration steps that the database does not have yet. component is your name for
// the set of tables, under which their version is recorded.
//
// Each step is applied and recorded in one transaction, so it takes effect completely and once.
// Several processes may call Run concurrently. It writes nothing if the tables are up to date.
//
// Run blocks until the tables are ready or ctx ends. It can fail with [ErrSteps], a [*NewerError]
// or an error from the engine.
func Run(ctx context.Context, eng engine.Engine, component string, steps []Step) error {
	if component == "" {
		return fmt.Errorf("%w: the component has no name", ErrSteps)
	}
	for i, s := range steps {
		if s.Version != i+1 {
			return fmt.Errorf("%w of %s: step %d has the version %d", ErrSteps, component, i+1, s.Version)
		}
	}
	pause := backoff.NewExponentialBackOff(backoff.WithInitialInterval(10*time.Millisecond), backoff.WithMaxInterval(time.Second), backoff.WithMaxElapsedTime(0))
	refusals, last := 0, 0
	for {
		at, err := version(ctx, eng, component)
		if err != nil {
			return fmt.Errorf("read the schema version of %s: %w", component, err)
		}
		switch {
		case at > len(steps):
			return &NewerError{Component: component, Found: at, Known: len(steps)}
		case at == len(steps):
			return nil
		}
		if at > last { // whoever did that step, the refusals were not of this one
			refusals, last = 0, at
		}
		if err = apply(ctx, eng, component, steps[at]); err == nil {
			continue
		}
		// Others may have done the step, or a request without an answer has: the
		// record tells. What is refused again and again is an error.
		if isRefusal(err) {
			refusals++
		} else if engine.OutcomeOf(err) == engine.NotApplied {
			refusals = maxRefusals
		}
		if refusals >= maxRefusals || !retry.Sleep(ctx, pause.NextBackOff()) {
			return fmt.Errorf("migrate %s to version %d: %w", component, steps[at].Version, err)
		}
	}
}

// maxRefusals bounds how often a step is tried that the database refuses.
const maxRefusals = 4

// version returns the newest step on record, 0 if there is none.
func version(ctx context.Context, eng engine.Engine, component string) (int, error) {
	ask := []engine.Statement{{SQL: sqlVersion, Args: []engine.Value{engine.Text(component)}}}
	results, err := eng.Query(ctx, engine.Linearizable, ask)
	if isRefusal(err) { // there is no such table
		if err := eng.Define(ctx, []string{ddlMigrations}); err != nil {
			return 0, err
		}
		results, err = eng.Query(ctx, engine.Linearizable, ask)
	}
	if err != nil {
		return 0, err
	}
	if len(results) != 1 || results[0].Len() != 1 {
		return 0, &engine.Error{Op: "query", Outcome: engine.NotApplied, Reason: engine.ErrProtocol, Err: errors.New("the query for the schema version did not return exactly one row")}
	}
	at, _ := results[0].Row(0)[0].Int()
	return int(at), nil
}

// apply does one step together with its record.
func apply(ctx context.Context, eng engine.Engine, component string, s Step) error {
	stmts := make([]engine.Statement, 0, len(s.DDL)+1)
	stmts = append(stmts, engine.Statement{SQL: sqlClaim, Args: []engine.Value{engine.Text(component), engine.Int(int64(s.Version))}})
	for _, ddl := range s.DDL {
		stmts = append(stmts, engine.Statement{SQL: ddl})
	}
	_, err := eng.Exec(ctx, stmts)
	var refused *engine.StatementError
	if !errors.As(err, &refused) || refused.Index == 0 {
		return err
	}
	// Tables may be there from before their steps were on record, with a column
	// that the step adds: Define takes that for done.
	if define := eng.Define(ctx, repeatable(eng.Traits().Dialect, s.DDL)); define != nil {
		return define
	}
	_, err = eng.Exec(ctx, stmts[:1])
	return err
}

var addColumn = regexp.MustCompile(`(?i)^(\s*ALTER\s+TABLE\s+\S+\s+ADD\s+COLUMN\s+)(IF\s+NOT\s+EXISTS\s+)?`)

// repeatable lets PostgreSQL add a column that exists. The other engines do so by themselves.
func repeatable(d engine.Dialect, ddl []string) []string {
	if d != engine.PostgreSQL {
		return ddl
	}
	out := make([]string, len(ddl))
	for i, sql := range ddl {
		out[i] = addColumn.ReplaceAllString(sql, "${1}IF NOT EXISTS ")
	}
	return out
}

func isRefusal(err error) bool {
	var refused *engine.StatementError
	return errors.As(err, &refused)
}
