package flow_test

import (
	"context"
	"log/slog"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestRateThatAWorkflowSharesIsReported(t *testing.T) {
	rate, running := fleet.Limit{Name: "api", Rate: 2}, fleet.Limit{Name: "api", Running: 2}
	for name, c := range map[string]struct {
		ofJob, ofWorkflow fleet.Limit
		warnings          int
	}{
		"one rate":  {rate, rate, 1},
		"two rates": {rate, fleet.Limit{Name: "turns", Rate: 2}, 0},
		"no rate":   {running, running, 0},
	} {
		t.Run(name, func(t *testing.T) {
			var log strings.Builder
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				fleet.Job(f.Fleet, "j", func(context.Context, string) (string, error) { return "", nil }, fleet.WithLimit(c.ofJob))
				flow.Define(f.Fleet, "w", func(*flow.Run, string) (string, error) { return "", nil }, fleet.WithLimit(c.ofWorkflow))
				f.Advance(2 * time.Second)
			}, fleet.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
			want(t, "warnings", strings.Count(log.String(), "limit=api workflows=[w]"), c.warnings)
		})
	}
}
