//go:build extra

package control_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestTerminateRemovesTheTimersOfARecordWithHandlers(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		fleet.On(fleet.Define[none](f, "invoice"), "pay", func(context.Context, *fleet.Step[none], none) error { return nil })
		// One has more timers than an inspection lists.
		for id, timers := range map[string]int{"ended": 1100, "kept": 1} {
			_, err := actor.RecordsOf[none](f.Store(), "invoice").Upsert(t.Context(), id, func(_ *none, c *store.Commit) error {
				for i := range timers {
					c.Timers = append(c.Timers, store.Schedule(fmt.Sprint("remind/", i), time.Now().Add(-time.Hour)))
				}
				return nil
			}).Await(t.Context())
			must(t, err)
		}
		must(t, f.Terminate(t.Context(), "ended"))
		due, err := f.Store().Sync().DueTimers(t.Context(), store.TimerQuery{Limit: 2})
		must(t, err)
		if len(due) != 1 || due[0].ExecutionID != "kept" {
			t.Errorf("the due timers are %+v", due)
		}
	})
}
