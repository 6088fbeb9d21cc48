//go:build extra

package cli

import (
	"context"
	"errors"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestShowCheckpointsOfACopy(t *testing.T) {
	db, copied := filepath.Join(t.TempDir(), "fleet.db"), filepath.Join(t.TempDir(), "copy.db")
	source := func(ctx context.Context) (engine.Engine, error) {
		eng, err := sqlite.File(db)(ctx)
		return struct{ engine.Engine }{eng}, err // without its file watcher, which would stop fake time
	}
	fleettest.RunOn(t, source, func(_ *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[struct{}](f.Fleet, "export"), "run", func(ctx context.Context, _ *fleet.Step[struct{}], _ struct{}) error {
			return errors.Join(fleet.Progress(ctx, "rows\x1b", 4711), fleet.Again(time.Hour))
		})
		f.Send("export", "x", "run", nil)
	})
	do(t, db, "", 0, "copy", copied)
	if out := do(t, copied, "", 0, "show", "x"); !regexp.MustCompile(`rows.* progress .* 4711`).MatchString(out) || strings.Contains(out, "\x1b") {
		t.Errorf("%q", out)
	}
}
