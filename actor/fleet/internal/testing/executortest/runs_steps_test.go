//go:build extra

package executortest

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

// The charge has had its effect when the commit that would store it is refused for the run's own SQL.
func TestAStepDoesNotRunAgainAfterARefusedCommit(t *testing.T) {
	try(t, func(w *world) {
		orders := flow.Define(w.f, "order", func(r *flow.Run, _ string) (string, error) {
			receipt, err := flow.Do(r, "charge", func(context.Context, string) (string, error) {
				w.did.add("charge")
				return "paid", nil
			})
			r.Exec("book", "INSERT INTO receipts VALUES(?)", receipt)
			return receipt, err
		}, flow.WithVersion(1))
		w.run(w.f)
		w.sent(orders.Send(w.ctx, "x", ""))
		time.Sleep(3 * sec)
		w.want("the events that were refused", harness.Count(w.T, w.f, "quorate_inbox WHERE error LIKE '%no such table%'"), "1")

		harness.ByHand(w.T, w.f, "CREATE TABLE receipts(receipt TEXT)")
		w.want("the result", w.result(orders, "x"), "paid")
		w.want("the steps that ran", &w.did, "charge")
		w.want("the receipts", harness.Count(w.T, w.f, "receipts"), "1")
	})
}
