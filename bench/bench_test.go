//go:build extra

package main

import (
	"context"
	"fmt"
	"log/slog"
	"runtime"
	"testing"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The benchmarks measure what the library itself costs: the engine below answers
// at once. Compare two versions of the code with benchstat:
//
//	go test -tags extra -run '^$' -bench . -count 10 ./bench > old.txt

const benchIDs = 4096

func benchStore(b *testing.B, eng engine.Engine) *store.Store {
	b.Helper()
	st, err := store.New(b.Context(), eng, store.WithLogger(slog.New(slog.DiscardHandler)))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { _ = st.Engine().Close() })
	return st
}

func benchActor(b *testing.B, st *store.Store) *actor.Store {
	b.Helper()
	s, err := actor.New(st)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() {
		if err := s.Close(context.Background()); err != nil {
			b.Error(err)
		}
	})
	return s
}

func benchExecutions(b *testing.B, size int) (*store.Store, []*store.Execution) {
	b.Helper()
	eng, err := newNullEngine()
	if err != nil {
		b.Fatal(err)
	}
	st := benchStore(b, eng)
	d, err := newDataset(size, 1)
	if err != nil {
		b.Fatal(err)
	}
	execs, err := populate(b.Context(), st, d, benchIDs)
	if err != nil {
		b.Fatal(err)
	}
	return st, execs
}

// closedLoop runs b.N operations by that many callers, each of which waits for
// its operation before the next one.
func closedLoop(b *testing.B, callers int, do func(caller, i int) error) {
	b.Helper()
	b.ReportAllocs()
	b.ResetTimer()
	crowd(b, callers, b.N, do)
	b.StopTimer()
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "ops/s")
}

// crowd runs n operations by that many callers.
func crowd(b *testing.B, callers, n int, do func(caller, i int) error) {
	b.Helper()
	var g errgroup.Group
	for c := range callers {
		g.Go(func() error {
			for i := range n*(c+1)/callers - n*c/callers {
				if err := do(c, i); err != nil {
					return err
				}
			}
			return nil
		})
	}
	if err := g.Wait(); err != nil {
		b.Fatal(err)
	}
}

// mine returns the i-th of a caller's own executions, one after the other.
func mine[T any](all []T, caller, callers, i int) T {
	own := share(all, caller, callers)
	return own[i%len(own)]
}

func BenchmarkActorCommit(b *testing.B) {
	st, execs := benchExecutions(b, 512)
	for _, callers := range []int{1, 256} {
		b.Run(fmt.Sprintf("callers=%d", callers), func(b *testing.B) {
			s, ctx := benchActor(b, st), context.Background()
			closedLoop(b, callers, func(caller, i int) error {
				_, err := s.Commit(ctx, &store.Commit{Execution: mine(execs, caller, callers, i)}).Await(ctx)
				return err
			})
		})
	}
}

// BenchmarkActorCommitPrepared measures the way through mailbox, batcher and futures alone: the
// commits are encoded while the clock stands still, a hundred for each caller at a time.
func BenchmarkActorCommitPrepared(b *testing.B) {
	const callers, each = 256, 100
	type prepared struct {
		request *actor.Request
		future  *actor.CommitFuture
	}
	st, execs := benchExecutions(b, 512)
	s, ctx := benchActor(b, st), context.Background()
	b.ReportAllocs()
	b.ResetTimer()
	for left := b.N; left > 0; left -= callers * each {
		b.StopTimer()
		commits := make([][]prepared, callers)
		for caller := range commits {
			own := share(execs, caller, callers)
			for i := range each {
				e := &own[i%len(own)]
				request, future, err := s.PrepareCommit(ctx, &store.Commit{Execution: *e})
				if err != nil {
					b.Fatal(err)
				}
				*e = future.Next()
				commits[caller] = append(commits[caller], prepared{request, future})
			}
		}
		b.StartTimer()
		crowd(b, callers, min(left, callers*each), func(caller, i int) error {
			s.Mailbox() <- commits[caller][i].request
			_, err := commits[caller][i].future.Await(ctx)
			return err
		})
	}
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "ops/s")
}

func BenchmarkActorLoad(b *testing.B) {
	st, execs := benchExecutions(b, 512)
	for _, callers := range []int{1, 256} {
		b.Run(fmt.Sprintf("callers=%d", callers), func(b *testing.B) {
			s, ctx := benchActor(b, st), context.Background()
			closedLoop(b, callers, func(caller, i int) error {
				_, err := s.Load(ctx, mine(execs, caller, callers, i).ID).Await(ctx)
				return err
			})
		})
	}
}

func BenchmarkStoreCommit(b *testing.B) {
	st, execs := benchExecutions(b, 512)
	ctx := context.Background()
	closedLoop(b, 1, func(_, i int) error {
		_, err := st.Commit(ctx, &store.Commit{Execution: execs[i%len(execs)]})
		return err
	})
}

func BenchmarkStoreLoad(b *testing.B) {
	st, execs := benchExecutions(b, 512)
	ctx := context.Background()
	closedLoop(b, 1, func(_, i int) error {
		_, err := st.Load(ctx, execs[i%len(execs)].ID)
		return err
	})
}

func BenchmarkPrepareCommit(b *testing.B) {
	for _, size := range []int{512, 100 << 10} {
		b.Run(fmt.Sprintf("state=%d", size), func(b *testing.B) {
			eng, err := newNullEngine()
			if err != nil {
				b.Fatal(err)
			}
			st := benchStore(b, eng)
			d, err := newDataset(size, 1)
			if err != nil {
				b.Fatal(err)
			}
			execs, err := populate(b.Context(), st, d, 1)
			if err != nil {
				b.Fatal(err)
			}
			c := &store.Commit{Execution: execs[0]}
			b.SetBytes(int64(size))
			b.ReportAllocs()
			for b.Loop() {
				c.Execution.ProcessedEvents++
				if _, err := st.PrepareCommit(c); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// BenchmarkPendingFutures measures the memory of a commit that waits to be sent:
// its future, its place in the queue, and its encoded state of 512 bytes.
func BenchmarkPendingFutures(b *testing.B) {
	null, err := newNullEngine()
	if err != nil {
		b.Fatal(err)
	}
	eng := &wire.Wire{Engine: null}
	st := benchStore(b, eng)
	d, err := newDataset(512, 1)
	if err != nil {
		b.Fatal(err)
	}
	execs, err := populate(b.Context(), st, d, benchIDs)
	if err != nil {
		b.Fatal(err)
	}
	var perFuture float64
	for b.Loop() {
		gate := make(chan struct{})
		eng.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			<-gate
			return send()
		})
		s := benchActor(b, st)
		before := heap()
		futures := make([]*actor.CommitFuture, len(execs))
		for i, e := range execs {
			futures[i] = s.Commit(context.Background(), &store.Commit{Execution: e})
		}
		perFuture = float64(heap()-before) / float64(len(futures))
		eng.OnWrite(nil)
		close(gate)
		for _, f := range futures {
			if _, err := f.Await(context.Background()); err != nil {
				b.Fatal(err)
			}
		}
	}
	b.ReportMetric(perFuture, "bytes/future")
}

// heap returns the bytes that are alive.
func heap() int64 {
	runtime.GC()
	var m runtime.MemStats
	runtime.ReadMemStats(&m)
	return int64(m.HeapAlloc)
}
