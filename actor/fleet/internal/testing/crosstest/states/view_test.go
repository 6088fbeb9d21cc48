package states

import (
	"context"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestAStateWithOurWordsDoesNotMakeAJobOfItsExecution(t *testing.T) {
	type order struct {
		Context struct{} `json:"context"`
	}
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		w := newWorld(t, eng)
		open := fleet.OnCall(fleet.Define[order](w.f, "order"), "open", func(context.Context, *fleet.Step[order], int) (int, error) { return 0, nil })
		w.run()
		_, err := open.Call(w.ctx, "order/1", 0).Await(w.ctx)
		w.ok(err)
		_, err = w.f.Cancel(w.ctx, "order", "order/1").Await(w.ctx)
		w.ok(err)
		harness.Until(t, "the cancellation", func() bool {
			return len(w.column(`SELECT id AS id FROM executions WHERE quorate_list='CANCELLED'`)) == 1
		})
		if got := w.column(`SELECT id AS id FROM quorate_jobs`); got != nil {
			w.Errorf("the view has %q", got)
		}
	})
}
