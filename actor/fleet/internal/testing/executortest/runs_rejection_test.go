//go:build extra

package executortest

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestCallerGetsTheRejectionOfARunAndMayAskAgain(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		withdraw := flow.Question[int, int](f.Fleet, "account", "withdraw")
		accounts := flow.Define(f.Fleet, "account", func(r *flow.Run, balance int) (int, error) {
			return flow.Answer(r, withdraw, time.Hour, func(amount int) (int, error) {
				if amount > balance {
					return 0, fleet.Reject("overdrawn", "too little")
				}
				return balance - amount, nil
			})
		})
		harness.SendJob(t, accounts, "ann", 10)
		f.Wait()

		harness.WantOverdrawn(t, withdraw.Call(t.Context(), "ann", 11))
		harness.WantReply(t, withdraw.Call(t.Context(), "ann", 3), 7)
	})
}
