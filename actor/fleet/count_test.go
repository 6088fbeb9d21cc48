package fleet_test

import (
	"testing"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/ops/oncall"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestOnlyToolsStopCounting(t *testing.T) {
	testkit.Slow(t)
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx := t.Context()
		f := harness.Open(t, eng)
		harness.Flood(t, f, "mail", "mail/%d", "send", 1500, nil)
		var saves []*actor.CommitFuture
		for range 1500 {
			saves = append(saves, f.Store().Save(ctx, store.NewExecution("order")))
		}
		_, err := actor.AwaitAll(ctx, saves...)
		must(t, err)
		for _, q := range []store.ListQuery{{}, {Status: []store.Status{fleet.StatusQueued}}} {
			if n, err := f.Count(ctx, q); err != nil || n != (store.Count{N: 1500}) {
				t.Errorf("%+v counts %v, %v", q, n, err)
			}
		}
		harness.ByHand(t, f, `UPDATE executions SET quorate_moved=1`)
		if n, err := oncall.CountResting(ctx, f); err != nil || n != (store.Count{N: 1000, More: true}) {
			t.Errorf("%v are resting, %v", n, err)
		}
	})
}
