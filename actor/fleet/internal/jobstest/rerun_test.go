package jobstest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

// A job that runs again goes from finished to finished in one commit.
func TestRetentionCountsFromTheLastRunOfAnID(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.Job(f.Fleet, "job", func(context.Context, struct{}) (int, error) { return 1, nil }, fleet.WithRetention(time.Hour, 0))
		f.Send("job", "a", fleet.Start, nil)
		f.Advance(50 * time.Minute)
		again := time.Now().Truncate(time.Second)
		f.Send("job", "a", fleet.Start, nil)
		f.Advance(50 * time.Minute)
		page, err := f.List(t.Context(), store.ListQuery{})
		must(t, err)
		if len(page.Items) != 1 || page.Items[0].FinishedAt.Before(again) {
			t.Errorf("50 minutes after its run at %v: %+v", again, page.Items)
		}
	})
}
