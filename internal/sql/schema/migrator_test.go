package schema

import (
	"context"
	"errors"
	"log/slog"
	"testing"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// fakeEngine lets a test answer each request. It counts them from 1.
type fakeEngine struct {
	engine.Engine
	query  func(stmts []engine.Statement) ([]engine.Result, error)
	exec   func(n int, stmts []engine.Statement) ([]engine.Result, error)
	define func(n int, ddl []string) error

	execs, defines int
}

func (e *fakeEngine) Traits() engine.Traits { return engine.Traits{Name: "fake"} }

func (e *fakeEngine) Query(_ context.Context, _ engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	return e.query(stmts)
}

func (e *fakeEngine) Exec(_ context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.execs++
	return e.exec(e.execs, stmts)
}

func (e *fakeEngine) Define(_ context.Context, ddl []string) error {
	e.defines++
	return e.define(e.defines, ddl)
}

func ensure(ctx context.Context, eng engine.Engine) error {
	m := Migrator{Engine: eng, Query: eng.Query, Log: slog.New(slog.DiscardHandler)}
	return m.Ensure(ctx)
}

func rowsOf(columns []string, values ...engine.Value) []engine.Result {
	return []engine.Result{{Columns: columns, Values: values}}
}

func fakeUnknown() error {
	return &engine.Error{Op: "exec", Outcome: engine.Unknown, Reason: engine.ErrUnavailable}
}

func fakeRefusal(reason error) error {
	return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: reason}
}

// nothingThere answers the questions about the schema with nothing.
func nothingThere([]engine.Statement) ([]engine.Result, error) {
	return rowsOf([]string{"name"}), nil
}

// allThere answers that everything is there, but no version on record.
func allThere(stmts []engine.Statement) ([]engine.Result, error) {
	if stmts[0].SQL == sqlSchemaVersion {
		return rowsOf([]string{"version"}), nil
	}
	names := []engine.Value{}
	for _, column := range required {
		names = append(names, engine.Text(column))
	}
	for _, o := range schemaOf(engine.SQLite) {
		names = append(names, engine.Text(o.name))
	}
	return rowsOf([]string{"name"}, names...), nil
}

func TestEnsureGivesUpOnASchemaThatDoesNotStay(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		eng := &fakeEngine{query: nothingThere, define: func(int, []string) error { return nil }}
		if err := ensure(t.Context(), eng); !errors.Is(err, engine.ErrSchema) {
			t.Errorf("%v", err)
		}
	})
}

func TestEnsureDefinesAgainWhatMayNotBeThere(t *testing.T) {
	refused := &engine.Error{Op: "define", Outcome: engine.NotApplied, Err: &engine.StatementError{Message: "no such column"}}
	for name, c := range map[string]struct {
		err   error
		again bool
	}{
		"unknown": {fakeUnknown(), true}, "refused": {refused, true}, "unavailable": {fakeRefusal(engine.ErrUnavailable), false}, "unauthorized": {fakeRefusal(engine.ErrUnauthorized), false},
	} {
		faketime.Test(t, func(t *testing.T) {
			there := nothingThere
			eng := &fakeEngine{}
			eng.query = func(stmts []engine.Statement) ([]engine.Result, error) { return there(stmts) }
			eng.define = func(n int, ddl []string) error {
				if n == 1 {
					return c.err
				}
				there = allThere
				return nil
			}
			eng.exec = func(_ int, stmts []engine.Statement) ([]engine.Result, error) {
				return make([]engine.Result, len(stmts)), nil
			}
			err := ensure(t.Context(), eng)
			if c.again && (err != nil || eng.defines != 2) || !c.again && (!errors.Is(err, c.err) || eng.defines != 1) {
				t.Errorf("%s: %v after %d definitions", name, err, eng.defines)
			}
		})
	}
}

func TestEnsureStopsWhenItsContextEnds(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		eng := &fakeEngine{query: allThere, define: func(int, []string) error { return nil }}
		eng.exec = func(n int, _ []engine.Statement) ([]engine.Result, error) {
			if n == 3 {
				cancel()
			}
			return nil, fakeUnknown()
		}
		if err := ensure(ctx, eng); !errors.Is(err, engine.ErrOutcomeUnknown) || eng.execs != 3 {
			t.Errorf("%v after %d requests", err, eng.execs)
		}
	})
}
