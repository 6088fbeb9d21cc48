package flow_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store/engine"
)

// A process takes the stamp for proof that the run in its memory is current. If another process left it
// in the commits of its own turn and died, the first would repeat the steps of that turn.
func TestTurnRemovesTheStampOfAWarmRun(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		var s service
		f := open(t, eng)
		stamp := func(ctx context.Context, _ string) (string, error) {
			x, err := f.Store().Sync().Load(ctx, "x")
			if err != nil {
				return "", err
			}
			h, _, err := runlog.HeaderOf(x)
			return h.Stamp, err
		}
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			for range 20 {
				if _, err := flow.Do(r, "step", s.do); err != nil {
					return "", err
				}
			}
			if _, err := flow.Expect(r, note).Await(); err != nil {
				return "", err
			}
			return flow.Do(r, "look", stamp)
		})
		run(t, f)
		startRun(t, w, "x", "")
		until(t, "a warm run", func() bool { stored, _ := stamp(t.Context(), ""); return stored != "" })
		sendNote(t, w, "x", "go on")
		wantResult(t, w, "x", "")
	})
}

func TestTurnTakesOnePermitOfALimit(t *testing.T) {
	for name, limit := range map[string]fleet.Limit{"running": {Running: 6}, "rate": {Rate: 6, Per: time.Hour, Burst: 6}} {
		t.Run(name, func(t *testing.T) {
			inMemory(t, func(t *testing.T, eng engine.Engine) {
				var s service
				f := open(t, eng)
				w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) { return flow.Do(r, "hang", s.hang) }, fleet.WithLimit(limit))
				run(t, f)
				for i := range 10 {
					startRun(t, w, fmt.Sprint(i), "")
				}
				if time.Sleep(time.Minute); len(s.calls()) != 6 {
					t.Errorf("%d runs have started under a limit of 6", len(s.calls()))
				}
			})
		})
	}
}
