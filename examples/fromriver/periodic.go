package fromriver

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// ScheduleReports enqueues an independent job every hour, so that a failing report does not delay the next one.
func ScheduleReports(f *fleet.Fleet, report *fleet.Method[time.Time, struct{}]) {
	fleet.Periodic(f, "hourly-report", "@hourly", func(ctx context.Context, tick time.Time) error {
		_, err := fleet.EnqueueTo(ctx, report, tick)
		return err
	})
}
