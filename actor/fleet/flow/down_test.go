package flow_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The previous release would park such a run, and nothing there could mend it.
func TestStepDownRefusesRunsThatOnlyThisReleaseReads(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		bid := flow.Question[int, int](f, "lot", "bid")
		lots := flow.Define(f, "lot", func(r *flow.Run, asks bool) (int, error) {
			if asks {
				return flow.Answer(r, bid, time.Hour, double)
			}
			return 0, flow.Sleep(r, "rest", time.Hour)
		})
		stop := harness.Run(t, f)
		for id, asks := range map[string]bool{"asking": true, "sleeping": false} {
			_, err := lots.Send(t.Context(), id, asks).Await(t.Context())
			harness.Must(t, err)
		}
		harness.Until(t, "both wait", func() bool { return harness.Count(t, f, "quorate_inbox WHERE name IS NOT NULL") == 2 })
		stop()

		err := store.MigrateDown(t.Context(), eng)
		if !errors.Is(err, store.ErrSchema) || !strings.Contains(err.Error(), `["asking"]`) {
			t.Fatalf("the step down: %v", err)
		}
		harness.Must(t, f.Terminate(t.Context(), "asking"))
		harness.Must(t, store.MigrateDown(t.Context(), eng))
	})
}
