//go:build extra

package executortest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestUniqueKeepsSendsForOtherTimes(t *testing.T) {
	testkit.Slow(t)
	const day = 24 * time.Hour
	type send struct{ after, delay time.Duration } // after the send before it
	for name, c := range map[string]struct {
		sends []send
		want  []string
	}{
		"tomorrow, then now":         {[]send{{0, day}, {0, 0}}, []string{"1 after 0s", "0 after 24h0m0s"}},
		"two days, then one":         {[]send{{0, 2 * day}, {0, day}}, []string{"1 after 24h0m0s", "0 after 48h0m0s"}},
		"a shorter delay, due later": {[]send{{0, day}, {23 * time.Hour, 2 * time.Hour}}, []string{"0 after 24h0m0s", "1 after 25h0m0s"}},
		"one time, sent twice":       {[]send{{0, day}, {time.Hour, 23 * time.Hour}}, []string{"0 after 24h0m0s"}},
		"one delay, sent twice":      {[]send{{0, day}, {time.Hour, day}}, []string{"0 after 24h0m0s"}},
		"those for tomorrow are one": {[]send{{0, day}, {0, day}, {0, 0}}, []string{"2 after 0s", "0 after 24h0m0s"}},
		"in a minute, then now":      {[]send{{0, time.Minute}, {0, 0}}, []string{"1 after 0s", "0 after 1m0s"}},
	} {
		t.Run(name, func(t *testing.T) {
			fleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var runs harness.Lines
				began := time.Now()
				job := harness.PlainJob(f.Fleet, "sync", func(_ context.Context, n int) error {
					runs.Addf("%d after %v", n, time.Since(began).Truncate(time.Minute))
					return nil
				})
				for n, s := range c.sends {
					f.Advance(s.after)
					opts := []fleet.SendOption{fleet.Unique()}
					if s.delay > 0 {
						opts = append(opts, fleet.At(time.Now().Add(s.delay)))
					}
					harness.Send(t, t.Context(), job, "j", n, opts...)
				}
				f.Advance(3 * day)
				runs.Take(t, c.want...)
			})
		})
	}
}
