//go:build extra

package monitor_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/internal/testing/testkit"
)

func TestScheduleShowsItsLastTick(t *testing.T) {
	testkit.Slow(t)
	atPost(t, func(t *testing.T, p post) {
		fleet.Periodic(p.f.Fleet, "tidy", "0 * * * *", func(context.Context, time.Time) error { return nil })
		p.f.Advance(time.Minute)
		page := p.get("?view=schedules")
		wants(t, page, "periodic/tidy")
		lacks(t, page, " ago")

		p.f.Advance(time.Until(time.Now().Truncate(time.Hour).Add(2*time.Hour + 10*time.Minute)))
		wants(t, p.get("?view=schedules"), `"Last tick">10m`, "(in 50m")
	})
}
