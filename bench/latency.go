package main

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
)

// steadyRate is the mean number of arrivals per second in the latency workloads.
const steadyRate = 100

// The latency workloads offer a load that is far below the database's capacity, as most services do.
var (
	opLatencyCommit = &op{name: "latency-commit", about: "commit, with 100 random arrivals per second that share -callers; compare p50 and p99"}
	opLatencyLoad   = &op{name: "latency-load", about: "load, with 100 random arrivals per second that share -callers"}
	opLatencyList   = &op{name: "latency-list", about: "list, with 100 random arrivals per second that share -callers"}
)

// base returns the operation that a latency workload repeats. For any other workload, it returns o.
func (o *op) base() *op {
	switch o {
	case opLatencyCommit:
		return opCommit
	case opLatencyLoad:
		return opLoad
	case opLatencyList:
		return opList
	}
	return o
}

// runSteadily gives each random arrival to a free caller, for a warm-up and a window. Unlike [openLoop], it has no
// deadline, and counts every arrival in the window however late it finishes. Latency counts from the arrival, so it
// includes any wait for a caller.
func runSteadily(ctx context.Context, callers []step, warmup, window time.Duration, seed uint64) (*round, error) {
	free := make(chan step, len(callers))
	for _, caller := range callers {
		free <- caller
	}
	var mu sync.Mutex // guards sum
	sum := &round{}
	running, ctx := errgroup.WithContext(ctx)
	serve := func(arrived time.Time, isMeasured bool) error {
		caller := <-free
		err := caller.do(ctx)
		free <- caller
		mu.Lock()
		defer mu.Unlock()
		sum.allOps++
		if isMeasured {
			sum.ops++
			sum.latency.record(time.Since(arrived), 1)
		}
		return err
	}

	random := rand.New(rand.NewPCG(seed, 0))
	next := time.Now()
	generate := func(length time.Duration, isMeasured bool) {
		for end := next.Add(length); next.Before(end) && ctx.Err() == nil; {
			arrived := next
			running.Go(func() error { return serve(arrived, isMeasured) })
			next = next.Add(time.Duration(random.ExpFloat64() / steadyRate * float64(time.Second)))
			retry.Sleep(ctx, time.Until(next))
		}
	}
	generate(warmup, false)
	begin := meter.Read()
	generate(window, true)
	interrupted := ctx.Err()
	if err := running.Wait(); err != nil {
		return nil, err
	}
	sum.used = meter.Read().Since(begin)
	return sum, interrupted
}
