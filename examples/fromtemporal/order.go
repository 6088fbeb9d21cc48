package fromtemporal

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

// Order is the input of the workflow.
type Order struct {
	Number string
	PayBy  time.Time
}

// Paid tells an order how many cents were paid.
const Paid = flow.Message[int]("paid")

// DefineOrders defines a workflow that ships an order if it is paid in time.
func DefineOrders(f *fleet.Fleet, ship func(ctx context.Context, key string, o Order) (string, error)) *fleet.Method[Order, string] {
	return flow.Define(f, "order", func(r *flow.Run, o Order) (string, error) {
		r.Show("unpaid") // instead of a query handler

		cents, err := flow.Receive(r, Paid, o.PayBy.Sub(r.Now())) // a signal, with a timer
		if err != nil {
			return "", err
		}
		r.Logger().Info("order paid", "cents", cents)
		r.Show("paid")

		return flow.Do(r, "ship", func(ctx context.Context, key string) (string, error) { // an activity
			return ship(ctx, key, o)
		}, fleet.WithTimeout(time.Minute), fleet.WithMaxAttempts(1000))
	}, flow.WithVersion(1))
}

// Place starts the run of an order, and reports whether the order is new.
func Place(ctx context.Context, orders *fleet.Method[Order, string], o Order) (isNew bool, err error) {
	receipt, err := orders.Enqueue(ctx, o, fleet.For(o.Number)).Await(ctx)
	if err != nil {
		return false, err
	}
	return !receipt.Duplicate, nil
}

// Pay sends a payment to an order, and returns an HTTP status code.
func Pay(ctx context.Context, orders *fleet.Method[Order, string], number string, cents int) (int, error) {
	id := orders.IDFor("", number)
	_, run, err := orders.Load(ctx, id)
	switch {
	case errors.Is(err, store.ErrNotFound):
		return http.StatusNotFound, nil
	case err != nil:
		return http.StatusInternalServerError, err
	case run.Status.Finished():
		return http.StatusConflict, nil
	}
	if _, err := flow.Send(ctx, orders, id, Paid, cents).Await(ctx); err != nil {
		return http.StatusInternalServerError, err
	}
	return http.StatusAccepted, nil
}

// Status returns what an order shows. The error matches [store.ErrNotFound] if there is no such order.
func Status(ctx context.Context, orders *fleet.Method[Order, string], number string) (string, error) {
	status, run, err := flow.Load[string](ctx, orders, orders.IDFor("", number))
	if err == nil && run.Status == fleet.StatusQueued {
		return "received", nil
	}
	return status, err
}
