// Package declared enables tables, and triggers on executions, for the definitions that ask for them. A database in which
// nothing is declared has neither.
//
// A [Set] describes them as data. Its triggers serve all of its definitions, because a trigger for each definition would
// slow down every commit once for each. On SQLite they look a definition up in [Set.List]. On PostgreSQL they contain the
// definitions, because a writer at REPEATABLE READ might not see a new row of that table.
package declared

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Set is the tables and triggers of one feature.
type Set struct {
	// Component has the tables. It is not in [migration.All].
	Component migration.Component
	// List is the table whose column definition_id names the declared definitions, in any number of rows each.
	List string
	// SQLite has the triggers for that dialect.
	SQLite []Trigger
	// SQLiteView is a view that those triggers need, or zero. It comes and goes with them.
	SQLiteView Trigger
	// Function is what PostgreSQL calls after a row of a declared definition is inserted, deleted or updated. TG_ARGV has
	// the definitions. After an update, it may be that only one of OLD and NEW is of a declared definition. It is also
	// called once before a TRUNCATE, without a row.
	//
	// It never sees the placeholders of a joint, which have no definition. It does see the rows that a losing joint
	// creates and deletes again.
	Function migration.Definer
	// Columns are those whose update calls Function, separated by commas.
	Columns string
	// Marker is a text that the function and the first trigger of SQLite contain, and those of an earlier release lack.
	// [Set.Enable] replaces triggers without it. It is empty if they have never changed.
	Marker string
}

// Trigger is a trigger of SQLite.
type Trigger struct {
	Name string
	// Text is what follows the name, as in "AFTER INSERT ON executions WHEN ... BEGIN ... END".
	Text string
}

// All lists the sets.
var All = []*Set{Keys, SortedKeys, Watch}

// Change is a declaration or its withdrawal.
type Change struct {
	// Statements add rows to [Set.List], or remove them. They must be idempotent.
	Statements []engine.Statement
	// Command is how an operator makes the change, as in "quorate migrate -watch device". Errors name it. It is empty
	// if that command is the caller, which waits for its lock until the context ends.
	Command string
}

// patience is how long a service asks PostgreSQL for the lock on executions. Each request holds up the writers for at
// most 400 ms, and none succeeds while longer transactions keep overlapping.
const patience = 5 * time.Second

// Enable creates the tables if they are missing, and runs the statements of a declaration. When it returns nil, the
// triggers see every write to the declared definitions that has not committed yet. Any number of processes may call it
// at once.
//
// The error is [engine.ErrSchema] if the role lacks a right, or if PostgreSQL did not grant the lock. After an error, the
// rows may be stored without the triggers, so a row alone does not show that a declaration is in force.
func (s *Set) Enable(ctx context.Context, eng engine.Engine, c Change) error {
	if err := s.CreateTables(ctx, eng, c); err != nil {
		return err
	}
	_, err := eng.Exec(enginectx.ByIndex.Mark(ctx), c.Statements)
	if err == nil {
		err = s.repair(ctx, eng, c)
	}
	return c.explain(err)
}

// CreateTables is the first step of [Set.Enable]. It ignores the statements of c.
func (s *Set) CreateTables(ctx context.Context, eng engine.Engine, c Change) error {
	err := errIfRestoring(ctx, eng)
	if err == nil {
		err = s.withRights().Run(ctx, eng)
	}
	return c.explain(err)
}

// errIfRestoring refuses a table of executions whose rows pg_restore may still be copying, which it does before it creates
// the indexes. A trigger could make that copy fail, and so leave the table empty.
func errIfRestoring(ctx context.Context, eng engine.Engine) error {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return nil
	}
	rows, err := read(ctx, eng, `SELECT 1 AS one FROM pg_index WHERE indrelid=to_regclass('executions') AND indisunique`)
	if err == nil && len(rows) == 0 {
		return fmt.Errorf("%w: the table executions is missing or has no primary key, as during a restore", engine.ErrSchema)
	}
	return err
}

// Withdraw runs the statements of a withdrawal, and takes the definitions that are left without a row out of the
// triggers. With the last definition it drops them. It does nothing if the tables are missing, and fails like Enable.
func (s *Set) Withdraw(ctx context.Context, eng engine.Engine, c Change) error {
	exists, err := s.Exists(ctx, eng)
	if !exists {
		return err
	}
	_, err = eng.Exec(enginectx.ByIndex.Mark(ctx), c.Statements)
	if err == nil {
		err = c.withPatience(ctx, eng, s.narrow)
	}
	return c.explain(err)
}

// repair creates the triggers if a declared definition lacks them, or if they are outdated. Whatever they should have written
// meanwhile is still missing.
func (s *Set) repair(ctx context.Context, eng engine.Engine, c Change) error {
	definitions, err := s.Definitions(ctx, eng)
	for _, d := range definitions {
		if !d.HasTriggers || d.isOutdated {
			return c.withPatience(ctx, eng, s.install)
		}
	}
	return err
}

// Drop removes the triggers and the tables, with all declarations.
func (s *Set) Drop(ctx context.Context, eng engine.Engine) error {
	exists, err := s.Exists(ctx, eng)
	if !exists {
		return err
	}
	ddl := s.dropTriggers(eng.Traits().Dialect)
	for _, table := range s.Component.Tables() {
		ddl = append(ddl, `DROP TABLE IF EXISTS `+table)
	}
	return eng.Define(ctx, append(ddl, `DELETE FROM quorate_migrations WHERE component='`+s.Component.Name+`'`))
}

// Definition is a declared definition.
type Definition struct {
	ID string
	// HasTriggers tells that all triggers are present, and serve the definition.
	HasTriggers bool

	isOutdated bool
}

// Definitions returns the declared definitions in order. There are none if the tables are missing.
func (s *Set) Definitions(ctx context.Context, eng engine.Engine) (all []Definition, err error) {
	exists, err := s.Exists(ctx, eng)
	if !exists {
		return nil, err
	}
	dialect := eng.Traits().Dialect
	rows, err := read(ctx, eng, `SELECT d.definition_id AS id,CASE WHEN `+s.HasTriggers(dialect, "d.definition_id")+` THEN 1 ELSE 0 END AS served,`+
		`CASE WHEN `+s.IsOutdated(dialect)+` THEN 1 ELSE 0 END AS outdated FROM (SELECT DISTINCT definition_id FROM `+s.List+`) d ORDER BY 1`)
	for _, row := range rows {
		all = append(all, Definition{row.Text(0), row.Int(1) == 1, row.Int(2) == 1})
	}
	return all, err
}

// Exists reports whether the database has the tables.
func (s *Set) Exists(ctx context.Context, eng engine.Engine) (bool, error) {
	sql := `SELECT 1 AS one FROM sqlite_master WHERE type='table' AND name='` + s.List + `'`
	if eng.Traits().Dialect == engine.PostgreSQL {
		sql = `SELECT 1 AS one WHERE to_regclass('` + s.List + `') IS NOT NULL`
	}
	rows, err := read(ctx, eng, sql)
	return len(rows) > 0, err
}

// withRights returns the component, which on PostgreSQL also gives its new tables the rights of executions.
func (s *Set) withRights() migration.Component {
	c := s.Component
	c.Upgrade = func(ctx context.Context, eng engine.Engine) error {
		if s.Component.Upgrade != nil {
			if err := s.Component.Upgrade(ctx, eng); err != nil {
				return err
			}
		}
		if eng.Traits().Dialect != engine.PostgreSQL {
			return nil
		}
		var ddl []string
		for _, table := range c.Tables() {
			ddl = append(ddl, migration.GrantLikeExecutions(table))
		}
		return eng.Define(ctx, append(ddl, migration.SettleRights(c.Tables())...))
	}
	return c
}

// AwaitWriters returns when the writes to executions that are in flight have ended. It fails like [Set.Enable].
func (c Change) AwaitWriters(ctx context.Context, eng engine.Engine) error {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return nil // There is only one writer at a time.
	}
	return c.explain(c.withPatience(ctx, eng, func(ctx context.Context, eng engine.Engine) error {
		return eng.Define(ctx, []string{`DO $$BEGIN LOCK TABLE executions IN SHARE MODE; END$$`})
	}))
}

// withPatience runs a change of the triggers, and ends it if a service has asked for the lock for long enough.
func (c Change) withPatience(ctx context.Context, eng engine.Engine, change func(context.Context, engine.Engine) error) error {
	if c.Command == "" || eng.Traits().Dialect != engine.PostgreSQL {
		return change(ctx, eng)
	}
	limited, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	err := change(limited, eng)
	if err != nil && limited.Err() != nil && ctx.Err() == nil {
		return fmt.Errorf("%w: could not lock the table executions within %v to change its triggers: run %q, which keeps trying (%v)", engine.ErrSchema, patience, c.Command, err)
	}
	return err
}

// explain names the command in the error of a role that lacks a right.
func (c Change) explain(err error) error {
	var cause *engine.Error
	if c.Command != "" && errors.Is(err, engine.ErrUnauthorized) && errors.As(err, &cause) {
		return fmt.Errorf("%w: run %q as a user who may change the tables: %w", engine.ErrSchema, c.Command, cause)
	}
	return err
}

func read(ctx context.Context, eng engine.Engine, sql string) ([]query.Row, error) {
	results, err := eng.Query(enginectx.ByIndex.Mark(ctx), engine.Linearizable, []engine.Statement{{SQL: sql}})
	return query.RowsOf(results...), err
}
