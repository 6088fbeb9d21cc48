//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/monitor"
)

func TestStreamPassesThroughWithData(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		fleet.Job(f.Fleet, "export", func(ctx context.Context, _ struct{}) (struct{}, error) {
			return struct{}{}, errors.Join(fleet.Emit(ctx, "shown & told"), fleet.Emit(ctx, "secret"), fleet.Again(time.Hour))
		})
		f.Send("export", "x", fleet.Start, nil)
		if page := v.get("?id=x"); !strings.Contains(page, "shown ") || strings.Contains(page, "shown & told") || strings.Contains(page, "secret") {
			t.Error(page)
		}
	}, monitor.WithData(func(_ *http.Request, definition, data string) string {
		if definition == "export" && strings.Contains(data, "secret") {
			return ""
		}
		return data
	}))
}
