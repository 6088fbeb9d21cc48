//go:build extra

package datatest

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
