//go:build extra

package workertest_test

import (
	"context"
	"fmt"
	"math"
	"path"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestPrioritiesOfDefinitionsAtSharedLimits(t *testing.T) {
	testkit.Slow(t)
	for name, limits := range map[string][]fleet.Limit{
		"rate":                      {{Name: "all", Rate: 10}},
		"concurrency":               {{Name: "all", Running: 6}},
		"each tenant":               {{Name: "tenants", Running: 1, By: path.Dir}},
		"tenants within a rate":     {{Name: "tenants", Running: 4, By: path.Dir}, {Name: "all", Rate: 10}},
		"tenants within a total":    {{Name: "tenants", Running: 2, By: path.Dir}, {Name: "all", Running: 2}},
		"tenants' rates in a total": {{Name: "tenants", Rate: 5, By: path.Dir}, {Name: "all", Running: 4}},
	} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				counts := startsAtLimits(t, eng, limits...)
				hasTenants := limits[0].By != nil
				for priority, want := range []float64{20, 40, 80} {
					acme, globex := counts[priority]["acme"], counts[priority]["globex"]
					if math.Abs(acme+globex-want) > 4 {
						t.Errorf("priority %d has %v starts, want %v", priority, acme+globex, want)
					}
					if hasTenants && math.Abs(acme-globex) > 4 {
						t.Errorf("at priority %d the tenants have %v and %v starts, want equal shares", priority, acme, globex)
					}
				}
			})
		})
	}
}

// Here jobs wait now for the tenant's limit and now for the total, so the shares are only approximate.
func TestNothingStarvesBetweenTwoReachedLimits(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		counts := startsAtLimits(t, eng, fleet.Limit{Name: "tenants", Running: 2, By: path.Dir}, fleet.Limit{Name: "all", Running: 3})
		for _, tenant := range []string{"acme", "globex"} {
			low, middle, high := counts[0][tenant], counts[1][tenant], counts[2][tenant]
			if low == 0 || middle <= low || high <= middle {
				t.Errorf("%s has %v, %v and %v starts, want some at priority 0 and more at each higher one", tenant, low, middle, high)
			}
		}
	})
}

// startsAtLimits lets three definitions with the priorities 0, 1 and 2 share limits. Each has a backlog for two tenants.
// It counts 140 starts by priority and tenant.
func startsAtLimits(t *testing.T, eng engine.Engine, limits ...fleet.Limit) []map[string]float64 {
	const warmUp, measured = 28, 140
	type start struct {
		priority int
		tenant   string
	}
	var starts harness.Recorder[start]
	f := open(t, eng)
	for priority := range 3 {
		name := fmt.Sprint("job", priority)
		opts := []fleet.Option{fleet.WithPriority(priority)}
		for _, limit := range limits {
			opts = append(opts, fleet.WithLimit(limit))
		}
		harness.PlainJob(f, name, func(ctx context.Context, _ string) error {
			starts.Add(start{priority, path.Dir(fleet.Current(ctx).ID)})
			time.Sleep(100 * time.Millisecond)
			return nil
		}, opts...)
		harness.Flood(t, f, name, "acme/"+name+"-%d", fleet.Start, 100, emptyInput)
		harness.Flood(t, f, name, "globex/"+name+"-%d", fleet.Start, 70, emptyInput)
	}
	run(t, f)
	until(t, "enough starts", func() bool { return len(starts.All()) >= warmUp+measured })

	counts := []map[string]float64{{}, {}, {}}
	for _, s := range starts.All()[warmUp:][:measured] {
		counts[s.priority][s.tenant]++
	}
	return counts
}
