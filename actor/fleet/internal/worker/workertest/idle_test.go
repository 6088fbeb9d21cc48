//go:build extra

package workertest_test

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const (
	// dueAfter is when work falls due, after one of two machines has become full.
	dueAfter = 5 * time.Second
	// spread is how many ids get that work, which is enough for each machine to own some.
	spread = 8
)

// laterWork is a definition "d" that calls done some time after each start.
type laterWork struct {
	define func(f *fleet.Fleet, done func())
	// release is what an operator has to do for that, or nil.
	release func(t *testing.T, f *fleet.Fleet, id string)
}

func mend(t *testing.T, f *fleet.Fleet, id string) {
	must(t, f.Do(t.Context(), fleet.ActionMend, store.Summary{ID: id, DefinitionID: "d"}))
}

func cancel(t *testing.T, f *fleet.Fleet, id string) {
	_, err := f.Cancel(t.Context(), "d", id).Await(t.Context())
	must(t, err)
}

// failEarly returns err until the work that began at a time is due.
func failEarly(began time.Time, err error, done func()) (none, error) {
	if time.Since(began) < dueAfter/2 {
		return none{}, err
	}
	done()
	return none{}, nil
}

func retryAfter(d time.Duration) fleet.Option {
	return fleet.WithBackoff(func(int, error) time.Duration { return d })
}

func jobThatReturns(err error) func(*fleet.Fleet, func()) {
	return func(f *fleet.Fleet, done func()) {
		job := func(_ context.Context, began time.Time) (none, error) { return failEarly(began, err, done) }
		fleet.Job(f, "d", job, retryAfter(dueAfter))
	}
}

func stepThatReturns(err error) func(*fleet.Fleet, func()) {
	return func(f *fleet.Fleet, done func()) {
		flow.Define(f, "d", func(r *flow.Run, began time.Time) (none, error) {
			return flow.Do(r, "step", func(context.Context, string) (none, error) { return failEarly(began, err, done) })
		}, retryAfter(dueAfter))
	}
}

func runThatSleeps(d time.Duration) func(*fleet.Fleet, func()) {
	return func(f *fleet.Fleet, done func()) {
		flow.Define(f, "d", func(r *flow.Run, _ time.Time) (none, error) {
			r.Finally("end", func(context.Context, string) error { done(); return nil })
			return none{}, flow.Sleep(r, "sleep", d)
		})
	}
}

func ticking(f *fleet.Fleet, done func()) {
	d := fleet.Define[none](f, "d")
	fleet.On(d, fleet.Start, func(_ context.Context, s *step, _ none) error {
		s.Cron("tick", "@every 10s", "")
		return nil
	})
	fleet.OnTimer(d, "tick", func(_ context.Context, s *step) error {
		done()
		s.Stop("tick")
		return nil
	})
}

var errDown = errors.New("down")

// hold keeps a worker for some time.
func hold(ctx context.Context, d time.Duration) (none, error) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return none{}, ctx.Err()
}

// besideAFullMachine returns how much of the work is done within 15 s of its time, while all workers of one machine are held.
func (w laterWork) besideAFullMachine(t *testing.T, eng engine.Engine, workers int) int64 {
	var done atomic.Int64
	idle := open(t, eng, fleet.WithConcurrency(workers))
	w.define(idle, func() { done.Add(1) })
	run(t, idle)
	time.Sleep(time.Second)
	full := open(t, eng, fleet.WithConcurrency(workers), fleet.WithGrace(time.Millisecond))
	w.define(full, func() { done.Add(1) })
	long := fleet.Job(full, "long", hold)
	run(t, full)
	time.Sleep(3 * time.Second)

	for i := range spread {
		harness.SendJob(t, fleet.NewMethod[time.Time, none](idle, "d", fleet.Start), fmt.Sprint(i), time.Now())
	}
	time.Sleep(2100 * time.Millisecond)
	for i := range workers {
		harness.SendJob(t, long, fmt.Sprint("long/", i), time.Hour)
	}
	time.Sleep(3 * time.Second)
	for i := 0; w.release != nil && i < spread; i++ {
		w.release(t, idle, fmt.Sprint(i))
	}
	for end := time.Now().Add(15 * time.Second); done.Load() < spread && time.Now().Before(end); {
		time.Sleep(time.Second)
	}
	return done.Load()
}

func TestDueWorkGoesFromAFullMachineToAnIdleOne(t *testing.T) {
	testkit.Slow(t)
	for name, work := range map[string]laterWork{
		"tick":         {define: ticking},
		"again":        {define: jobThatReturns(fleet.Again(dueAfter))},
		"job's retry":  {define: jobThatReturns(errDown)},
		"sleep":        {define: runThatSleeps(dueAfter)},
		"step's retry": {define: stepThatReturns(errDown)},
		"mended job":   {jobThatReturns(fleet.Permanent(errDown)), mend},
		"mended run":   {stepThatReturns(fleet.Permanent(errDown)), mend},
		"cleanup":      {runThatSleeps(time.Hour), cancel},
	} {
		onEngines := inMemory
		if name == "sleep" { // All cases send the same statements.
			onEngines = harness.Untroubled
		}
		for _, workers := range []int{2, 17} {
			t.Run(fmt.Sprint(name, "/", workers), func(t *testing.T) {
				onEngines(t, func(t *testing.T, eng engine.Engine) {
					if done := work.besideAFullMachine(t, eng, workers); done != spread {
						t.Errorf("%d are done, want %d", done, spread)
					}
				})
			})
		}
	}
}

func TestUrgentJobsDoNotWaitForTheSmallerMachine(t *testing.T) {
	testkit.Slow(t)
	const takes, urgent = 10 * time.Second, 30
	for _, machines := range [][2]int{{2, 16}, {2, 17}, {2, 32}} {
		t.Run(fmt.Sprint(machines), func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var begun, all atomic.Int64
				var job *fleet.Method[bool, none]
				for _, workers := range machines {
					f := open(t, eng, fleet.WithConcurrency(workers), fleet.WithGrace(time.Millisecond))
					job = fleet.Job(f, "d", func(ctx context.Context, isUrgent bool) (none, error) {
						if isUrgent {
							begun.Add(1)
						}
						return hold(ctx, takes/2+time.Duration(all.Add(1)%10)*takes/10)
					})
					run(t, f)
				}
				time.Sleep(4 * time.Second)
				harness.Flood(t, open(t, eng), "d", "ordinary/%d", fleet.Start, 20*machines[1], map[string]bool{"$value": false})
				time.Sleep(takes)
				sent := time.Now()
				for i := range urgent {
					harness.Send(t, t.Context(), job, fmt.Sprint(i), true, fleet.Priority(4))
				}
				until(t, "the urgent jobs have begun", func() bool { return begun.Load() == urgent })
				waited := time.Since(sent)
				t.Logf("the last has waited for %v", waited)
				if waited > 3*takes {
					t.Errorf("want at most %v", 3*takes)
				}
			})
		})
	}
}
