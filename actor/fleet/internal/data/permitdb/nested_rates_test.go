package permitdb_test

import (
	"fmt"
	"path"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestProcessesReachARateWithLimitsForTenants(t *testing.T) {
	testkit.Slow(t)
	const processes, tenants, seconds = 3, 2, 63
	total := fleet.WithLimit(fleet.Limit{Name: "all", Rate: 1})
	for name, perTenant := range map[string]fleet.Limit{
		"rate":    {Name: "tenant", Rate: 1, By: path.Dir},
		"running": {Name: "tenant", Running: 1, By: path.Dir},
	} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var starts [3]atomic.Int64
				for p := range processes {
					f := open(t, &harness.Meter{Engine: eng, Latency: time.Duration(1+p) * time.Millisecond})
					for priority := range starts {
						d := fleet.Define[none](f, fmt.Sprint("sms", priority), fleet.WithLimit(perTenant), total, fleet.WithPriority(priority))
						fleet.On(d, "go", harness.Taking(0, &starts[priority]))
					}
					run(t, f)
				}
				time.Sleep(5 * time.Second)
				sender := open(t, eng)
				for priority := range starts {
					for tenant := range tenants {
						ids := fmt.Sprintf("tenant%d/%d-%%d", tenant, priority)
						harness.Flood(t, sender, fmt.Sprint("sms", priority), ids, "go", 2*seconds, nil)
					}
				}
				time.Sleep(seconds * time.Second)

				for priority, want := range []int64{9, 18, 36} {
					if n := starts[priority].Load(); n < want-5 || n > want+5 {
						t.Errorf("priority %d has %d starts, want about %d", priority, n, want)
					}
				}
			})
		})
	}
}

func TestALedgerIsLeftAloneIfItsLeadHasChanged(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		var calls atomic.Int64
		f := open(t, eng)
		fleet.On(fleet.Define[none](f, "sms"), "go", harness.Taking(0, &calls))
		run(t, f)
		harness.Flood(t, f, "sms", "sms%d", "go", 1, nil)
		until(t, "the worker has made its tables", func() bool { return calls.Load() > 0 })

		permits := tables.Permits{Store: f.Store().Sync()}
		read := func(name string, lead *tables.PermitRow) tables.PermitRow {
			row := tables.PermitRow{PermitKey: tables.PermitKey{Definition: "sms", Name: name}, Ledger: "{}", Until: time.Now(), Lead: lead}
			found, err := permits.Read(t.Context(), []tables.PermitKey{row.PermitKey}, nil)
			must(t, err)
			if stored := found.Rows[0]; stored != nil {
				row.Version = stored.Version
			}
			return row
		}
		swap := func(want bool, rows ...tables.PermitRow) {
			t.Helper()
			won, err := permits.Swap(t.Context(), rows)
			if err != nil || slices.Contains(won, !want) {
				t.Fatalf("the swap has won %v, %v; want all %v", won, err, want)
			}
		}
		for range 2 { // The first round inserts the rows, and the second updates them.
			total := read("total", nil)
			swap(true, total)
			swap(false, read("before", &total), total, read("after", &total))
			total = read("total", nil)
			swap(true, read("before", &total), total, read("after", &total))
		}
	})
}
