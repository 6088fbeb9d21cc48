//go:build extra

package examples

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

// The code that the manual shows of the fleet, with tests of what it says about it.

type Order struct{ Paid, Reminders int }

type Payment struct{ Cents int }

func payAndWait(ctx context.Context, f *fleet.Fleet, orders *fleet.Definition[Order]) (Order, error) {
	if _, err := f.Send(ctx, "order", "o-17", "paid", Payment{500}, fleet.Once("payment-81")).Await(ctx); err != nil {
		return Order{}, err
	}
	order, _, err := orders.Wait(ctx, "o-17", func(o Order, _ *store.Execution) bool { return o.Paid > 0 })
	return order, err
}

func TestManualHandlers(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f := test.Fleet
		orders := fleet.Define[Order](f, "order")
		orders.RetireFields("Coupon", "Items.Size")
		fleet.On(orders, "paid", func(ctx context.Context, s *fleet.Step[Order], p Payment) error {
			s.State.Paid += p.Cents
			return nil
		})
		for range 3 {
			test.Wait()
			if order, err := payAndWait(t.Context(), f, orders); err != nil || order.Paid != 500 {
				t.Errorf("%+v, %v", order, err)
			}
		}

	})
}

func TestManualFailures(t *testing.T) {
	errDeclined, errRateLimited := errors.New("declined"), errors.New("rate limited")
	results := []error{errRateLimited, errors.New("timeout"), errDeclined}
	keys := make(map[string]int)
	charge := func(_ context.Context, key string, _ int) error {
		keys[key]++
		return results[keys[key]-1]
	}
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, ctx := test.Fleet, t.Context()
		charges := fleet.Job(f, "charge", func(ctx context.Context, cents int) (struct{}, error) {
			err := charge(ctx, fleet.Current(ctx).Key, cents)
			switch {
			case errors.Is(err, errDeclined):
				err = fleet.Permanent(err)
			case errors.Is(err, errRateLimited):
				err = fleet.Again(time.Minute)
			}
			return struct{}{}, err
		}, fleet.WithMaxAttempts(10), fleet.WithTimeout(30*time.Second))
		receipt, err := charges.Enqueue(ctx, 500).Await(ctx)
		must(t, err)
		test.Advance(2 * time.Minute)
		if w := test.Waiting(receipt.ID); len(w) != 1 || !w[0].Parked || w[0].Attempts != 2 || len(keys) != 1 {
			t.Errorf("waiting: %v; keys: %v", w, keys)
		}
	})
}

func TestManualTimers(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[Order](f.Fleet, "order")
		fleet.On(orders, "invoiced", func(_ context.Context, s *fleet.Step[Order], _ struct{}) error {
			s.After("remind", 24*time.Hour)
			return nil
		})
		fleet.OnTimer(orders, "remind", func(_ context.Context, s *fleet.Step[Order]) error {
			s.State.Reminders++
			if s.State.Reminders < 3 {
				s.After("remind", 24*time.Hour) // a timer fires once
			}
			return nil
		})
		f.Send("order", "o-17", "invoiced", nil)
		f.Advance(7 * 24 * time.Hour)
		if n := fleettest.State[Order](f, "o-17").Reminders; n != 3 {
			t.Errorf("%d reminders", n)
		}
	})
}

func TestManualWorkflow(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, test *fleettest.Fleet) {
		f, began := test.Fleet, time.Now()
		charge := func(_ context.Context, _, user string) (string, error) {
			return fmt.Sprintf("%s after %d days", user, time.Since(began)/(24*time.Hour)), nil
		}
		trials := flow.Define(f, "trial", func(r *flow.Run, user string) (string, error) {
			if err := flow.Sleep(r, "free month", 30*24*time.Hour); err != nil { // only rows in the database meanwhile
				return "", err
			}
			return flow.Do(r, "charge", func(ctx context.Context, key string) (string, error) { // retried with the same key
				return charge(ctx, key, user)
			})
		}, flow.WithVersion(1))
		trials.Send(t.Context(), "trial/ann", "ann")
		test.Advance(31 * 24 * time.Hour)
		if got, err := flow.Result(t.Context(), trials, "trial/ann"); got != "ann after 30 days" {
			t.Errorf("charged %q, %v", got, err)
		}
	})
}
