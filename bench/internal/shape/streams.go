package shape

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/meter"
	"github.com/quorate/quorate/store"
)

// token is an entry of a stream, with what its follower checks.
type token struct {
	N    int
	Text string
}

// streams compares entries with plain events, for as many executions on one database. Each stream has a follower in this process.
// The events are sent in two ways: in bulk, so that several of one execution share a commit, and each awaited, as an entry is.
func streams(ctx context.Context, t *trial) error {
	many, each := t.scaled(1000), t.scaled(100)
	f, err := t.open(ctx, fleet.WithConcurrency(many))
	if err != nil {
		return err
	}
	handled := make(signals, many)
	fleet.On(fleet.Define[counter](f, jobs), jobKind, func(_ context.Context, s *fleet.Step[counter], _ job) error {
		if s.State.count(); s.State.N%each == 0 {
			handled.give()
		}
		return nil
	})
	speak := fleet.Job(f, "speak", func(ctx context.Context, n int) (_ struct{}, err error) {
		for i := 0; i < n && err == nil; i++ {
			err = fleet.Emit(ctx, token{i, " word"})
		}
		return struct{}{}, err
	})
	t.background(ctx, f.Run)
	if _, err := speak.Call(ctx, "warm-up", each).Await(ctx); err != nil {
		return err
	}

	handle := func(column string, send func() error) (span, error) {
		s, err := t.measure(ctx, func() error {
			if err := send(); err != nil {
				return err
			}
			if err := handled.take(ctx, many); err != nil {
				return err
			}
			return t.drain(ctx)
		})
		if err == nil {
			t.column(column).cost(s, many*each)
		}
		return s, err
	}
	events, err := handle("events", func() error { return sendJobs(ctx, f, many*each, many, 0) })
	if err != nil {
		return err
	}
	awaited, err := handle("awaited events", func() error {
		var senders errgroup.Group
		for i := range many {
			senders.Go(func() (err error) {
				for n := 0; n < each && err == nil; n++ {
					_, err = f.Send(ctx, jobs, id(i), jobKind, job{}).Await(ctx)
				}
				return err
			})
		}
		return senders.Wait()
	})
	if err != nil {
		return err
	}
	if err := t.verify(ctx, 2*many*each); err != nil {
		return err
	}

	entries, err := t.measure(ctx, func() error {
		followers, ctx := errgroup.WithContext(ctx)
		for i := range many {
			followers.Go(func() error { return followTokens(ctx, f, "s"+id(i), each, func(time.Duration) {}) })
		}
		followers.Go(func() error {
			return sendEach(ctx, many, 0, func(i int) *actor.DoneFuture { return speak.Send(ctx, "s"+id(i), each) })
		})
		return followers.Wait()
	})
	if err != nil {
		return err
	}
	t.column(fmt.Sprint("streams=", many)).cost(entries, many*each)
	t.column("ratio").quotient("per_s", events.took.Seconds(), entries.took.Seconds())
	t.column("ratio to awaited").quotient("per_s", awaited.took.Seconds(), entries.took.Seconds())
	return streamDelay(ctx, t, f, speak)
}

// streamDelay times the entries of one stream from Emit to their follower, in turn with bare commits.
func streamDelay(ctx context.Context, t *trial, f *fleet.Fleet, speak *fleet.Method[int, struct{}]) error {
	var delays, commits []float64
	n, x := t.scaled(20), store.NewExecution("bare")
	for range t.scaled(7) {
		id := fleet.NewID()
		speak.Send(ctx, id, n)
		if err := followTokens(ctx, f, id, n, func(d time.Duration) { delays = append(delays, millis(d)) }); err != nil {
			return err
		}
		for range n {
			began := time.Now()
			done, err := f.Store().Commit(ctx, &store.Commit{Execution: x}).Await(ctx)
			if err != nil {
				return err
			}
			x, commits = done.Execution(), append(commits, millis(time.Since(began)))
		}
	}
	record := t.column("one stream")
	record("delay_p50_ms", meter.Median(delays))
	record("delay_p99_ms", meter.Quantile(delays, 0.99))
	record("commit_p50_ms", meter.Median(commits))
	record("commit_p99_ms", meter.Quantile(commits, 0.99))
	t.column("ratio").quotient("delay_p50_ms", meter.Median(delays), meter.Median(commits))
	return nil
}

// followTokens checks that a stream has n tokens in order, and ends.
func followTokens(ctx context.Context, f *fleet.Fleet, id string, n int, took func(time.Duration)) error {
	next := 0
	for e, err := range fleet.Follow[token](ctx, f, id, "") {
		if err != nil {
			return err
		} else if e.Data.N != next {
			return fmt.Errorf("verifying: entry %d of a stream is %d", next, e.Data.N)
		}
		took(time.Since(e.At))
		next++
	}
	if next != n {
		return fmt.Errorf("verifying: a stream has %d entries, not %d", next, n)
	}
	return nil
}
