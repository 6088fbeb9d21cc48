//go:build extra

package executortest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// The suspension defeats the commit of the turn, whose step has had its effect by then.
func TestAStepThatEndsDuringASuspensionDoesNotRunAgain(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		var charges atomic.Int64
		orders := flow.Define(f.Fleet, "order", func(r *flow.Run, _ string) (int64, error) {
			return flow.Do(r, "charge", func(context.Context, string) (int64, error) {
				if n := charges.Add(1); n > 1 {
					return n, nil
				}
				return 1, f.Suspend(ctx, "x")
			})
		}, flow.WithVersion(1))
		if _, err := orders.Send(ctx, "x", "").Await(ctx); err != nil {
			t.Fatal(err)
		}
		f.Advance(time.Minute)
		if err := f.Resume(ctx, "x"); err != nil {
			t.Fatal(err)
		}
		f.Advance(time.Minute)
		if got, err := flow.Result(ctx, orders, "x"); got != 1 || err != nil {
			t.Errorf("the run returns %d, %v; want the result of the first charge", got, err)
		}
	})
}
