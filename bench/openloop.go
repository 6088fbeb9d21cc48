package main

import (
	"context"
	"errors"
	"math/rand/v2"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// callerDeadline is how long a caller in an open loop waits for its result.
const callerDeadline = time.Second

// openLoop starts operations at random times, whether or not earlier ones have finished. Deadlines and latencies count
// from when an operation was due, so a generator that falls behind cannot hide a delay.
type openLoop struct {
	do             func(context.Context) error
	rate           float64 // arrivals per second
	warmup, window time.Duration
	seed           uint64

	from, until time.Time // the window

	// The counts cover only the window.
	mu      sync.Mutex
	started int
	good    int       // operations that succeeded before their deadline
	latency histogram // of the good operations
}

// run generates the load. It cancels the operations that are still under way when the window ends.
func (l *openLoop) run(ctx context.Context) error {
	due := time.Now()
	l.from = due.Add(l.warmup)
	l.until = l.from.Add(l.window)
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	callers, ctx := errgroup.WithContext(ctx)

	// Idle callers are reused, because growing a new stack for each operation would take CPU from the database.
	arrivals := make(chan time.Time)
	random := rand.New(rand.NewPCG(l.seed, 0))
	for ctx.Err() == nil && time.Now().Before(l.until) {
		select {
		case arrivals <- due:
		default:
			first := due
			callers.Go(func() error { return l.serve(ctx, first, arrivals) })
		}
		due = due.Add(time.Duration(random.ExpFloat64() / l.rate * float64(time.Second)))
		if wait := time.Until(due); wait > 0 {
			retry.Sleep(ctx, wait)
		}
	}
	close(arrivals)
	cancel()
	return callers.Wait()
}

func (l *openLoop) serve(ctx context.Context, due time.Time, arrivals <-chan time.Time) error {
	for more := true; more; due, more = <-arrivals {
		if err := l.call(ctx, due); err != nil && !isCausedByOverload(err) {
			return err
		}
	}
	return nil
}

func (l *openLoop) call(ctx context.Context, due time.Time) error {
	ctx, cancel := context.WithDeadline(ctx, due.Add(callerDeadline))
	defer cancel()
	began := time.Now()
	err := l.do(ctx)
	ended := time.Now()

	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isInWindow(began) {
		l.started++
	}
	if took := ended.Sub(due); err == nil && took <= callerDeadline && l.isInWindow(ended) {
		l.good++
		l.latency.record(took, 1)
	}
	return err
}

func (l *openLoop) isInWindow(t time.Time) bool { return !t.Before(l.from) && t.Before(l.until) }

func isCausedByOverload(err error) bool {
	return errors.Is(err, context.DeadlineExceeded) ||
		errors.Is(err, context.Canceled) ||
		errors.Is(err, store.ErrOverloaded) ||
		errors.Is(err, store.ErrUnavailable) ||
		errors.Is(err, store.ErrOutcomeUnknown)
}
