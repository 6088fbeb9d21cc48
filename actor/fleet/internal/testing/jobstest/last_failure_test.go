//go:build extra

package jobstest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestFailureHandlerHasTheAttemptsOfItsJob(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		refunds := map[string]*atomic.Int64{"inherits": {}, "chooses": {}}
		for name, opt := range map[string]fleet.Option{"inherits": nil, "chooses": fleet.WithMaxAttempts(1)} {
			job := harness.PlainJob(f.Fleet, name, func(context.Context, none) error { return fleet.Permanent(harness.ErrOutage) }, fleet.WithMaxAttempts(4))
			fleet.OnJobFailure(job, func(context.Context, none, fleet.Failure) error {
				refunds[name].Add(1)
				return harness.ErrOutage
			}, opt)
		}
		for name, want := range map[string]int64{"inherits": 4, "chooses": 1} {
			f.Send(name, name, fleet.Start, nil)
			f.Advance(5 * time.Second)
			f.Waiting(name) // The parked job is expected.
			if got := refunds[name].Load(); got != want {
				t.Errorf("%s: %d attempts, want %d", name, got, want)
			}
		}
	})
}
