//go:build extra

package fromriver_test

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/examples/fromriver"
)

func TestLimitCoversAllIDsOfATenant(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		started := map[string]*atomic.Int32{"acme": {}, "globex": {}, "": {}}
		export := fleet.Job(f.Fleet, "export", func(_ context.Context, tenant string) (struct{}, error) {
			started[tenant].Add(1)
			time.Sleep(time.Minute)
			return struct{}{}, nil
		}, fromriver.LimitPerTenant())
		for i := range 4 {
			enqueue(t, export, "")
			enqueue(t, export, "globex", fleet.Under("globex/"))
			enqueue(t, export, "acme", fleet.Under(fmt.Sprintf("acme/project-%d/", i)))
		}
		for _, want := range []int32{2, 4} {
			f.AdvanceExactly(50 * time.Second)
			for tenant, n := range started {
				if n.Load() != want {
					t.Errorf("tenant %q has started %d jobs, want %d", tenant, n.Load(), want)
				}
			}
		}
		f.Wait()
	})
}

func TestPausedTenantLosesNoAttempts(t *testing.T) {
	var resumed atomic.Bool
	pause := fromriver.PauseTenants(func(_ context.Context, tenant string) bool { return tenant == "acme" && !resumed.Load() })
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mail, _ := counting(f, "mail")
		acme := enqueue(t, mail, "ann", fleet.Under("acme/"))
		globex := enqueue(t, mail, "bob", fleet.Under("globex/"))
		f.Advance(150 * time.Second)
		wantState(t, mail, acme, fleet.JobScheduled)
		wantState(t, mail, globex, fleet.JobDone)
		resumed.Store(true)
		f.Advance(time.Minute)
		wantState(t, mail, acme, fleet.JobDone)
	}, pause, fleet.WithMaxAttempts(1))
}

func TestThrottledTenantStopsSnoozing(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var resumed atomic.Bool
		var snoozes, runs atomic.Int32
		pause := fromriver.PauseTenants(func(_ context.Context, tenant string) bool {
			isPaused := tenant == "acme" && !resumed.Load()
			if isPaused {
				snoozes.Add(1)
			}
			return isPaused
		})
		mail := fleet.Job(f.Fleet, "mail", func(context.Context, int) (int32, error) { return runs.Add(1), nil }, pause, fromriver.PausableRate())
		if fromriver.ThrottleTenant(t.Context(), f.Fleet, "", true) == nil {
			t.Error("an empty tenant was accepted")
		}
		must(t, fromriver.ThrottleTenant(t.Context(), f.Fleet, "acme", true))
		for i := range 10 {
			enqueue(t, mail, i, fleet.Under("acme/"))
			enqueue(t, mail, i, fleet.Under("globex/"))
		}
		f.AdvanceExactly(70 * time.Second)
		if snoozes.Load() != 1 || runs.Load() != 10 {
			t.Errorf("%d snoozes and %d runs, want 1 and the other tenant's 10", snoozes.Load(), runs.Load())
		}
		resumed.Store(true)
		must(t, fromriver.ThrottleTenant(t.Context(), f.Fleet, "acme", false))
		f.AdvanceExactly(10 * time.Second)
		if runs.Load() != 20 {
			t.Errorf("%d jobs have run after the pause, want all 20", runs.Load())
		}
	})
}
