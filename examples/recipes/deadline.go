package recipes

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// StartWithDeadline starts a run of the workflow "order". If the run has not ended by the deadline, it is cancelled
// and compensates. After an error, call it again.
func StartWithDeadline(ctx context.Context, f *fleet.Fleet, order *fleet.Method[int, string], number string, cents int, deadline time.Time) error {
	receipt, err := order.Enqueue(ctx, cents, fleet.For(number)).Await(ctx)
	if err != nil {
		return err
	}
	_, err = f.Send(ctx, "order", receipt.ID, "fleet:cancel", nil, fleet.At(deadline), fleet.Once("deadline")).Await(ctx)
	return err
}
