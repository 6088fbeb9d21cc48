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
