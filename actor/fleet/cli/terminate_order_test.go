//go:build extra

package cli

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestTerminatingRunsWithTheirChildrenTriggersNoFallback(t *testing.T) {
	withWorker(t, func(w *watch, worker *fleet.Fleet) {
		var invoices harness.Lines
		charge := flow.Define(worker, "charge", func(r *flow.Run, _ int) (int, error) { return 0, flow.Sleep(r, "rest", time.Hour) })
		order := flow.Define(worker, "order", func(r *flow.Run, n int) (int, error) {
			if _, err := flow.Spawn(r, "charge", charge, n).Await(); err == nil {
				return 0, nil
			}
			return flow.Do(r, "invoice", func(context.Context, string) (int, error) { return invoices.Tally(r.ID()), nil })
		})
		for n := range 5 { // A subject's id sorts after the generated ids of the children.
			_, err := order.Enqueue(w.Context(), n, fleet.Under("acme/"), fleet.For(fmt.Sprint(n))).Await(w.Context())
			harness.Must(w.T, err)
		}
		harness.Run(w.T, worker)
		time.Sleep(8 * time.Second)
		w.says("terminate -prefix acme/ -rate 1/s -yes", "Terminated")
		time.Sleep(8 * time.Second)
		invoices.Want(w.T)
		w.says("jobs -prefix acme/", "cancelled", "!running", "!done")
	})
}
