package storetest

import (
	"context"
	"fmt"
	"math"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/workspace"
)

const leaseKey = "run:Müller & 1"

func (w *wsEnv) acquires(ref workspace.Ref, holder string, ttl time.Duration, want bool) {
	w.Helper()
	got, err := w.ws.AcquireLease(w.ctx, ref, leaseKey, holder, ttl)
	w.must(err)
	w.equal("the lease for "+holder, got, want)
}

func (w *wsEnv) releases(holder string) {
	w.Helper()
	w.must(w.ws.ReleaseLease(w.ctx, ws1, leaseKey, holder))
}

var wsLeaseCases = []workspaceCase{
	{promise: "a lease has one holder until it expires or is released", run: func(w *wsEnv) {
		w.releases("a")
		w.acquires(ws1, "a", math.MaxInt64, true)
		w.releases("b")
		w.acquires(ws1, "b", time.Minute, false)
		w.acquires(ws1, "a", time.Minute, true)
		w.clock.advance(time.Minute - time.Microsecond)
		w.acquires(ws1, "b", time.Minute, false)
		w.clock.advance(time.Microsecond)
		w.acquires(ws1, "b", time.Minute, true)
		w.acquires(ws1, "a", time.Minute, false)
		w.must(w.another().ReleaseLease(w.ctx, ws1, leaseKey, "b"))
		rows, err := w.db.Engine.Query(w.ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT name FROM quorate_locks"}})
		w.must(err)
		w.equal("rows after the release", rows[0].Len(), 0)

		long := strings.Repeat("x", workspace.MaxName)
		for i, ref := range []workspace.Ref{ws1, wsRef("w2"), {Tenant: "t2", Workspace: "w1"}, {Tenant: "t1w", Workspace: "1"}, {Tenant: long, Workspace: long}} {
			w.acquires(ref, fmt.Sprint("holder", i), time.Minute, true)
		}
	}},
	{promise: "of all who want a lease at once one gets it", run: func(w *wsEnv) {
		stores := []*workspace.Store{w.ws, w.another()}
		for _, state := range []string{"new", "expired"} {
			var winners atomic.Int32
			var wg sync.WaitGroup
			for i := range 8 {
				wg.Go(func() {
					if won, err := stores[i%2].AcquireLease(w.ctx, ws1, leaseKey, fmt.Sprint(state, i), time.Minute); err != nil {
						w.Error(err)
					} else if won {
						winners.Add(1)
					}
				})
			}
			wg.Wait()
			w.equal("winners of a lease that is "+state, winners.Load(), 1)
			w.clock.advance(time.Minute)
		}
	}},
	{promise: "a lease excludes the lock of its name, and no transaction", run: func(w *wsEnv) {
		w.clock.set(time.Now())
		p, err := coordination.New(w.ctx, w.db.Engine)
		w.must(err)
		defer func() { w.must(p.Close(w.ctx)) }()
		lock, err := p.Lock(workspace.LeaseName(ws1, leaseKey), coordination.LockOptions{Lease: time.Hour})
		w.must(err)
		var token int64
		for range 2 {
			w.acquires(ws1, "a", time.Hour, true)
			_, err = lock.TryAcquire(w.ctx)
			w.is(err, coordination.ErrWouldBlock)
			w.releases("a")
			held, err := lock.TryAcquire(w.ctx)
			w.must(err)
			w.equal("fencing token has grown", held.Token() > token, true)
			token = held.Token()
			w.acquires(ws1, "a", time.Hour, false)
			w.must(held.Release(w.ctx))
		}
		w.transact(ws1, func(ctx context.Context, tx *workspace.Tx) {
			w.must(tx.Append(ctx, entry("a")))
			w.is(w.ws.ReleaseLease(ctx, ws1, leaseKey, "a"), workspace.ErrNested)
			if w.hidden || w.ws.Traits().Dialect == engine.PostgreSQL { // SQLite has one writer
				w.acquires(ws1, "a", time.Hour, true)
			}
		})
		w.equal("reruns", w.ws.Stats().Reruns, 0)
	}},
}

var wsLeaseFaultCases = []workspaceCase{
	{promise: "a lease survives lost, doubled and late requests", run: func(w *wsEnv) {
		w.releases("a") // creates the tables
		for i, f := range []fault{answerLost, requestLost, resultsLost, twiceFirst, twiceSecond} {
			holder := fmt.Sprint("holder", i)
			w.tap.play(f)
			w.acquires(ws1, holder, time.Hour, true)
			w.acquires(ws1, "b", time.Hour, false)
			w.tap.play(f)
			w.releases(holder)
		}
		var short, release late
		w.tap.play(short.copy, release.copy)
		w.acquires(ws1, "a", time.Second, true)
		w.releases("a")
		w.acquires(ws1, "a", time.Hour, true)
		w.must(short.arrive(w.ctx, w.db.Engine))
		w.must(release.arrive(w.ctx, w.db.Engine))
		w.clock.advance(time.Minute)
		w.acquires(ws1, "b", time.Hour, false)

		w.tap.play(unavailable)
		w.is(w.ws.ReleaseLease(w.ctx, ws1, leaseKey, "a"), workspace.ErrUnavailable, engine.ErrNotApplied)
		ctx, cancel := context.WithCancel(w.ctx)
		defer cancel()
		w.tap.play(then(answerLost, cancel))
		w.is(w.ws.ReleaseLease(ctx, ws1, leaseKey, "a"), workspace.ErrOutcomeUnknown)
	}},
}
