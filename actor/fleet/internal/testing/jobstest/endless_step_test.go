//go:build extra

package jobstest

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

// carrier is a service that is down until isUp is set.
type carrier struct {
	isUp  atomic.Bool
	calls atomic.Int64
}

func (c *carrier) ship(context.Context, string) (string, error) {
	if c.calls.Add(1); !c.isUp.Load() {
		return "", harness.ErrOutage
	}
	return "shipped", nil
}

func (c *carrier) define(f *fleettest.Fleet, opts ...fleet.Option) *fleet.Method[struct{}, string] {
	return flow.Define(f.Fleet, "order", func(r *flow.Run, _ struct{}) (string, error) { return flow.Do(r, "ship", c.ship, opts...) })
}

func wantOrder(t *testing.T, order *fleet.Method[struct{}, string], want string, wantErr error) {
	t.Helper()
	if got, err := flow.Result(t.Context(), order, "o"); got != want || !errors.Is(err, wantErr) {
		t.Fatalf("the run has returned %q, %v; want %q, %v", got, err, want, wantErr)
	}
}

func TestATimerBeatsAStepThatKeepsFailing(t *testing.T) {
	testkit.SlowConcurrent(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var c carrier
		order := flow.Define(f.Fleet, "order", func(r *flow.Run, _ struct{}) (string, error) {
			_, err := flow.First(r, "race", flow.Go(r, "ship", c.ship), flow.After(r, "deadline", 4*time.Hour))
			return "too late", err
		})
		f.Send("order", "o", fleet.Start, nil)
		f.Advance(4*time.Hour + time.Minute)
		wantOrder(t, order, "too late", nil)
		// 25 attempts take an hour at most, and later pauses are between 2.5 and 5 minutes.
		if n := c.calls.Load(); n < 25+35 || n > 25+96 {
			t.Errorf("the step has had %d attempts", n)
		}
	})
}

func TestADeadlineCancelsAStepThatKeepsFailing(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		order := new(carrier).define(f)
		f.Send("order", "o", fleet.Start, nil)
		_, err := f.Fleet.Send(t.Context(), "order", "o", "fleet:cancel", nil, fleet.At(time.Now().Add(2*time.Hour))).Await(t.Context())
		must(t, err)
		f.Advance(90 * time.Minute)

		steps := harness.StatusOf(t, f.Fleet, "order").FailingSteps.All()
		if len(steps) != 1 || time.Since(steps[0].Since) < 89*time.Minute || steps[0].AttemptsLeft != 0 {
			t.Errorf("the status reports %+v", steps)
		}
		in, err := f.Inspect(t.Context(), "o")
		must(t, err)
		if !strings.Contains(in.Why, "no limit on its attempts") {
			t.Errorf("the run is described as: %s", in.Why)
		}
		f.Advance(31 * time.Minute)
		wantOrder(t, order, "", flow.ErrCancelled)
	})
}

func TestAStepRepeatsTheLastPauseOfItsBackoff(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var c carrier
		var pauses [24]time.Duration // The default attempts have no more.
		pauses[23] = time.Hour
		order := c.define(f, fleet.WithBackoff(func(attempt int, _ error) time.Duration { return pauses[attempt-1] }))
		f.Send("order", "o", fleet.Start, nil)
		f.Advance(3*time.Hour + time.Minute)
		if n := c.calls.Load(); n != 24+3 {
			t.Errorf("the step has had %d attempts", n)
		}
		c.isUp.Store(true)
		f.Advance(time.Hour)
		wantOrder(t, order, "shipped", nil)
	})
}

// These options park a run as release 0.13 did after the default attempts.
func TestARunThatWasParkedKeepsTryingAfterARetry(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var c carrier
		order := c.define(f, fleet.WithMaxAttempts(25), fleet.WithHalt())
		f.Send("order", "o", fleet.Start, nil)
		f.Advance(90 * time.Minute)
		wantOrder(t, order, "", fleet.ErrParked)

		f.Deploy()
		order = c.define(f)
		_, err := f.RetryJobs(t.Context(), fleet.JobQuery{States: []fleet.JobState{fleet.JobParked}})
		must(t, err)
		f.Advance(90 * time.Minute)
		c.isUp.Store(true)
		f.Advance(5 * time.Minute)
		wantOrder(t, order, "shipped", nil)
	})
}
