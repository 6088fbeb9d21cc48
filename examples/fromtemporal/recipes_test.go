//go:build extra

package fromtemporal_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/examples/fromtemporal"
)

// want returns a function that checks the results of a call.
func want[T any](t *testing.T, want T) func(T, error) {
	return func(got T, err error) {
		t.Helper()
		if err != nil || fmt.Sprint(got) != fmt.Sprint(want) {
			t.Fatalf("got %v, %v; want %v", got, err, want)
		}
	}
}

func start[In, Out any](t *testing.T, workflow *fleet.Method[In, Out], in In) (id string) {
	t.Helper()
	receipt, err := workflow.Enqueue(t.Context(), in).Await(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	return receipt.ID
}

func TestOrder(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		orders := fromtemporal.DefineOrders(f.Fleet, func(_ context.Context, _ string, o fromtemporal.Order) (string, error) {
			return "shipped " + o.Number, nil
		})
		order := fromtemporal.Order{Number: "17", PayBy: time.Now().Add(time.Hour)}
		want(t, http.StatusNotFound)(fromtemporal.Pay(ctx, orders, "17", 4200))
		want(t, true)(fromtemporal.Place(ctx, orders, order))
		want(t, true)(fromtemporal.Place(ctx, orders, fromtemporal.Order{Number: "18", PayBy: order.PayBy}))
		want(t, "received")(fromtemporal.Status(ctx, orders, "17"))
		f.Wait()
		want(t, "unpaid")(fromtemporal.Status(ctx, orders, "17"))
		want(t, http.StatusAccepted)(fromtemporal.Pay(ctx, orders, "17", 4200))
		f.Advance(2 * time.Hour)
		want(t, "paid")(fromtemporal.Status(ctx, orders, "17"))
		want(t, "shipped 17")(flow.Result(ctx, orders, orders.IDFor("", "17")))
		want(t, false)(fromtemporal.Place(ctx, orders, order))
		want(t, http.StatusConflict)(fromtemporal.Pay(ctx, orders, "18", 4200))
	})
}

func TestDeadlineKeepsTheErrorAndAllowsARetry(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, errDown := t.Context(), errors.New("the bank is down")
		var isUp atomic.Bool
		payments := flow.Define(f.Fleet, "payment", func(r *flow.Run, _ int) (string, error) {
			began := r.Now()
			receipt, err := fromtemporal.Within(r, "charge", time.Hour, func(context.Context, string) (string, error) {
				if !isUp.Load() {
					return "", errDown
				}
				return "charged", nil
			})
			r.Show(r.Now().Sub(began).Round(time.Second))
			return receipt, err
		}, flow.WithVersion(1))
		id := start(t, payments, 4200)
		f.Advance(2 * time.Hour)
		if _, err := flow.Result(ctx, payments, id); !errors.Is(err, errDown) {
			t.Fatalf("got %v; want the bank's error", err)
		}
		took, _, err := flow.Load[time.Duration](ctx, payments, id)
		want(t, time.Hour)(took, err)

		isUp.Store(true)
		retried, err := f.RetryJobs(ctx, fleet.JobQuery{ID: id})
		want(t, 1)(retried.Count, err)
		f.Wait()
		want(t, "charged")(flow.Result(ctx, payments, id))
	})
}

func TestQuotesRunInParallel(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		quotes := flow.Define(f.Fleet, "quote", func(r *flow.Run, carriers []string) ([]int, error) {
			return fromtemporal.Quote(r, carriers, func(_ context.Context, carrier string) (int, error) {
				time.Sleep(3 * time.Second)
				return len(carrier), nil
			})
		}, flow.WithVersion(1))
		id := start(t, quotes, []string{"rail", "air"})
		f.AdvanceExactly(5 * time.Second)
		prices, _, err := quotes.Load(t.Context(), id)
		want(t, []int{4, 3})(prices, err)
	})
}

func TestChildrenSignalTheirParent(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var id string
		takes := map[string]time.Duration{"sofa": 3 * time.Hour, "lamp": time.Hour}
		shipments := flow.Define(f.Fleet, "shipment", func(r *flow.Run, parcel string) (string, error) {
			update := fromtemporal.Update{Parcel: parcel, Status: "dispatched"}
			if err := fromtemporal.Signal(r, f.Fleet, "delivery", id, fromtemporal.Moved, update); err != nil {
				return "", err
			}
			return "delivered", flow.Sleep(r, "transit", takes[parcel])
		}, flow.WithVersion(1))
		deliveries := flow.Define(f.Fleet, "delivery", func(r *flow.Run, parcels []string) (map[string]string, error) {
			return fromtemporal.Deliver(r, shipments, parcels)
		}, flow.WithVersion(1))
		id = start(t, deliveries, []string{"sofa", "lamp"})
		f.Advance(2 * time.Hour)
		status, _, err := flow.Load[map[string]string](t.Context(), deliveries, id)
		want(t, map[string]string{"sofa": "dispatched", "lamp": "delivered"})(status, err)
		f.Advance(2 * time.Hour)
		want(t, map[string]string{"sofa": "delivered", "lamp": "delivered"})(flow.Result(t.Context(), deliveries, id))
	})
}

func TestAuction(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		auctions, bid := fromtemporal.DefineAuction(f.Fleet)
		id := start(t, auctions, time.Now().Add(time.Hour))
		f.Wait()
		want(t, "you lead")(bid.Call(ctx, id, 500).Await(ctx))
		f.Advance(50 * time.Minute)
		_, err := bid.Call(ctx, id, 400).Await(ctx)
		if rejection, ok := errors.AsType[*fleet.RejectedError](err); !ok || rejection.Code != "too_low" {
			t.Errorf("a lower bid got %v; want a rejection", err)
		}
		want(t, "you lead")(bid.Call(ctx, id, 700).Await(ctx))
		f.Advance(11 * time.Minute)
		want(t, 700)(flow.Result(ctx, auctions, id))
	})
}
