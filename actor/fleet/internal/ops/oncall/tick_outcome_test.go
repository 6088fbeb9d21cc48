//go:build extra

package oncall_test

import (
	"context"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestOutcomeFollowsTheLastTick(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct {
		opts    []fleet.Option
		givenUp string
		jobs    int // that have ended, and are kept
	}{
		"timers":          {[]fleet.Option{fleet.WithPriority(3), fleet.WithOwnTransaction()}, "parked", 0},
		"with a history":  {[]fleet.Option{fleet.WithHistory(10), fleet.WithLimit(fleet.Limit{Running: 1})}, "parked", 2},
		"without parking": {[]fleet.Option{fleet.WithoutParking()}, "failed", 4},
	} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				ctx := t.Context()
				f := harness.Open(t, eng, fleet.WithHistory(5)) // a default makes no jobs of ticks
				var isDown atomic.Bool
				fleet.Periodic(f, "report", "@every 10s", func(_ context.Context, tick time.Time) error {
					if isDown.Load() {
						return fmt.Errorf("down at %d", tick.Second())
					}
					return nil
				}, append(c.opts, fleet.WithMaxAttempts(2), fleet.WithRetryPause(time.Hour))...)
				harness.Run(t, f)
				shows := func(want string) {
					t.Helper()
					harness.Until(t, "the outcome "+want, func() bool {
						rows := listed(t, f, oncall.Schedules, oncall.Query{})
						return len(rows) == 1 && strings.HasPrefix(rows[0].Outcome.String(), want)
					})
				}
				runNow := func() {
					plan, err := hidden.Of(f).PlanRunNow(ctx, "report")
					harness.Must(t, err)
					harness.Must(t, plan.Do(ctx))
				}
				shows("done")
				isDown.Store(true)
				shows("retrying: down at 20")
				runNow()
				shows(c.givenUp + ": down at 20")
				isDown.Store(false)
				time.Sleep(time.Second)
				runNow()
				shows("done")
				isDown.Store(true)
				shows("retrying: down at 30")
				runNow()
				shows(c.givenUp + ": down at 30")
				if got := harness.Count(t, f, "quorate_job_history"); got != c.jobs {
					t.Errorf("%d jobs are kept, want %d", got, c.jobs)
				}
				if c.givenUp == "parked" {
					parked, err := f.Parked(ctx, 0, 0)
					harness.Must(t, err)
					harness.Must(t, f.Discard(ctx, parked[1].Seq))
					shows("unknown")
				}
			})
		})
	}
}
