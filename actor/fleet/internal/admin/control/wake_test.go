//go:build extra

package control_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func TestRunThatIsChangedWithoutAWorkerGoesOnWithTheNext(t *testing.T) {
	for name, change := range map[string]func(*testing.T, *fleet.Fleet){
		"resumed without its timer": func(t *testing.T, operator *fleet.Fleet) {
			harness.ByHand(t, operator, "DELETE FROM quorate_inbox")
			must(t, operator.Resume(t.Context(), "a"))
		},
		"its timer is discarded": func(t *testing.T, operator *fleet.Fleet) {
			timers, err := operator.Store().Sync().Inbox(t.Context(), store.InboxQuery{Limit: 1})
			must(t, err)
			must(t, operator.Discard(t.Context(), timers[0].Seq))
		},
	} {
		t.Run(name, func(t *testing.T) {
			harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
				f := harness.Open(t, eng)
				w := flow.Define(f, "w", func(r *flow.Run, _ none) (none, error) { return none{}, flow.Sleep(r, "sleep", 5*time.Second) })
				stop := harness.Run(t, f)
				harness.SendJob(t, w, "a", none{})
				time.Sleep(3 * time.Second)
				stop()
				change(t, harness.Open(t, eng))
				harness.Run(t, f)
				if _, err := flow.Result(within(t, 10*time.Second), w, "a"); err != nil {
					t.Errorf("the run has not ended: %v", err)
				}
			})
		})
	}
}
