//go:build extra

package roundtriptest

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// stepper is a workflow whose input says how long each step takes.
type stepper struct {
	start *fleet.Method[[]time.Duration, int]

	mu            sync.Mutex
	running, most int            // steps at once
	attempts      map[string]int // by key
}

func defineStepper(f *fleet.Fleet, opts ...fleet.Option) *stepper {
	s := &stepper{attempts: make(map[string]int)}
	flow.Define(f, "steps", func(r *flow.Run, steps []time.Duration) (int, error) {
		for i, takes := range steps {
			_, err := flow.Do(r, fmt.Sprint("step ", i), func(_ context.Context, key string) (int, error) {
				s.step(key, takes)
				return i, nil
			}, fleet.WithMaxAttempts(1))
			if err != nil {
				return 0, err
			}
		}
		return len(steps), nil
	}, opts...)
	s.start = fleet.NewMethod[[]time.Duration, int](f, "steps", fleet.Start)
	return s
}

func (s *stepper) step(key string, takes time.Duration) {
	s.mu.Lock()
	s.running++
	s.most = max(s.most, s.running)
	s.attempts[key]++
	s.mu.Unlock()
	time.Sleep(takes)
	s.mu.Lock()
	s.running--
	s.mu.Unlock()
}

// run awaits so many runs, and checks that each step has run once, and no more of them at once than there are workers.
func (s *stepper) run(t *testing.T, runs, workers int, steps ...time.Duration) {
	t.Helper()
	calls := make([]*fleet.CallFuture[int], runs)
	for i := range calls {
		calls[i] = s.start.Call(t.Context(), fleet.NewID(), steps)
	}
	for _, c := range calls {
		_, err := c.Await(t.Context())
		must(t, err)
	}
	for key, n := range s.attempts {
		if n != 1 {
			t.Errorf("step %s has run %d times", key, n)
		}
	}
	if len(s.attempts) != runs*len(steps) || s.most != workers {
		t.Errorf("%d steps have run, up to %d at once", len(s.attempts), s.most)
	}
}

const quick = 100 * time.Microsecond

// With four workers that each waited for the commits, this would take 375 round trips.
func TestTheCommitBeforeAStepHoldsNoWorker(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, farAway(eng), fleet.WithConcurrency(4))
		s := defineStepper(f)
		harness.Run(t, f)
		settle()
		began := time.Now()
		s.run(t, 300, 4, quick, quick, quick, quick, quick)
		if trips := tripsSince(began); trips > 50 {
			t.Errorf("%.1f round trips", trips)
		}
	})
}

// The quick steps put more runs under way than there are workers for the slow ones.
func TestRunsThatFindNoWorkerLoseNoAttempt(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, farAway(eng), fleet.WithConcurrency(4))
		s := defineStepper(f)
		harness.Run(t, f)
		settle()
		s.run(t, 40, 4, quick, quick, quick, quick, 3*time.Second, quick)
	})
}

func TestADefinitionsConcurrencyBoundsItsRunsUnderWay(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, farAway(eng), fleet.WithConcurrency(4))
		s := defineStepper(f, fleet.WithConcurrency(3))
		harness.Run(t, f)
		settle()
		began := time.Now()
		s.run(t, 30, 3, quick, quick, quick)
		if trips := tripsSince(began); trips < 30 {
			t.Errorf("90 commits, three at a time, take %.1f round trips", trips)
		}
	})
}
