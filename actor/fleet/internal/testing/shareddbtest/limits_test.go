//go:build extra

package shareddbtest

import (
	"context"
	"fmt"
	"path"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

func TestEachTenantGetsItsPlanWhateverSendsItsJobs(t *testing.T) {
	url := postgrestest.Schema(t)
	fleettest.RunOn(t, postgres.Server(url), func(t *testing.T, f *fleettest.Fleet) {
		ctx, pool := t.Context(), openPool(t, url)
		var mu sync.Mutex
		running, most := make(map[string]int), make(map[string]int)
		starts := make(map[string][]time.Time)
		count := func(tenant string, change int) {
			mu.Lock()
			defer mu.Unlock()
			running[tenant] += change
			most[tenant] = max(most[tenant], running[tenant])
			if change > 0 {
				starts[tenant] = append(starts[tenant], time.Now())
			}
		}
		report := fleet.Job(f.Fleet, "report", func(_ context.Context, tenant string) (none, error) {
			count(tenant, 1)
			defer count(tenant, -1)
			time.Sleep(time.Second)
			return none{}, nil
		}, fleet.WithLimit(fleet.Limit{Name: "plan", Running: 1, Rate: 100, By: path.Dir}))
		must(t, f.SetLimit(ctx, "plan", "größe", fleet.Limit{Running: 3}))
		must(t, f.SetLimit(ctx, "plan", "trial", fleet.Limit{Rate: 1, Per: 3 * time.Second}))

		must(t, pgx.BeginFunc(ctx, pool, func(tx pgx.Tx) error {
			for _, tenant := range []string{"basic", "größe", "trial"} {
				for n := range 3 {
					must(t, report.SendTx(ctx, postgres.Pgx(tx), fmt.Sprint(tenant, "/go", n), tenant))
					_, err := tx.Exec(ctx, `SELECT quorate_send('report',$1,to_jsonb($2::text))`, fmt.Sprint(tenant, "/sql", n), tenant)
					must(t, err)
				}
			}
			return nil
		}))
		f.Advance(25 * time.Second)

		mu.Lock()
		defer mu.Unlock()
		for tenant, want := range map[string]int{"basic": 1, "größe": 3, "trial": 1} {
			if len(starts[tenant]) != 6 || most[tenant] != want {
				t.Fatalf("%s has run %d jobs, %d at once; want 6, %d at once", tenant, len(starts[tenant]), most[tenant], want)
			}
		}
		if took := starts["trial"][5].Sub(starts["trial"][0]); took < 14*time.Second {
			t.Errorf("six jobs at one in three seconds have started within %v", took)
		}
	})
}
