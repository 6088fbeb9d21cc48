package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/bench/internal/trouble"
	"github.com/quorate/quorate/internal/base/retry"
)

// unruly is the definition whose handlers misbehave. Each of its executions gets three events:
// number 1 is of one of the kinds below, numbers 0 and 2 are harmless.
const unruly = "unruly"

const (
	long    = "long"    // runs for two leases, unless its context ends
	hanging = "hanging" // ignores its context, far beyond its timeout
	killing = "killing" // ends its process
)

var unrulyKinds = []string{long, hanging, killing}

func (w *worker) defineUnruly() {
	d := fleet.Define[state](w.f, unruly)
	on := func(kind string, act func(context.Context, *fleet.Step[state]) error, opts ...fleet.Option) {
		fleet.On(d, kind, func(ctx context.Context, s *fleet.Step[state], e item) error {
			s.State.Got = append(s.State.Got, e.N) // a failed attempt must not leave this behind
			return act(ctx, s)
		}, opts...)
	}
	on(known, func(context.Context, *fleet.Step[state]) error { return nil })
	on(long, w.runLong)
	on(hanging, w.hang, fleet.WithTimeout(w.Lease/4))
	on(killing, func(_ context.Context, s *fleet.Step[state]) error {
		w.tell(line{Kind: "dying", Execution: s.ID})
		trouble.Crash()
		return nil
	})
}

// runLong reports for how long it had the right to run: until its context ended, or until its
// process was paused and may have lost its lease.
func (w *worker) runLong(ctx context.Context, s *fleet.Step[state]) error {
	ran := span{Process: w.Name, From: time.Now(), To: time.Now()}
	for time.Since(ran.From) < 2*w.Lease && retry.Sleep(ctx, w.Lease/20) {
		if now := time.Now(); now.Sub(ran.To) < w.Lease/4 {
			ran.To = now
		}
	}
	w.tell(line{Kind: "ran", Execution: s.ID, Span: ran})
	return ctx.Err()
}

// hang hangs and fails at the first attempt.
func (w *worker) hang(ctx context.Context, s *fleet.Step[state]) error {
	if s.Attempt > 1 {
		return nil
	}
	for range 20 { // in steps, so that a paused process has time to notice the timeout
		time.Sleep(w.Lease / 10)
	}
	if ctx.Err() == nil {
		w.tell(line{Kind: "wrong", Text: fmt.Sprintf("the context of %s has outlived its timeout in process %s", s.ID, w.Name)})
	}
	return errors.New("it hung")
}

// provoke sends the load whose sender must not fail, until ctx ends.
func (r *run) provoke(ctx context.Context) (err error) {
	lasting := context.WithoutCancel(ctx)
	f, err := fleet.Open(lasting, r.workers.Database.Source(new(trouble.Link)))
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, f.Close(lasting)) }()
	g, ctx := errgroup.WithContext(ctx)
	g.Go(func() error { return r.startTrips(ctx, f) })
	g.Go(func() error { return r.startUnruly(ctx, f) })
	if slices.Contains(r.cfg.handlers, long) {
		g.Go(func() error { return r.crowd(ctx, f) })
	}
	return g.Wait()
}

// startUnruly starts unruly executions, at least one of each kind, until ctx ends.
func (r *run) startUnruly(ctx context.Context, f *fleet.Fleet) error {
	lasting := context.WithoutCancel(ctx)
	// A killer costs several processes. So there is one at a time, and some calm after it.
	const calmRounds = 10
	killers, nextKiller := 0, 0
	for round := 0; round == 0 || retry.Sleep(ctx, r.workers.Lease); round++ {
		parked, err := r.parked(lasting)
		if err != nil {
			return err
		}
		if len(parked) < killers {
			nextKiller = round + calmRounds
		}
		for _, kind := range unrulyKinds {
			if !slices.Contains(r.cfg.handlers, kind) || kind == killing && round < nextKiller {
				continue
			}
			if kind == killing {
				killers, nextKiller = killers+1, round+calmRounds
			}
			if err := r.startTrial(lasting, f, unruly, fmt.Sprintf("%s.%d", kind, round), kind); err != nil {
				return err
			}
		}
	}
	return nil
}

// resumeKillers lets the executions go on that a parked killer has halted, as an operator would.
func (r *run) resumeKillers(ctx context.Context, operator *fleet.Fleet, resumed map[string]bool) error {
	parked, err := r.parked(ctx)
	for _, p := range parked {
		if p.kind == killing && !resumed[p.execution] {
			resumed[p.execution] = operator.Resume(ctx, p.execution) == nil // Otherwise the next call tries again.
		}
	}
	return err
}

// startTrial sends the three events of an unruly execution, each until it is acknowledged.
func (r *run) startTrial(ctx context.Context, f *fleet.Fleet, definition, id, kind string) error {
	r.mu.Lock()
	r.trials[id] = &trial{kind: kind}
	r.mu.Unlock()
	for n, kind := range []string{known, kind, known} {
		err := deliver(ctx, id, func(ctx context.Context) *actor.DoneFuture {
			return f.Send(ctx, definition, id, kind, item{n}, fleet.Once(fmt.Sprint(n)))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// deliver repeats a send until it is acknowledged, also after ctx has ended.
func deliver(ctx context.Context, id string, send func(context.Context) *actor.DoneFuture) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 2*time.Minute)
	defer cancel()
	for {
		_, err := send(ctx).Await(ctx)
		if err == nil {
			return nil
		}
		if !retry.Sleep(ctx, 100*time.Millisecond) {
			return fmt.Errorf("send to %s: %w", id, err)
		}
	}
}
