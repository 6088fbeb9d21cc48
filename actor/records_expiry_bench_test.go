package actor

import (
	"context"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

// latencies are those of the calls in one period.
type latencies struct{ loads, updates []time.Duration }

func (l *latencies) add(more latencies) {
	l.loads, l.updates = append(l.loads, more.loads...), append(l.updates, more.updates...)
}

// timeCalls starts 200 loads and 200 updates a second while period runs. They do not wait for each other, so a stall
// counts for each call that it delays.
func timeCalls(t testing.TB, s *Store, period func()) (l latencies) {
	ctx, records, all := t.Context(), RecordsOf[invoice](s, "busy"), ids("busy", 100)
	for _, id := range all {
		await(t, records.Upsert(ctx, id, nextNumber))
	}
	var mu sync.Mutex
	var running sync.WaitGroup
	start := func(times *[]time.Duration, call func()) {
		running.Go(func() {
			began := time.Now()
			call()
			took := time.Since(began)
			mu.Lock()
			defer mu.Unlock()
			*times = append(*times, took)
		})
	}
	ended := make(chan struct{})
	running.Go(func() {
		ticks := time.Tick(5 * time.Millisecond)
		for i := 0; ; i++ {
			start(&l.updates, func() { await(t, records.Update(ctx, all[i%100], nextNumber)) })
			start(&l.loads, func() { await(t, records.Load(ctx, all[(i+50)%100])) })
			select {
			case <-ticks:
			case <-ended:
				return
			}
		}
	})
	period()
	close(ended)
	running.Wait()
	return l
}

func p99Millis(times []time.Duration) float64 {
	slices.Sort(times)
	return times[len(times)*99/100].Seconds() * 1000
}

// sweepBesideCalls times other calls in alternating periods without and with a sweep, so that both meet the same
// disturbances. It ends after some rounds, or once the n expired records are gone.
func sweepBesideCalls(t testing.TB, eng engine.Engine, n, rounds int, period time.Duration) (without, during latencies, perSecond float64) {
	s := newUnsweptStore(t, eng)
	defer mustClose(t, s)
	saveSessions(t, s, n, time.Now())
	var took time.Duration
	for isSwept := false; !isSwept && rounds > 0; rounds-- {
		without.add(timeCalls(t, s, func() { pass(period) }))
		during.add(timeCalls(t, s, func() {
			began := time.Now()
			ctx, cancel := context.WithTimeout(t.Context(), period)
			defer cancel()
			err := hidden.Of(s.st).Expiry().Sweep(ctx)
			took += time.Since(began)
			if isSwept = err == nil; !isSwept && time.Since(began) < period {
				t.Error(err)
			}
		}))
	}
	left, err := query.First(t.Context(), s.st, "", `SELECT count(*) AS n FROM executions WHERE definition_id='session'`)
	if err != nil {
		t.Fatal(err)
	}
	return without, during, float64(n-int(left.Int(0))) / took.Seconds()
}

func TestCallsGoOnDuringASweep(t *testing.T) {
	onFakeClock(t, func(t *testing.T, w *wire.Wire) {
		w.OnWrite(func(_ []engine.Statement, send wire.Request) ([]engine.Result, error) {
			pass(time.Millisecond)
			return send()
		})
		without, during, perSecond := sweepBesideCalls(t, w, 200, 1, 100*time.Millisecond)
		if perSecond == 0 {
			t.Error("nothing was deleted")
		}
		if was, is := p99Millis(without.updates), p99Millis(during.updates); len(during.updates) < 10 || is > 2*was {
			t.Errorf("the p99 of %d updates has gone from %v to %v ms", len(during.updates), was, is)
		}
	})
}

// benchEachEngine runs a benchmark on a SQLite file and on the real servers. Each call of open returns a new database.
func benchEachEngine(b *testing.B, run func(b *testing.B, open func() engine.Engine)) {
	sources := maps.Clone(chainEngines)
	sources["sqlite"] = func(t testing.TB) engine.Source { return sqlite.File(filepath.Join(t.TempDir(), "bench.db")) }
	delete(sources, "rqlitetest")
	for _, name := range slices.Sorted(maps.Keys(sources)) {
		b.Run(name, func(b *testing.B) {
			run(b, func() engine.Engine {
				eng, err := sources[name](b)(b.Context())
				if err != nil {
					b.Fatal(err)
				}
				b.Cleanup(func() { _ = eng.Close() })
				return eng
			})
		})
	}
}

// BenchmarkSweep reports the p99 of other calls with and without a sweep of records that have expired together. With
// QUORATE_LONG=1, those are 100,000.
func BenchmarkSweep(b *testing.B) {
	benchEachEngine(b, func(b *testing.B, open func() engine.Engine) {
		eng, n := open(), testkit.Size(1000, 100_000)
		for b.Loop() {
			without, during, perSecond := sweepBesideCalls(b, eng, n, testkit.Size(1, 12), testkit.Size(time.Second, 3*time.Second))
			b.ReportMetric(perSecond, "deletions/s")
			b.ReportMetric(p99Millis(without.loads), "load-p99-ms-without")
			b.ReportMetric(p99Millis(during.loads), "load-p99-ms-during")
			b.ReportMetric(p99Millis(without.updates), "update-p99-ms-without")
			b.ReportMetric(p99Millis(during.updates), "update-p99-ms-during")
		}
	})
}
