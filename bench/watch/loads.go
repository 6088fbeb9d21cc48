package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"math/rand/v2"
	"runtime"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/changes"
	"github.com/quorate/quorate/store"
)

type bench struct {
	config
	out             io.Writer
	writer, watcher *actor.Store
	counts          *meter.Counts // of the watcher's store
}

type device struct {
	Sent   time.Time
	IsLast bool `json:",omitempty"`
	Note   string
}

var note = strings.Repeat("x", 50)

// inBatches makes n writes, some thousand at a time.
func inBatches[T any](ctx context.Context, n int, write func(i int) actor.Awaitable[T]) error {
	const batch = 4096
	for first := 0; first < n; first += batch {
		var futures []actor.Awaitable[T]
		for i := first; i < min(n, first+batch); i++ {
			futures = append(futures, write(i))
		}
		for _, f := range futures {
			if _, err := f.Await(ctx); err != nil {
				return err
			}
		}
	}
	return nil
}

// create adds n records to a definition.
func (b *bench) create(ctx context.Context, definition string, n int) error {
	records := actor.RecordsOf[device](b.writer, definition)
	return inBatches(ctx, n, func(int) actor.Awaitable[store.Committed] {
		return records.Save(ctx, actor.Record[device]{Value: device{Note: note}})
	})
}

// commits compares batched commits without any watch, beside a watched definition, and to that definition. The three take
// turns, so that a growing database affects them alike.
func (b *bench) commits(ctx context.Context) error {
	const rounds = 7
	n, eng := max(1, min(b.records, b.changes)/10), b.writer.Sync().Engine()
	cases := []struct {
		what, definition string
		prepare          func() error
		rates            []float64
	}{
		{what: "without a watch", definition: "other", prepare: func() error { return changes.Disable(ctx, eng, "watched") }},
		{what: "of another definition", definition: "other", prepare: func() error { return changes.Enable(ctx, eng, "watched", "") }},
		{what: "of a watched definition", definition: "watched", prepare: func() error { return nil }},
	}
	for range rounds {
		for i := range cases {
			c := &cases[i]
			if err := c.prepare(); err != nil {
				return err
			}
			began := time.Now()
			if err := b.create(ctx, c.definition, n); err != nil {
				return err
			}
			c.rates = append(c.rates, float64(n)/time.Since(began).Seconds())
		}
	}
	for _, c := range cases {
		rate := meter.Median(c.rates)
		fmt.Fprintf(b.out, "commits %-24s %8.0f/s  %+.0f %% time\n", c.what, rate, 100*(meter.Median(cases[0].rates)/rate-1))
	}
	return nil
}

// throughput measures the first listing, and then how fast a watcher catches up.
func (b *bench) throughput(ctx context.Context) error {
	var position actor.Position
	for _, step := range []struct {
		what string
		n    int
	}{{"listing", b.records}, {"following", b.changes}} {
		if err := b.create(ctx, "device", step.n); err != nil {
			return err
		}
		runtime.GC()
		var memory runtime.MemStats
		var peak uint64
		seen, began, requests := 0, time.Now(), b.counts.Requests.Load()
		for batch, err := range actor.RecordsOf[device](b.watcher, "device").Watch(ctx, position) {
			if err != nil {
				return err
			}
			runtime.ReadMemStats(&memory)
			peak, seen, position = max(peak, memory.HeapAlloc), seen+len(batch.Records), batch.Position
			if batch.Complete {
				break
			}
		}
		if seen != step.n {
			return fmt.Errorf("%s: the watcher has seen %d of %d records", step.what, seen, step.n)
		}
		fmt.Fprintf(b.out, "%-32s %8.0f/s  %d records, %d requests, heap at most %d MB\n",
			step.what, float64(seen)/time.Since(began).Seconds(), seen, b.counts.Requests.Load()-requests, peak>>20)
	}
	return nil
}

// cacheStart measures how long a cache of all records takes to start, and what it keeps in memory.
func (b *bench) cacheStart(ctx context.Context) error {
	before, began := liveHeap(), time.Now()
	cache, err := actor.RecordsOf[device](b.watcher, "device").Cache(ctx, actor.CacheConfig{MaxBytes: math.MaxInt})
	if err != nil {
		return err
	}
	defer cache.Close()
	took, records := time.Since(began), cache.Stats().Records
	if records != b.records+b.changes {
		return fmt.Errorf("the cache has %d of %d records", records, b.records+b.changes)
	}
	fmt.Fprintf(b.out, "%-32s %8.1f s  %d records, %d bytes each\n", "starting a cache", took.Seconds(), records, (liveHeap()-before)/int64(records))
	return nil
}

func liveHeap() int64 {
	var memory runtime.MemStats
	runtime.GC()
	runtime.GC() // The first leaves the buffers of pools.
	runtime.ReadMemStats(&memory)
	return int64(memory.HeapAlloc)
}

// delay measures the time from the start of a commit in another process until watchers have it, and counts their requests.
func (b *bench) delay(ctx context.Context) error {
	for run, watchers := range []int{10, b.watchers} {
		definition := fmt.Sprint("signal", run)
		group, ctx := errgroup.WithContext(ctx)
		ready, delays := make(chan struct{}, watchers), make([][]float64, watchers)
		for i := range watchers {
			group.Go(func() error { return b.await(ctx, definition, ready, &delays[i]) })
		}
		for range watchers {
			select {
			case <-ready:
			case <-ctx.Done():
				return errors.Join(group.Wait(), ctx.Err())
			}
		}
		requests, began := b.counts.Requests.Load(), time.Now()
		group.Go(func() error { return b.signal(ctx, definition) })
		if err := group.Wait(); err != nil {
			return err
		}
		var all []float64
		for _, seen := range delays {
			all = append(all, seen...)
		}
		fmt.Fprintf(b.out, "%5d watchers: %.1f requests/s, delay %.0f ms at the median, %.0f ms at p99\n",
			watchers, float64(b.counts.Requests.Load()-requests)/time.Since(began).Seconds(), meter.Median(all), meter.Quantile(all, 0.99))
	}
	return nil
}

// signal creates about four records a second, at random times.
func (b *bench) signal(ctx context.Context, definition string) error {
	random := rand.New(rand.NewPCG(1, 1))
	for end, isLast := time.Now().Add(b.duration), false; !isLast; {
		retry.Sleep(ctx, time.Duration(random.Int64N(int64(500*time.Millisecond))))
		isLast = time.Now().After(end)
		record := actor.Record[device]{Value: device{Sent: time.Now(), IsLast: isLast}}
		if _, err := actor.RecordsOf[device](b.writer, definition).Save(ctx, record).Await(ctx); err != nil {
			return err
		}
	}
	return nil
}

// await notes the delay of each record in milliseconds, up to the last one.
func (b *bench) await(ctx context.Context, definition string, ready chan<- struct{}, delays *[]float64) error {
	for batch, err := range actor.RecordsOf[device](b.watcher, definition).Watch(ctx, "") {
		if err != nil {
			return err
		}
		if ready != nil {
			ready <- struct{}{}
			ready = nil
		}
		for _, record := range batch.Records {
			*delays = append(*delays, time.Since(record.Value.Sent).Seconds()*1000)
			if record.Value.IsLast {
				return nil
			}
		}
	}
	return nil
}
