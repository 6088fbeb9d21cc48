//go:build extra

package monitor_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

// WithData cannot filter a preview, so the page shows none.
func TestCheckpointsWithoutValues(t *testing.T) {
	on(t, func(t *testing.T, f *fleettest.Fleet, v *visitor, _ *atomic.Bool) {
		fleet.On(fleet.Define[struct{}](f.Fleet, "export"), "run", func(ctx context.Context, _ *fleet.Step[struct{}], _ struct{}) error {
			return errors.Join(fleet.Progress(ctx, "<rows>", "secret"), fleet.Again(time.Hour))
		})
		f.Send("export", "x", "run", nil)
		page := v.get("?id=x")
		if !strings.Contains(page, "&lt;rows&gt;") || strings.Contains(page, "secret") {
			t.Error(page)
		}
	})
}
