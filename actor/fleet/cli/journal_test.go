//go:build extra

package cli

import (
	"context"
	"errors"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/sqlite"
)

func TestWorkflowStepsAndRetry(t *testing.T) {
	testkit.Slow(t)
	db := filepath.Join(t.TempDir(), "fleet.db")
	source := func(ctx context.Context) (engine.Engine, error) {
		eng, err := sqlite.File(db)(ctx)
		return struct{ engine.Engine }{eng}, err // without its file watcher, which would stop fake time
	}
	fleettest.RunOn(t, source, func(_ *testing.T, f *fleettest.Fleet) {
		flow.Define(f.Fleet, "trip", func(r *flow.Run, _ struct{}) (int, error) {
			_, _ = flow.Do(r, "hotel", func(context.Context, string) (int, error) { return 4711, nil })
			if r.ID() == "undone" {
				r.Undo("hotel", func(context.Context, string) error { return nil })
			}
			return flow.Do(r, "pay", func(context.Context, string) (int, error) { return 0, fleet.Permanent(errors.New("declined\x1b")) })
		})
		f.Send("trip", "t", fleet.Start, nil)
		f.Send("trip", "undone", fleet.Start, nil)
	})
	for _, c := range []struct {
		args string
		code int
		want string
	}{
		{"show t", 0, `(?s)→ quorate jobs -state failed -id t -retry.*hotel +step +done.*= 4711.*pay +step +failed.*×.*last error: declined�\n +0 ─+ 1ms\n`},
		{"show t -limit 1", 0, `2 steps left out.*\n.*\n.* pay `},
		{"show t -json -limit 2", 0, `(?s)steps are left out.*"Attempts":1,"Value":4711.*"Omitted":1,"RetryFrom":"pay"`},
		{"replay t", exitUsage, `quorate mend t`},
		{"retry-step nobody", exitMissing, `nobody`},
		{"retry-step t undone", exitFailed, `nothing was changed:\n"undone" cannot be retried: it was compensated`},
		{"retry-step t", 0, `To be retried: t`},
		{"retry-step -status failed -yes", 0, `1 × trip, failed: .*\nTo be retried: 1 execution`},
		{"show t", 0, `A retry from step "pay" waits(?s:.*)LAST ERROR\n.*request to retry.*\n\n`}, // one for both commands
		{"audit", 0, `^.*\n.*retry-step -status failed.*\n.*retry-step t .*\n$`},
	} {
		if out := do(t, db, "", c.code, strings.Fields(c.args)...); !regexp.MustCompile(c.want).MatchString(out) {
			t.Errorf("%s: want %s in\n%s", c.args, c.want, out)
		}
	}
}
