package sqlite

import (
	"bytes"
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/ncruces/go-sqlite3"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// together runs n calls that all wait for one transaction to end, and returns their
// errors.
func together(t *testing.T, e *Engine, n int, call func(i int) error) []error {
	t.Helper()
	first := begin(t, e)
	errs := make([]error, n)
	var wg sync.WaitGroup
	for i := range n {
		wg.Go(func() { errs[i] = call(i) })
		synctest.Wait() // it is in line
	}
	first.Rollback()
	wg.Wait()
	return errs
}

// commits counts the transactions that change a database.
func commits(t *testing.T, e *Engine) *atomic.Int64 {
	t.Helper()
	e.writer.slot <- struct{}{}
	defer func() { <-e.writer.slot }()
	n := new(atomic.Int64)
	e.writer.conn.db.CommitHook(func() bool { n.Add(1); return true })
	return n
}

func TestWaitingCallsShareATransaction(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e := openKV(t, ":memory:")
		n := commits(t, e)
		for _, err := range together(t, e, 64, func(i int) error {
			res, err := e.Exec(t.Context(), []engine.Statement{st("INSERT INTO kv SELECT ?, count(*) FROM kv RETURNING v", fmt.Sprint(i))})
			if err == nil && res[0].Values[0] != engine.Int(int64(i)) {
				t.Errorf("call %d got %v", i, res[0].Values)
			}
			return err
		}) {
			must(t, err)
		}
		if n.Load() != 1 {
			t.Errorf("%d transactions", n.Load())
		}
	})
}

// In a shared transaction, the second call's parent would let the first one's orphan pass.
func TestACallThatAsksForItsOwnTransactionSharesNone(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e := openKV(t, ":memory:")
		must(t, e.Define(t.Context(), []string{
			"CREATE TABLE parents(id INTEGER PRIMARY KEY)",
			"CREATE TABLE children(id INTEGER REFERENCES parents DEFERRABLE INITIALLY DEFERRED)",
		}))
		calls := []engine.Statement{{Name: appsql.OwnName, SQL: "INSERT INTO children VALUES(1)"}, {SQL: "INSERT INTO parents VALUES(1)"}}
		errs := together(t, e, len(calls), func(i int) error {
			_, err := e.Exec(t.Context(), calls[i:i+1])
			return err
		})
		if errs[0] == nil || errs[1] != nil {
			t.Errorf("the orphan has got %v, and the parent %v", errs[0], errs[1])
		}
	})
}

func TestCallsThatShareATransactionFailAlone(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e := openKV(t, ":memory:")
		for i, err := range together(t, e, 20, func(i int) error {
			stmts := []engine.Statement{put(fmt.Sprint(i), 1)}
			if i%7 == 0 {
				stmts = append(stmts, stmts[0])
			}
			_, err := e.Exec(t.Context(), stmts)
			return err
		}) {
			if i%7 == 0 {
				wantStatement(t, err, 1)
			} else {
				must(t, err)
			}
		}
		if n := number(t, e, "SELECT count(*) FROM kv"); n != 17 {
			t.Errorf("%d rows, want 17", n)
		}
	})
}

// A lost commit is a statement that fails. If it sent each of the others into a transaction
// of its own, some conflicts would slow down everybody many times.
func TestACallThatFailsDoesNotPartTheOthers(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e := openKV(t, ":memory:")
		exec(t, e, put("taken", 1))
		n := commits(t, e)
		for i, err := range together(t, e, 64, func(i int) error {
			key := fmt.Sprint(i)
			if i%32 == 20 {
				key = "taken"
			}
			_, err := e.Exec(t.Context(), []engine.Statement{put(key, 1)})
			return err
		}) {
			if i%32 == 20 {
				wantStatement(t, err, 0)
			} else {
				must(t, err)
			}
		}
		if n.Load() > 10 {
			t.Errorf("%d transactions", n.Load())
		}
	})
}

// What may have been applied is never run again.
func TestCallsThatShareATransactionShareItsDoubt(t *testing.T) {
	for _, cause := range []error{sqlite3.ABORT, syscall.EIO} {
		e := openFaulty(t, new(bytes.Buffer))
		first := begin(t, e)
		errs := make(chan error)
		for i := range 5 {
			go func() {
				_, err := e.Exec(t.Context(), []engine.Statement{put(fmt.Sprint(i), 1)})
				errs <- err
			}()
			waitFor(e, i+1)
		}
		once := func() error { noFaults(); return cause }
		walSync.Store(&once)
		first.Rollback()
		for range 5 {
			wantErr(t, <-errs, engine.ErrOutcomeUnknown)
		}
	}
}

// waitFor returns when n calls wait for the writer.
func waitFor(e *Engine, n int) {
	for waiting := 0; waiting < n; yield() {
		e.writer.mu.Lock()
		waiting = len(e.writer.queue)
		e.writer.mu.Unlock()
	}
}

// Among calls that share a transaction, one has a statement without an end, and another
// does not want to wait for it.
func TestCallsThatShareATransactionLeaveAlone(t *testing.T) {
	testkit.SlowConcurrent(t)
	onEach(t, func(t *testing.T, e *Engine) {
		first := begin(t, e)
		type outcome struct {
			i   int
			err error
		}
		outcomes := make(chan outcome, 10)
		for i := range 10 {
			ctx, stmt := t.Context(), put(fmt.Sprint("key ", i), 1)
			cancel := func() {}
			switch i {
			case 3:
				ctx, cancel = context.WithTimeout(ctx, time.Second)
				stmt = st(endless)
			case 7:
				ctx, cancel = context.WithTimeout(ctx, 50*time.Millisecond)
			}
			go func() {
				defer cancel()
				_, err := e.Exec(ctx, []engine.Statement{stmt})
				outcomes <- outcome{i, err}
			}()
			waitFor(e, i+1)
		}
		first.Rollback()
		left := false
		for range 10 {
			switch o := <-outcomes; o.i {
			case 3:
				wantErr(t, o.err, context.DeadlineExceeded, engine.ErrNotApplied)
				if !left {
					t.Error("a call waited for a statement of another beyond its context")
				}
			case 7:
				wantErr(t, o.err, context.DeadlineExceeded, engine.ErrNotApplied)
				left = true
			default:
				must(t, o.err)
			}
		}
		if n := number(t, e, "SELECT count(*) FROM kv"); n != 8 {
			t.Errorf("%d rows, want 8", n)
		}
	})
}
