package storetest

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// Benchmark measures the store's performance on an engine. Its sub-benchmarks cover:
//
//   - Commits and loads, with one caller of the synchronous store, and with one or many callers of the asynchronous
//     store. Each commit adds an event to the outbox, and records an event as processed.
//   - The creation of new executions.
//   - One page of a list for each filter, in a database with 10,000 executions.
//
// One operation is one commit, one load or one page.
func Benchmark(b *testing.B, h Harness) {
	b.Run("commit/sync", func(b *testing.B) {
		benchmark(b, h, false, func(ctx context.Context, st *store.Store, _ *actor.Store, next func() string) {
			x := benchmarkState(next())
			for b.Loop() {
				done, err := st.Commit(ctx, benchmarkCommit(x))
				if err != nil {
					b.Fatal(err)
				}
				x = done.Execution()
			}
		})
	})
	for _, callers := range []int{1, 64, 256} {
		b.Run(fmt.Sprintf("commit/async/callers=%d", callers), func(b *testing.B) {
			benchmark(b, h, true, func(ctx context.Context, _ *store.Store, as *actor.Store, next func() string) {
				b.SetParallelism(callers)
				b.ResetTimer()
				b.RunParallel(func(pb *testing.PB) {
					x := benchmarkState(next())
					for pb.Next() {
						done, err := as.Commit(ctx, benchmarkCommit(x)).Await(ctx)
						if err != nil {
							b.Error(err)
							return
						}
						x = done.Execution()
					}
				})
			})
		})
	}
	b.Run("load/sync", func(b *testing.B) {
		benchmark(b, h, false, func(ctx context.Context, st *store.Store, _ *actor.Store, next func() string) {
			id := stored(b, ctx, st, next()) // before the loop, so not counted
			for b.Loop() {
				if _, err := st.Load(ctx, id); err != nil {
					b.Fatal(err)
				}
			}
		})
	})
	for _, callers := range []int{1, 64, 256} {
		b.Run(fmt.Sprintf("load/async/callers=%d", callers), func(b *testing.B) {
			benchmark(b, h, true, func(ctx context.Context, st *store.Store, as *actor.Store, next func() string) {
				ids := make([]string, callers*runtime.GOMAXPROCS(0))
				for i := range ids {
					ids[i] = stored(b, ctx, st, next())
				}
				var caller atomic.Int64
				b.SetParallelism(callers)
				b.ResetTimer()
				b.RunParallel(func(pb *testing.PB) {
					id := ids[caller.Add(1)-1]
					for pb.Next() {
						if _, err := as.Load(ctx, id).Await(ctx); err != nil {
							b.Error(err)
							return
						}
					}
				})
			})
		})
	}
	b.Run("create/async/callers=64", func(b *testing.B) {
		benchmark(b, h, true, func(ctx context.Context, _ *store.Store, as *actor.Store, next func() string) {
			b.SetParallelism(64)
			b.ResetTimer()
			b.RunParallel(func(pb *testing.PB) {
				for pb.Next() {
					if _, err := as.Save(ctx, benchmarkState(next())).Await(ctx); err != nil {
						b.Error(err)
						return
					}
				}
			})
		})
	})
	b.Run("list", func(b *testing.B) {
		benchmark(b, h, true, func(ctx context.Context, st *store.Store, as *actor.Store, next func() string) {
			benchmarkLists(b, ctx, st, as, next)
		})
	})
}

func benchmarkLists(b *testing.B, ctx context.Context, st *store.Store, as *actor.Store, next func() string) {
	var created []*actor.CommitFuture
	for i := range 10_000 {
		x := benchmarkState(next())
		x.ParentID = fmt.Sprint("parent-", i/10)
		if i%10 == 0 {
			x.Status, x.Error, x.FinishedAt = store.StatusFailed, fmt.Sprint("no answer from bank ", i), time.Now()
		}
		created = append(created, as.Commit(ctx, &store.Commit{Execution: x, Labels: []store.Label{{Name: "customer", Value: fmt.Sprint(i)}}}))
	}
	if _, err := actor.AwaitAll(ctx, created...); err != nil {
		b.Fatal(err)
	}
	for _, by := range []struct {
		filter string
		q      store.ListQuery
	}{
		{"none", store.ListQuery{}},
		{"status", store.ListQuery{Status: []store.Status{store.StatusFailed}}},
		{"definition", store.ListQuery{DefinitionID: benchmarkState("").DefinitionID}},
		{"label", store.ListQuery{Labels: []store.Label{{Name: "customer", Value: "4711"}}}},
		{"parent", store.ListQuery{ParentID: "parent-471"}},
		{"error", store.ListQuery{Error: "no answer from bank 1"}},
		{"finished", store.ListQuery{FinishedBefore: time.Now()}},
		{"moved", store.ListQuery{NotMovedSince: time.Now()}},
	} {
		b.Run("by="+by.filter, func(b *testing.B) {
			for b.Loop() {
				if page, err := st.List(ctx, by.q); err != nil || len(page.Items) == 0 {
					b.Fatal(len(page.Items), err)
				}
			}
		})
	}
}

func benchmark(b *testing.B, h Harness, async bool, run func(ctx context.Context, st *store.Store, as *actor.Store, next func() string)) {
	b.Helper()
	ctx := b.Context()
	st, err := store.New(ctx, h.Open(b).Engine, silent)
	if err != nil {
		b.Fatal(err)
	}
	defer func() {
		if err := st.Engine().Close(); err != nil {
			b.Error(err)
		}
	}()
	var serial atomic.Int64
	next := func() string { return fmt.Sprintf("execution-%06d", serial.Add(1)) }
	if !async {
		b.ReportAllocs()
		run(ctx, st, nil, next)
		return
	}
	as, err := actor.New(st)
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	run(ctx, st, as, next)
	if err := as.Close(context.WithoutCancel(ctx)); err != nil {
		b.Error(err)
	}
}

// benchmarkState is an execution of about half a kilobyte.
func benchmarkState(id string) *store.Execution {
	x := execution(id)
	x.Status, x.ActivePath = store.StatusRunning, "/paying/waiting"
	x.Context = object(`{"customer":"c-1029384756","total":129.90,"currency":"EUR","lines":[{"sku":"A-100","n":2},{"sku":"B-200","n":1}],"note":"leave at the door"}`)
	return x
}

func benchmarkCommit(x *store.Execution) *store.Commit {
	x.ProcessedEvents++
	mark := fmt.Sprint(x.ID, "-", x.ProcessedEvents)
	return &store.Commit{Execution: x, Emits: []store.Emit{{Target: "billing", Event: event(mark)}}, ProcessedEvent: mark}
}

// stored commits an execution, unless it is there.
func stored(b *testing.B, ctx context.Context, st *store.Store, id string) string {
	if _, err := st.Save(ctx, benchmarkState(id)); err != nil && !errors.Is(err, store.ErrConflict) {
		b.Error(err)
	}
	return id
}
