package rivals_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const ms = time.Millisecond

func pass(d time.Duration) { <-time.After(d) }

// fixture is the engine of one requester. It counts writes, and can refuse them or let them hang.
type fixture struct {
	engine.Engine
	t         *testing.T
	st        *store.Store
	requester *rivals.Requester
	version   int64

	writes         atomic.Int64
	refuses, hangs atomic.Bool
}

func run(t *testing.T, test func(*testing.T, *fixture)) {
	faketime.Test(t, func(t *testing.T) {
		st, err := store.Open(t.Context(), sqlite.File(":memory:"))
		if err != nil {
			t.Fatal(err)
		}
		defer st.Close()
		f := &fixture{Engine: st.Engine(), t: t, st: st}
		f.requester = rivals.NewRequester(f)
		defer f.requester.Close(t.Context())
		test(t, f)
	})
}

func (f *fixture) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	f.writes.Add(1)
	if f.refuses.Load() {
		return nil, engine.ErrUnauthorized
	}
	if f.hangs.Load() {
		<-ctx.Done()
		return nil, ctx.Err()
	}
	return f.Engine.Exec(ctx, stmts)
}

// loseFor reports a series of conflicts on "a".
func (f *fixture) loseFor(length time.Duration) {
	for start := time.Now(); time.Since(start) < length; pass(70 * ms) {
		f.version++
		f.requester.Lost("a", f.version)
	}
}

// want checks whether another requester sees a request for "a", and how many rows there are.
func (f *fixture) want(isRequested bool, rows int64) {
	f.t.Helper()
	got := rivals.NewRequester(f.Engine).ReadOthers(f.t.Context()).Has("a")
	count, err := query.First(f.t.Context(), f.st, "count", `SELECT count(*) FROM quorate_replies`)
	if err != nil || got != isRequested || count.Int(0) != rows {
		f.t.Errorf("requested: %t, with %d rows and error %v; want %t with %d rows", got, count.Int(0), err, isRequested, rows)
	}
}

func (f *fixture) change(sql string) {
	if _, err := f.Engine.Exec(f.t.Context(), []engine.Statement{{SQL: sql}}); err != nil {
		f.t.Fatal(err)
	}
}

func TestRequestEndsWithItsCause(t *testing.T) {
	for name, end := range map[string]func(*rivals.Requester){
		"success": func(r *rivals.Requester) {
			r.Won("a")
			pass(101 * ms)
		},
		"giving up": func(*rivals.Requester) { pass(3101 * ms) },
		"closing":   func(r *rivals.Requester) { r.Close(context.Background()) },
	} {
		t.Run(name, func(t *testing.T) {
			run(t, func(t *testing.T, f *fixture) {
				f.loseFor(20 * time.Second)
				f.want(true, 1)
				if f.requester.ReadOthers(t.Context()).Has("a") {
					t.Error("the requester sees its own request")
				}
				end(f.requester)
				f.want(false, 0)
				pass(time.Hour)
				if writes := f.writes.Load(); writes > 24 {
					t.Errorf("%d writes, want one per second while the request lasts", writes)
				}
			})
		})
	}
}

func TestOrdinaryConflictsRequestNothing(t *testing.T) {
	for name, step := range map[string]func(f *fixture, n int64){
		"successes in between": func(f *fixture, _ int64) {
			f.loseFor(400 * ms)
			f.requester.Won("a")
		},
		"rare conflicts": func(f *fixture, n int64) {
			f.requester.Lost("a", n)
			pass(4 * time.Second)
		},
		"different executions": func(f *fixture, n int64) { f.requester.Lost(fmt.Sprint(n), n) },
		"duplicate creations":  func(f *fixture, _ int64) { f.requester.Lost("a", 0) },
		"one stale version":    func(f *fixture, _ int64) { f.requester.Lost("a", 7) },
	} {
		run(t, func(t *testing.T, f *fixture) {
			for n := range int64(20) {
				step(f, n+1)
				pass(100 * ms)
			}
			if writes := f.writes.Load(); writes > 0 {
				t.Errorf("%s: %d writes", name, writes)
			}
		})
	}
}

func TestRefusedRequestIsRepeated(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		f.refuses.Store(true)
		f.loseFor(2 * time.Second)
		f.want(false, 0)
		f.refuses.Store(false)
		f.loseFor(time.Second)
		f.want(true, 1)
	})
}

func TestAbandonedRowExpiresAndIsDeleted(t *testing.T) {
	run(t, func(t *testing.T, f *fixture) {
		f.loseFor(time.Second)
		f.hangs.Store(true)
		start := time.Now()
		f.loseFor(1050 * ms)
		f.requester.Close(t.Context())
		if took := time.Since(start); took > 1300*ms {
			t.Errorf("the conflicts and Close took %v", took)
		}
		pass(5 * time.Second)
		f.want(false, 1)

		f.requester = rivals.NewRequester(f.Engine)
		f.loseFor(time.Second)
		f.requester.Close(t.Context())
		f.want(false, 0)
	})
}

func TestImplausibleRowsAreIgnored(t *testing.T) {
	for _, damage := range []string{"expires=expires+3600000", "data='['"} {
		run(t, func(t *testing.T, f *fixture) {
			f.loseFor(time.Second)
			f.change("UPDATE quorate_replies SET " + damage)
			f.want(false, 1)
		})
	}
}

// An application's tests may share a store, and use it in bubbles of package synctest.
func TestStoreClosesAfterAConflictInABubble(t *testing.T) {
	st, err := store.Open(t.Context(), sqlite.File(":memory:"))
	if err != nil {
		t.Fatal(err)
	}
	faketime.Test(t, func(t *testing.T) {
		created, err := st.Save(t.Context(), store.NewExecution("order"))
		if err != nil {
			t.Fatal(err)
		}
		for _, want := range []error{nil, store.ErrConflict} {
			if _, err := st.Save(t.Context(), created.Execution()); !errors.Is(err, want) {
				t.Errorf("got %v, want %v", err, want)
			}
		}
	})
	if err := st.Close(); err != nil {
		t.Error(err)
	}
}

func TestRequesterOutlivesABubble(t *testing.T) {
	for _, length := range []time.Duration{ms, time.Second} {
		st, err := store.Open(t.Context(), sqlite.File(":memory:"))
		if err != nil {
			t.Fatal(err)
		}
		defer st.Close()
		f := &fixture{Engine: st.Engine(), t: t, st: st}
		f.requester = rivals.NewRequester(f)
		faketime.Test(t, func(*testing.T) { f.loseFor(length) })

		before := f.writes.Load()
		faketime.Test(t, func(*testing.T) { f.loseFor(3 * time.Second) })
		if f.writes.Load() == before {
			t.Error("in the next bubble, the requester asks for no turn")
		}
		f.requester.Close(t.Context())
		f.want(false, 0)
	}
}
