package bounds

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/store/engine"
)

// request is a call that runs statements.
type request func(context.Context, []engine.Statement) ([]engine.Result, error)

// wrapped is an engine whose requests go through around. It does not notify, so its users poll.
type wrapped struct {
	engine.Transactor
	around func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error)
	// other runs the calls without statements.
	other func(ctx context.Context, call func(context.Context) error) error
}

func directly(ctx context.Context, call func(context.Context) error) error { return call(ctx) }

func (e *wrapped) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	return e.around(ctx, stmts, e.Transactor.Exec)
}

func (e *wrapped) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	return e.around(ctx, stmts, func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		return e.Transactor.Query(ctx, level, stmts)
	})
}

func (e *wrapped) Define(ctx context.Context, ddl []string) error {
	return e.other(ctx, func(ctx context.Context) error { return e.Transactor.Define(ctx, ddl) })
}

func (e *wrapped) Ping(ctx context.Context) error { return e.other(ctx, e.Transactor.Ping) }

// Close leaves the engine to the test that opened it.
func (e *wrapped) Close() error { return nil }

func (e *wrapped) Begin(ctx context.Context) (engine.Tx, error) {
	tx := &wrappedTx{e: e}
	err := e.other(ctx, func(ctx context.Context) (err error) { tx.inner, err = e.Transactor.Begin(ctx); return err })
	if err != nil {
		return nil, err
	}
	return tx, nil
}

type wrappedTx struct {
	e     *wrapped
	inner engine.Tx
}

func (tx *wrappedTx) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	return tx.e.around(ctx, stmts, tx.inner.Exec)
}

func (tx *wrappedTx) Commit(ctx context.Context) error { return tx.e.other(ctx, tx.inner.Commit) }

func (tx *wrappedTx) Rollback() {
	_ = tx.e.other(context.Background(), func(context.Context) error { tx.inner.Rollback(); return nil })
}

// keepingStatistics makes the statements of package statistics find and change nothing.
func keepingStatistics(eng engine.Engine) engine.Engine {
	around := func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error) {
		stmts = slices.Clone(stmts)
		for i := range stmts {
			if stmts[i].Name == "statistics" {
				stmts[i].SQL = `SELECT 1 WHERE false`
			}
		}
		return next(ctx, stmts)
	}
	return &wrapped{eng.(engine.Transactor), around, directly}
}

// requiringMarks fails the test for a statement that looks for rows without enginectx.ByIndex. Behind a pooler it
// would not keep its bound.
func requiringMarks(t *testing.T, eng engine.Engine) engine.Engine {
	// These are the test's own, or read the small table of versions.
	exempt := []string{ownStatement, "view of jobs", "SELECT quorate_migrations", "INSERT quorate_migrations"}
	around := func(ctx context.Context, stmts []engine.Statement, next request) ([]engine.Result, error) {
		for _, st := range stmts {
			if len(st.Args) > 0 && !enginectx.ByIndex.In(ctx) && !slices.Contains(exempt, identify(st)) {
				t.Errorf("%q is sent without enginectx.ByIndex.Mark: %.200s", identify(st), st.SQL)
			}
		}
		return next(ctx, stmts)
	}
	return &wrapped{eng.(engine.Transactor), around, directly}
}

// outside lets an engine be used in a bubble of fake time, whose clock is the database's too. That
// clock stands still while the engine works, so a slow machine changes nothing.
func outside(t *testing.T, eng engine.Engine) engine.Engine {
	calls := make(chan func())
	t.Cleanup(func() { close(calls) })
	go func() {
		for call := range calls {
			go call()
		}
	}()
	other := func(ctx context.Context, call func(context.Context) error) (err error) {
		if ctx.Err() != nil {
			return &engine.Error{Op: "request", Outcome: engine.NotApplied, Err: context.Cause(ctx)}
		}
		var done sync.Mutex // a channel would belong to the bubble
		done.Lock()
		calls <- func() { defer done.Unlock(); err = call(context.Background()) }
		done.Lock()
		defer done.Unlock()
		return err
	}
	around := func(ctx context.Context, stmts []engine.Statement, next request) (results []engine.Result, err error) {
		now := time.Now()
		stmts = slices.Clone(stmts)
		for i := range stmts {
			stmts[i].Args = slices.Clone(stmts[i].Args)
			for k, v := range stmts[i].Args {
				stmts[i].Args[k] = v.At(now)
			}
		}
		err = other(ctx, func(ctx context.Context) error { results, err = next(ctx, stmts); return err })
		if err == nil && len(stmts) == 1 && stmts[0].Name == "clock" { // the server is in the same time
			results[0].Values = []engine.Value{engine.Int(now.UnixMilli())}
		}
		return results, err
	}
	w := &wrapped{eng.(engine.Transactor), around, other}
	if eng.Traits().Name == onRqlite {
		return struct{ engine.Engine }{w} // it has no interactive transactions
	}
	return w
}
