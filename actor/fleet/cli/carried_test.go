//go:build extra

package cli

import (
	"context"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestUniqueJobWithValuesInACopy(t *testing.T) {
	testkit.Slow(t)
	db, copied := filepath.Join(t.TempDir(), "fleet.db"), filepath.Join(t.TempDir(), "copy.db")
	var runs []string
	on := func(path string, result error, test func(*testing.T, *fleettest.Fleet, *fleet.Method[int, int])) {
		fleettest.RunOn(t, func(ctx context.Context) (engine.Engine, error) {
			eng, err := sqlite.File(path)(ctx)
			return struct{ engine.Engine }{eng}, err // without its file watcher, which would stop fake time
		}, func(t *testing.T, f *fleettest.Fleet) {
			test(t, f, fleet.Job(f.Fleet, "sync", func(ctx context.Context, _ int) (int, error) {
				runs = append(runs, fleet.Carried(ctx, "request"))
				return 0, result
			}))
		})
	}
	on(db, fleet.Again(time.Hour), func(t *testing.T, f *fleettest.Fleet, job *fleet.Method[int, int]) {
		for _, request := range []string{"a\x1b", "b", "c", "d", "e"} {
			if request == "d" {
				f.Wait()
			}
			if _, err := job.Send(fleet.Carry(t.Context(), "request", request), "x", 0, fleet.Unique()).Await(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
	})
	do(t, db, "", 0, "copy", copied)
	if out := do(t, copied, "", 0, "show", "x"); !strings.Contains(out, "request=a") || !strings.Contains(out, "stands_for_event") || strings.Contains(out, "\x1b") {
		t.Errorf("%q", out)
	}
	on(copied, nil, func(_ *testing.T, f *fleettest.Fleet, _ *fleet.Method[int, int]) { f.Advance(2 * time.Hour) })
	if got := strings.Join(runs, " "); got != "a\x1b a\x1b d" {
		t.Errorf("it ran for %q", got)
	}
}
