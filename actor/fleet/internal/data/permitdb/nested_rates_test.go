package permitdb_test

import (
	"fmt"
	"path"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// The start that a process has reserved at one rate can expire while it waits for a start at the other rate.
func TestNestedRatesDoNotStallSeveralProcesses(t *testing.T) {
	testkit.Slow(t)
	const processes, tenants, seconds = 3, 2, 400
	perTenant := fleet.WithLimit(fleet.Limit{Name: "tenant", Rate: 1, Per: time.Second, By: path.Dir})
	global := fleet.WithLimit(fleet.Limit{Name: "all", Rate: 1, Per: time.Second})
	for _, priorities := range [][]int{{0}, {0, 0}, {0, 1, 2}} {
		t.Run(fmt.Sprint(priorities), func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				starts := make([]atomic.Int64, len(priorities))
				for p := range processes {
					f := open(t, &harness.Meter{Engine: eng, Latency: time.Duration(1+p) * time.Millisecond})
					for i, priority := range priorities {
						d := fleet.Define[none](f, fmt.Sprint("sms", i), perTenant, global, fleet.WithPriority(priority))
						fleet.On(d, "go", harness.Taking(0, &starts[i]))
					}
					run(t, f)
				}
				time.Sleep(5 * time.Second)
				sender := open(t, eng)
				for i := range priorities {
					for tenant := range tenants {
						ids := fmt.Sprintf("tenant%d/%d-%%d", tenant, i)
						harness.Flood(t, sender, fmt.Sprint("sms", i), ids, "go", seconds, nil)
					}
				}
				time.Sleep(seconds * time.Second)

				var total int64
				for i, priority := range priorities {
					n := starts[i].Load()
					total += n
					t.Logf("%d starts at priority %d", n, priority)
					if n < seconds/40 {
						t.Errorf("priority %d starves", priority)
					}
				}
				if total < seconds/2 || total > seconds+processes {
					t.Errorf("%d starts in %d s, at a limit of one per second", total, seconds)
				}
			})
		})
	}
}
