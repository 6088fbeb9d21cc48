package shape

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/base/retry"
)

// flowSteps runs the same number of steps at the same concurrency, in short and in long workflows.
// Unless sleep is 0, they sleep after each step, which lets the fleet suspend them.
func flowSteps(sleep time.Duration) func(context.Context, *measurement) error {
	return func(ctx context.Context, m *measurement) error {
		short, callers := m.scaled(100), m.scaled(16)
		long := 10 * short
		return growth(ctx, m, []int{short, long}, func(ctx context.Context, t *trial, steps int) error {
			loop := defineLoop(t.fleet, sleep)
			t.background(ctx, t.fleet.Run)
			if err := callLoops(ctx, loop, callers, 1, t.scaled(20)); err != nil { // warms up
				return err
			}
			s, err := t.measure(ctx, func() error { return callLoops(ctx, loop, callers, long/steps, steps) })
			t.column(fmt.Sprint("steps=", steps)).cost(s, callers*long)
			return err
		})
	}
}

// defineLoop defines a workflow that counts to its input, with a result of 0.5 KB for each step.
func defineLoop(f *fleet.Fleet, sleep time.Duration) *fleet.Method[int, int] {
	return flow.Define(f, "loop", func(r *flow.Run, steps int) (_ int, err error) {
		var c counter
		for i := 0; i < steps && err == nil; i++ {
			c, err = flow.Do(r, "count", func(context.Context, string) (counter, error) { return counter{c.N + 1, pad}, nil })
			if err == nil && sleep > 0 {
				err = flow.Sleep(r, "pause", sleep)
			}
		}
		return c.N, err
	})
}

// callLoops has each caller run so many workflows, one after the other.
func callLoops(ctx context.Context, loop *fleet.Method[int, int], callers, runs, steps int) error {
	g, ctx := errgroup.WithContext(ctx)
	for range callers {
		g.Go(func() error {
			for range runs {
				got, err := loop.Call(ctx, fleet.NewID(), steps).Await(ctx)
				if err != nil {
					return err
				}
				if got != steps {
					return fmt.Errorf("verifying: a workflow has counted %d of %d steps", got, steps)
				}
			}
			return nil
		})
	}
	return g.Wait()
}

// sharedSteps has 256 callers await runs of five steps, whose results do not compress.
func sharedSteps(ctx context.Context, m *measurement) error {
	const steps = 5
	if err := interleave(ctx, m, []string{"without", "shared"}, func(ctx context.Context, t *trial, name string) error {
		var opts []fleet.Option
		if name == "shared" {
			opts = append(opts, flow.WithSharedCommit())
		}
		loop := flow.Define(t.fleet, "loop", func(r *flow.Run, steps int) (_ int, err error) {
			var c counter
			for i := 0; i < steps && err == nil; i++ {
				c, err = flow.Do(r, "count", func(context.Context, string) (counter, error) { return counter{c.N + 1, randomText(1024)}, nil }, opts...)
			}
			return c.N, err
		})
		t.background(ctx, t.fleet.Run)
		callers, runs := t.scaled(256), t.scaled(8)
		if err := callLoops(ctx, loop, callers, 1, steps); err != nil { // warms up
			return err
		}
		s, err := t.measure(ctx, func() error { return callLoops(ctx, loop, callers, runs, steps) })
		t.column(name).cost(s, callers*runs*steps)
		return err
	}); err != nil {
		return err
	}
	m.compare()
	return nil
}

func randomText(length int) string {
	random := make([]byte, length*3/4)
	rand.Read(random)
	return base64.RawURLEncoding.EncodeToString(random)
}

func defineSleeper(f *fleet.Fleet) *fleet.Method[int, int] {
	return flow.Define(f, "sleeper", func(r *flow.Run, n int) (int, error) { return n, flow.Sleep(r, "month", 30*24*time.Hour) })
}

// flowMemory measures the worker that runs all workflows up to their sleep, then one that finds
// them asleep.
func flowMemory(ctx context.Context, t *trial) error {
	w, err := t.startWorker(ctx, setup{Sleepers: true})
	if err != nil {
		return err
	}
	sleeper, began := defineSleeper(t.fleet), time.Now()
	if err := sendEach(ctx, t.Waiting, 0, func(i int) *actor.DoneFuture { return sleeper.Send(ctx, fleet.NewID(), i) }); err != nil {
		return err
	}
	if err := t.awaitZero(ctx, "SELECT max(seq) FROM quorate_inbox WHERE definition_id='sleeper' AND due=0 AND parked=0"); err != nil {
		return err
	}
	record := t.column(fmt.Sprint("workflows=", t.Waiting))
	record("per_s", float64(t.Waiting)/time.Since(began).Seconds())
	r, err := w.ask(ctx, askToLeave)
	if err != nil {
		return err
	}
	record("peak_mb", float64(r.PeakMemory)/1e6)

	if w, err = t.startWorker(ctx, setup{Sleepers: true}); err != nil {
		return err
	}
	retry.Sleep(ctx, t.Duration)
	if r, err = w.ask(ctx, askUsage); err != nil {
		return err
	}
	record("next_worker_peak_mb", float64(r.PeakMemory)/1e6)
	return errors.Join(
		t.expect(ctx, t.Waiting, "workflows have started", "SELECT count(*) FROM executions"),
		t.expect(ctx, t.Waiting, "timers are set", "SELECT count(*) FROM quorate_inbox WHERE due>0 AND parked=0"),
	)
}
