package actor

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// A web handler commits with the context of its request, answers 202 and returns:
// what it has accepted is stored, or reported.
func TestHandlerThatAnswersAndReturns(t *testing.T) {
	testkit.SlowConcurrent(t)
	check := func(t *testing.T, s *Store, failed func() []Failure) {
		const orders = 300
		web := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, _, err := s.Save(r.Context(), execution(r.FormValue("id"))).Poll(); err != nil {
				http.Error(w, err.Error(), http.StatusServiceUnavailable)
				return
			}
			w.WriteHeader(http.StatusAccepted)
		}))
		defer web.Close()
		var wg sync.WaitGroup
		for _, id := range append(ids("order", orders), "order-7") {
			wg.Go(func() {
				res, err := web.Client().Post(web.URL+"?id="+id, "", nil)
				if err != nil {
					t.Error(err)
					return
				}
				res.Body.Close()
				if res.StatusCode != http.StatusAccepted {
					t.Errorf("%s: status %d", id, res.StatusCode)
				}
			})
		}
		wg.Wait()
		web.Client().CloseIdleConnections()
		mustClose(t, s)
		page, err := s.Sync().List(t.Context(), store.ListQuery{Limit: orders + 1})
		if err != nil || len(page.Items) != orders {
			t.Errorf("%d of %d orders are stored, %v", len(page.Items), orders, err)
		}
		if f := failed(); len(f) != 1 || f[0].Op != "commit" || f[0].ID != "order-7" {
			t.Errorf("reported %+v, want the order that came twice", f)
		} else {
			checkErr(t, f[0].Err, store.ErrConflict)
		}
	}
	hook := func() (Option, func() []Failure) {
		var mu sync.Mutex
		var failed []Failure
		return WithOnFailure(func(_ context.Context, f Failure) {
				mu.Lock()
				defer mu.Unlock()
				failed = append(failed, f)
			}), func() []Failure {
				mu.Lock()
				defer mu.Unlock()
				return failed
			}
	}
	t.Run("sqlite", func(t *testing.T) {
		eng, err := sqlite.Open(t.TempDir() + "/orders.db")
		if err != nil {
			t.Fatal(err)
		}
		defer eng.Close()
		opt, failed := hook()
		check(t, newStore(t, eng, opt), failed)
	})
	t.Run("rqlite", func(t *testing.T) {
		c, open := newCluster(t)
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.Slow(20*time.Millisecond, 0))
		opt, failed := hook()
		check(t, open(opt), failed)
	})
}

type tenant struct{}

// Failures that nobody looked at are logged, many in one line; those that a caller
// has seen are not. The hook gets each of them once, with the values of its context.
func TestFailuresAreReported(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		var mu sync.Mutex
		var got []Failure
		f := newFake(t)
		s := newStore(t, f, WithLogger(slog.New(slog.NewTextHandler(&out, nil))), WithOnFailure(func(ctx context.Context, f Failure) {
			if ctx.Value(tenant{}) != "t" || ctx.Err() != nil {
				t.Errorf("%+v: a context with %v, %v", f, ctx.Value(tenant{}), ctx.Err())
			}
			mu.Lock()
			defer mu.Unlock()
			got = append(got, f)
			if f.Op == "update" {
				panic("in the hook")
			}
		}))
		ctx, cancel := context.WithCancel(context.WithValue(t.Context(), tenant{}, "t"))
		await(t, s.Save(ctx, execution("a")))
		for range 10 {
			wantErr(t, s.Save(ctx, execution("a")), store.ErrConflict)
		}
		pass(2 * failurePeriodLength)
		synctest.Wait()
		if out.Len() > 0 {
			t.Errorf("logged what was seen:\n%s", &out)
		}
		for range 5 {
			s.Save(ctx, execution("a"))
		}
		seen := s.Save(ctx, execution("a"))
		s.AckOutbox(ctx, make([]int64, 200_000)...) // refused
		synctest.Wait()
		cancel()
		wantErr(t, seen, store.ErrConflict)
		pass(2 * failurePeriodLength)
		synctest.Wait()
		if log := out.String(); strings.Count(log, "\n") != 1 || !strings.Contains(log, "count=6") {
			t.Errorf("logged:\n%s", log)
		}
		kinds := make(map[string]int)
		for _, f := range got {
			kinds[f.Op+" "+f.ID]++
		}
		if len(kinds) != 2 || kinds["commit a"] != 16 || kinds["acknowledge "] != 1 {
			t.Errorf("reported %v", kinds)
		}
		out.Reset()
		s.Update(context.WithValue(t.Context(), tenant{}, "t"), "none", count)
		mustClose(t, s)
		if log := out.String(); strings.Count(log, "\n") != 2 || !strings.Contains(log, "in the hook") || !strings.Contains(log, "not found") {
			t.Errorf("logged at the end:\n%s", log)
		}
	})
}

// In an outage every error says why, whether the operation was queued, in flight, or
// left by its caller; and what was surely not applied is not called unknown.
func TestOutageSaysWhy(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t)
		s := open(WithInFlight(2, 2))
		create(t, s, "a")
		c.Inject(rqlitetest.Match{}, rqlitetest.NoLeader())
		pass(2 * time.Second) // so that it is known

		ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
		defer cancel()
		_, err := s.Sync().Save(ctx, execution("sync"))
		checkErr(t, err, store.ErrUnavailable, engine.ErrNoLeader, engine.ErrNotApplied)

		var commits []*CommitFuture
		var loads []*Future[*store.Execution]
		var updates []*UpdateFuture
		for i, id := range ids("e", 150) { // over a minute, so that many are queued for long
			commits = append(commits, s.Save(t.Context(), execution(id)))
			loads = append(loads, s.Load(t.Context(), id))
			updates = append(updates, s.Update(t.Context(), "a", count))
			if i%50 == 0 {
				short, cancel := context.WithTimeout(t.Context(), 3*time.Second)
				_, err := commits[i].Await(short)
				checkErr(t, err, ErrPending, context.DeadlineExceeded, store.ErrUnavailable, engine.ErrNoLeader, store.ErrOutcomeUnknown)
				_, err = loads[i].Await(short)
				checkErr(t, err, ErrPending, context.DeadlineExceeded, store.ErrUnavailable, engine.ErrNoLeader, engine.ErrNotApplied)
				cancel()
			}
			pass(400 * time.Millisecond)
		}
		for i := range commits {
			wantErr(t, commits[i], store.ErrUnavailable, engine.ErrNoLeader, engine.ErrNotApplied)
			wantErr(t, loads[i], store.ErrUnavailable, engine.ErrNoLeader, engine.ErrNotApplied)
			wantErr(t, updates[i], store.ErrUnavailable, engine.ErrNoLeader, engine.ErrNotApplied)
			if t.Failed() {
				t.Fatalf("operation %d", i)
			}
		}
		c.ClearFaults()
		pass(5 * time.Second)
		await(t, s.Save(t.Context(), execution("after")))
		mustClose(t, s)
	})
}

// The identical commit is sent again after its answer was lost for good, while the
// first request still waits in the network; it is applied once.
func TestSettleOnACluster(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		c, open := newCluster(t)
		s := open()
		create(t, s, "a")
		loaded := await(t, s.Load(t.Context(), "a"))
		for name, fault := range map[string]rqlitetest.Action{
			"applied, the answer lost": rqlitetest.ResetApplied(),
			"never read":               rqlitetest.Reset(),
			"slow":                     rqlitetest.Slow(10*time.Second, 0),
		} {
			event, err := store.NewEvent(name, nil)
			if err != nil {
				t.Fatal(err)
			}
			cut := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, fault)
			first := s.Commit(t.Context(), &store.Commit{Execution: loaded, Emits: []store.Emit{{Event: event}}})
			ctx, cancel := context.WithTimeout(t.Context(), time.Second)
			_, err = first.Await(ctx)
			cancel()
			var unknown *store.UnknownError
			if !errors.As(err, &unknown) {
				t.Fatalf("%s: %v", name, err)
			}
			again := s.Settle(t.Context(), unknown)
			cut.Remove()
			if a, b := await(t, first), await(t, again); a.Token != b.Token || a.Version != loaded.Version+1 || b.Version != a.Version {
				t.Errorf("%s: %+v, then %+v", name, a, b)
			}
			loaded = await(t, s.Load(t.Context(), "a"))
		}
		if n := len(await(t, s.PendingOutbox(t.Context(), store.OutboxQuery{Limit: 100}))); n != 3 {
			t.Errorf("%d events of 3 commits", n)
		}
		mustClose(t, s)
	})
}

func TestFailuresThatAreAwaitedALittleLaterAreNotLogged(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		ctx, s := t.Context(), newStore(t, newFake(t), WithLogger(slog.New(slog.NewTextHandler(&out, nil))))
		await(t, s.Save(ctx, execution("a")))
		for began := time.Now(); time.Since(began) < 3*failurePeriodLength; {
			future := s.Save(ctx, execution("a"))
			pass(230 * time.Millisecond)
			wantErr(t, future, store.ErrConflict)
		}
		mustClose(t, s)
		if out.Len() > 0 {
			t.Errorf("logged:\n%s", &out)
		}
	})
}
