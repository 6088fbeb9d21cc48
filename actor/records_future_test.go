package actor

import (
	"context"
	"errors"
	"log/slog"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// anyFuture is a future of any type.
type anyFuture struct {
	await  func(context.Context) error
	cancel func() bool
	done   <-chan struct{}
}

func anyFutureOf[T any](f *Future[T]) anyFuture {
	return anyFuture{func(ctx context.Context) error { return errOf(f.Await(ctx)) }, f.Cancel, f.Done()}
}

func (f anyFuture) isDone() bool {
	select {
	case <-f.done:
		return true
	default:
		return false
	}
}

// typedCall starts a typed call. Calls with different ids do not share a read.
type typedCall func(ctx context.Context, invoices *Records[invoice], id string) anyFuture

// forEachTypedCall runs test in fake time for each call that returns a future. The store has the invoices "000" to "002",
// and room for two operations in each queue. Its requests wait at the gate.
func forEachTypedCall(t *testing.T, test func(t *testing.T, s *Store, g *gate, call typedCall, isWrite bool)) {
	calls := map[string]typedCall{
		"Load": func(ctx context.Context, r *Records[invoice], id string) anyFuture {
			return anyFutureOf(r.Load(ctx, id))
		},
		"List": func(ctx context.Context, r *Records[invoice], id string) anyFuture {
			return anyFutureOf(r.List(ctx, store.ListQuery{IDPrefix: id}))
		},
		"Save": func(ctx context.Context, r *Records[invoice], id string) anyFuture {
			return anyFutureOf(&r.Save(ctx, Record[invoice]{ID: "new " + id}).Future)
		},
		"Update": func(ctx context.Context, r *Records[invoice], id string) anyFuture {
			return anyFutureOf(r.Update(ctx, id, nextNumber))
		},
		"Upsert": func(ctx context.Context, r *Records[invoice], id string) anyFuture {
			return anyFutureOf(r.Upsert(ctx, "new "+id, nextNumber))
		},
	}
	for name, call := range calls {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				f, g := newFake(t), newGate()
				s := newStore(t, f, WithMaxPending(2, 0), WithInFlight(1, 1))
				defer mustClose(t, s)
				createNumbered(t, RecordsOf[invoice](s, "invoice"), "", 3)
				synctest.Wait()
				f.setScript(g.hold)
				test(t, s, g, call, name != "Load" && name != "List")
			})
		})
	}
}

func TestTypedCallsCanBeRefusedAndCancelled(t *testing.T) {
	forEachTypedCall(t, func(t *testing.T, s *Store, g *gate, call typedCall, _ bool) {
		ctx := t.Context()
		invoices := RecordsOf[invoice](s.Try(), "invoice")
		sent := call(ctx, invoices, "000")
		synctest.Wait()
		queued := call(ctx, invoices, "001")
		checkErr(t, call(ctx, invoices, "002").await(ctx), store.ErrOverloaded, engine.ErrNotApplied)
		if !queued.cancel() || !queued.isDone() {
			t.Error("a queued call was not cancelled")
		}
		checkErr(t, queued.await(ctx), ErrCancelled, engine.ErrNotApplied)
		g.open()
		if err := sent.await(ctx); err != nil || sent.cancel() || !queued.cancel() {
			t.Errorf("%v; afterwards Cancel reports %v, and %v for the cancelled call", err, sent.cancel(), queued.cancel())
		}
		synctest.Wait()
		page := await(t, invoices.List(ctx, store.ListQuery{}))
		hasEffect := func(r Record[invoice]) bool { return r.ID == "new 001" || r.ID == "001" && r.Value.Number != 1 }
		if slices.ContainsFunc(page.Items, hasEffect) {
			t.Errorf("the cancelled call was applied: %+v", page)
		}
	})
}

func TestTypedCallsOutliveAnAwait(t *testing.T) {
	forEachTypedCall(t, func(t *testing.T, s *Store, g *gate, call typedCall, isWrite bool) {
		f := call(t.Context(), RecordsOf[invoice](s, "invoice"), "000")
		brief, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		err := f.await(brief)
		checkErr(t, err, ErrPending, context.DeadlineExceeded)
		if errors.Is(err, store.ErrOutcomeUnknown) != isWrite {
			t.Errorf("the error has the wrong outcome: %v", err)
		}
		g.open()
		if err := f.await(t.Context()); err != nil {
			t.Error(err)
		}
	})
}

func TestTypedCallsHaveATimeLimit(t *testing.T) {
	forEachTypedCall(t, func(t *testing.T, s *Store, _ *gate, call typedCall, _ bool) {
		began := time.Now()
		checkErr(t, call(t.Context(), RecordsOf[invoice](s, "invoice"), "000").await(t.Context()), context.DeadlineExceeded)
		if took, limit := time.Since(began), s.Sync().TimeLimit(); took < limit || took > limit+time.Second {
			t.Errorf("the call failed after %v", took)
		}
	})
}

func TestCloseFinishesTypedCalls(t *testing.T) {
	forEachTypedCall(t, func(t *testing.T, s *Store, g *gate, call typedCall, _ bool) {
		ctx := t.Context()
		invoices := RecordsOf[invoice](s, "invoice")
		accepted := call(ctx, invoices, "000")
		time.AfterFunc(time.Second, g.open)
		mustClose(t, s)
		if !accepted.isDone() || accepted.await(ctx) != nil {
			t.Errorf("after Close, the call is done: %v; %v", accepted.isDone(), accepted.await(ctx))
		}
		checkErr(t, call(ctx, invoices, "001").await(ctx), store.ErrClosed)
	})
}

func TestCloseGivesUpOnTypedCalls(t *testing.T) {
	forEachTypedCall(t, func(t *testing.T, s *Store, _ *gate, call typedCall, _ bool) {
		invoices := RecordsOf[invoice](s, "invoice")
		sent := call(t.Context(), invoices, "000")
		synctest.Wait()
		queued := call(t.Context(), invoices, "001")
		brief, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		checkErr(t, s.Close(brief), context.DeadlineExceeded)
		if !sent.isDone() || !queued.isDone() {
			t.Fatal("a future is unresolved after Close")
		}
		checkErr(t, queued.await(t.Context()), store.ErrClosed, engine.ErrNotApplied)
	})
}

func TestDeleteOfARecordFailsAfterClose(t *testing.T) {
	s := newSQLite(t)
	invoices := RecordsOf[invoice](s, "invoice")
	createNumbered(t, invoices, "", 1)
	record := await(t, invoices.Load(t.Context(), "000"))
	mustClose(t, s)
	checkErr(t, invoices.Delete(t.Context(), record), store.ErrClosed)
}

func TestNoGoroutineWaitsForATypedFuture(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		f, g := held(t)
		s := newStore(t, f)
		defer mustClose(t, s)
		defer g.open()
		invoices := RecordsOf[invoice](s, "invoice")
		before := runtime.NumGoroutine()
		for _, id := range ids("i", 500) {
			invoices.Load(t.Context(), id)
			invoices.List(t.Context(), store.ListQuery{IDPrefix: id})
			invoices.Save(t.Context(), Record[invoice]{})
			invoices.Upsert(t.Context(), "counter", nextNumber)
		}
		synctest.Wait()
		if added := runtime.NumGoroutine() - before; added > 50 {
			t.Errorf("2,000 pending futures have %d goroutines", added)
		}
	})
}

func TestUnseenFailuresOfTypedCallsAreLogged(t *testing.T) {
	for _, isSeen := range []bool{true, false} {
		var log testkit.Buffer
		var mu sync.Mutex
		var reported []string
		s := newSQLite(t, WithLogger(slog.New(slog.NewTextHandler(&log, nil))), WithOnFailure(func(_ context.Context, f Failure) {
			mu.Lock()
			defer mu.Unlock()
			reported = append(reported, f.Op+" "+f.ID)
		}))
		ctx, invoices := t.Context(), RecordsOf[invoice](s, "invoice")
		for _, f := range []anyFuture{
			anyFutureOf(&invoices.Save(ctx, Record[invoice]{ID: "unloaded", Version: 1}).Future),
			anyFutureOf(invoices.Update(ctx, "missing", nextNumber)),
			anyFutureOf(invoices.Upsert(ctx, "without a function", nil)),
			anyFutureOf(invoices.Load(ctx, "missing")), // A failed read is not reported.
		} {
			<-f.done
			if isSeen {
				checkErr(t, f.await(ctx))
			}
		}
		mustClose(t, s)
		slices.Sort(reported)
		if !slices.Equal(reported, []string{"commit unloaded", "update missing", "update without a function"}) {
			t.Errorf("the callback got %q", reported)
		}
		if text := log.String(); isSeen && text != "" || !isSeen && !strings.Contains(text, "count=3") {
			t.Errorf("seen: %v; the log has %q", isSeen, text)
		}
	}
}
