package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// result is what a job and a workflow add to their input.
const result = 5

func job(f *fleet.Fleet) *fleet.Method[int, int] {
	return fleet.Job(f, "job", func(_ context.Context, n int) (int, error) { return n + result, nil })
}

func workflow(f *fleet.Fleet) *fleet.Method[int, int] {
	return flow.Define(f, "workflow", func(r *flow.Run, n int) (_ int, err error) {
		for step := 0; step < result && err == nil; step++ {
			before := n
			n, err = flow.Do(r, fmt.Sprint("step ", step), func(context.Context, string) (int, error) { return before + 1, nil })
		}
		return n, err
	})
}

// load is a fixed number of calls in the worker's own process. Each caller waits for a result before its next call.
type load struct {
	define         func(*fleet.Fleet) *fleet.Method[int, int]
	callers, calls int
}

func (l load) cost(ctx context.Context, c *cluster) (float64, error) {
	used, err := l.run(ctx, c)
	return milliseconds(used.cpu) / float64(l.calls), err
}

func (l load) rate(ctx context.Context, c *cluster) (float64, error) {
	used, err := l.run(ctx, c)
	return float64(l.calls) / used.time.Seconds(), err
}

func (l load) run(ctx context.Context, c *cluster) (usage, error) {
	f, err := c.open(ctx)
	if err != nil {
		return usage{}, err
	}
	method := l.define(f)
	c.start(ctx, f)
	if err := l.call(ctx, method, l.calls/10); err != nil {
		return usage{}, err
	}
	return c.usageOf(func() error { return l.call(ctx, method, l.calls) })
}

func (l load) call(ctx context.Context, method *fleet.Method[int, int], calls int) error {
	callers, ctx := errgroup.WithContext(ctx)
	callers.SetLimit(l.callers)
	for n := range calls {
		callers.Go(func() error {
			got, err := method.Call(ctx, fleet.NewID(), n).Await(ctx)
			if err == nil && got != n+result {
				return fmt.Errorf("the result for %d is %d", n, got)
			}
			return err
		})
	}
	return callers.Wait()
}

// pickup counts from the call of Send. The pauses between the jobs are spread evenly from one second to two, so that
// a few jobs meet the worker's polls at all their phases.
func pickup(ctx context.Context, c *cluster) (float64, error) {
	const jobs = 13
	worker, err := c.open(ctx)
	if err != nil {
		return 0, err
	}
	sender, err := c.open(ctx)
	if err != nil {
		return 0, err
	}
	began := make(chan time.Time, 1+jobs)
	fleet.Job(worker, "job", func(context.Context, int) (int, error) {
		began <- time.Now()
		return 0, nil
	})
	c.start(ctx, worker)
	method := fleet.NewMethod[int, int](sender, "job", fleet.Start)
	var waits []float64
	for n := range 1 + jobs {
		if n > 0 {
			retry.Sleep(ctx, time.Second+time.Duration(n)*time.Second/jobs)
		}
		sent := time.Now()
		if _, err := method.Send(ctx, fleet.NewID(), n).Await(ctx); err != nil {
			return 0, err
		}
		select {
		case at := <-began:
			waits = append(waits, milliseconds(at.Sub(sent)))
		case <-ctx.Done():
			return 0, ctx.Err()
		}
	}
	return meter.Median(waits[1:]), nil // the first has waited for the worker's start
}

// idle includes what the nodes use without any client, such as for their heartbeats.
func idle(processes int) func(context.Context, *cluster) (float64, error) {
	const settling, window = 4 * time.Second, 15 * time.Second
	return func(ctx context.Context, c *cluster) (float64, error) {
		for range processes {
			f, err := c.open(ctx)
			if err != nil {
				return 0, err
			}
			job(f)
			c.start(ctx, f)
		}
		retry.Sleep(ctx, settling)
		used, err := c.usageOf(func() error {
			retry.Sleep(ctx, window)
			return ctx.Err()
		})
		return milliseconds(used.cpu) / used.time.Seconds(), err
	}
}

func chain(ctx context.Context, c *cluster) (float64, error) {
	f, err := c.open(ctx)
	if err != nil {
		return 0, err
	}
	before := c.counts.Requests.Load()
	commits := make([]*actor.CommitFuture, 250)
	next := store.NewExecution("chain")
	for i := range commits {
		commits[i] = f.Store().Save(ctx, next)
		next = commits[i].Next()
	}
	_, err = actor.AwaitAll(ctx, commits...)
	return float64(c.counts.Requests.Load() - before), err
}

func milliseconds(d time.Duration) float64 { return d.Seconds() * 1000 }
