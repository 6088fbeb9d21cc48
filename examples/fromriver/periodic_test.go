//go:build extra

package fromriver_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/examples/fromriver"
)

func TestFailingReportDoesNotDelayTheNext(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		firstTick := time.Now().Truncate(time.Hour).Add(time.Hour)
		report := fleet.Job(f.Fleet, "report", func(_ context.Context, tick time.Time) (struct{}, error) {
			if tick.Equal(firstTick) && time.Since(tick) < 3*time.Hour {
				return struct{}{}, errDown
			}
			return struct{}{}, nil
		}, fleet.WithRetryPause(4*time.Hour))
		fromriver.ScheduleReports(f.Fleet, report)
		// The second and third report overtake the first, which succeeds in the next period.
		for _, want := range []int{2, 6} {
			f.Advance(3*time.Hour + time.Minute)
			page, err := f.Jobs(t.Context(), fleet.JobQuery{Definition: "report", States: []fleet.JobState{fleet.JobDone}})
			must(t, err)
			if len(page.Jobs) != want {
				t.Errorf("%d reports are done, want %d", len(page.Jobs), want)
			}
		}
	})
}
