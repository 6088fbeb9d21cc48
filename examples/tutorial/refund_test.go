//go:build extra

package main

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestEachEndOfARefund(t *testing.T) {
	for want, c := range map[string]struct {
		customer string
		approved bool
		payouts  int
	}{
		"paid":               {"ann@example.com", true, 1},
		"paid, but not told": {"bob", true, 1},
		"declined":           {"ann@example.com", false, 0},
	} {
		t.Run(want, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				ctx, payouts := t.Context(), 0
				pay := func(context.Context, string, Refund) error {
					payouts++
					return nil
				}
				refunds, decide := defineRefund(f.Fleet, defineMail(f.Fleet, printMail), printMail, pay)
				receipt, err := refunds.Enqueue(ctx, Refund{"acme", "ref-1", c.customer, 1900}, fleet.Under("acme/")).Await(ctx)
				if err != nil {
					t.Fatal(err)
				}
				f.Wait()

				answer := func(cents int) (code string) {
					_, err := decide.Call(ctx, receipt.ID, Decision{receipt.ID, cents, c.approved}).Await(ctx)
					var rejected *fleet.RejectedError
					if errors.As(err, &rejected) {
						return rejected.Code
					}
					if err != nil {
						t.Fatal(err)
					}
					f.Wait()
					return ""
				}
				wrong, right, repeated := answer(19), answer(1900), answer(1900)
				if wrong != "wrong_amount" || right != "" || repeated != "too_late" {
					t.Errorf("the answers are rejected with %q, %q and %q", wrong, right, repeated)
				}
				if got, err := flow.Result(ctx, refunds, receipt.ID); got != want || payouts != c.payouts {
					t.Errorf("%q after %d payouts, %v", got, payouts, err)
				}
			}, options...)
		})
	}
}
