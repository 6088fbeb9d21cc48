//go:build extra

package control_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
)

func TestScheduleInAnotherZoneShowsItsNextTickInUTC(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.Periodic(f.Fleet, "daily", "CRON_TZ=Asia/Tokyo 0 12 * * *", func(context.Context, time.Time) error { return nil })
		f.Wait()
		rows, _, err := oncall.Schedules.Read(t.Context(), f.Store().Sync(), oncall.Query{Limit: 10})
		if must(t, err); len(rows) != 1 || !strings.HasPrefix(rows[0].Cells()[4], "2000-01-01 03:00:00 UTC") {
			t.Errorf("%q", rows[0].Cells())
		}
	})
}
