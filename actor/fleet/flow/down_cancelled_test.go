package flow_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The previous release would go on with what the function has cancelled.
func TestStepDownRefusesRunsWithACancelledFuture(t *testing.T) {
	inMemory(t, func(t *testing.T, eng engine.Engine) {
		f := open(t, eng)
		child := flow.Define(f, "child", func(r *flow.Run, _ string) (string, error) { return flow.Expect(r, note).Await() })
		w := flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
			cancel := func() {}
			switch r.ID() {
			case "sleep":
				cancel = flow.After(r, "future", time.Hour).Cancel
			case "step":
				cancel = flow.Go(r, "future", func(context.Context, string) (int, error) { return 0, fleet.Again(time.Hour) }).Cancel
			case "child":
				cancel = flow.Spawn(r, "future", child, "").Cancel
			}
			_ = flow.Sleep(r, "patience", time.Second)
			cancel()
			return flow.Expect(r, note).Await()
		})
		stop := run(t, f)
		for _, id := range []string{"sleep", "step", "child", "nothing"} {
			startRun(t, w, id, "")
		}
		time.Sleep(5 * time.Second)
		stop()

		err := store.MigrateDown(t.Context(), eng)
		if !errors.Is(err, store.ErrSchema) || strings.Contains(err.Error(), `"nothing"`) {
			t.Fatalf("the step down: %v", err)
		}
		for _, id := range []string{"sleep", "step", "child"} {
			if !strings.Contains(err.Error(), `"`+id+`"`) {
				t.Errorf("%s is not named: %v", id, err)
			}
			must(t, f.Terminate(t.Context(), id))
		}
		must(t, store.MigrateDown(t.Context(), eng))
	})
}
