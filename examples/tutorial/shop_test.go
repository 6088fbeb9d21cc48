//go:build extra

package main

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestOneMailAfterAnOutage(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		back, sent := time.Now().Add(3*time.Hour), 0
		mail := defineMail(f.Fleet, func(context.Context, string, Mail) error {
			if time.Now().Before(back) {
				return errors.New("the mail service is down")
			}
			sent++
			return nil
		})
		for range 2 {
			if _, err := thank(t.Context(), mail, Payment{"acme", "pay-1", "ann@example.com"}); err != nil {
				t.Fatal(err)
			}
		}
		f.Advance(4 * time.Hour)
		if sent != 1 {
			t.Errorf("%d mails", sent)
		}
	}, options...)
}

func TestRefundExpires(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		refunds, _ := defineRefund(f.Fleet, defineMail(f.Fleet, printMail), printMail, printRefund)
		receipt, err := refunds.Enqueue(ctx, Refund{"acme", "ref-1", "ann@example.com", 1900}, fleet.Under("acme/")).Await(ctx)
		if err != nil {
			t.Fatal(err)
		}
		f.Advance(49 * time.Hour)
		if got, err := flow.Result(ctx, refunds, receipt.ID); got != "expired" {
			t.Errorf("%q, %v", got, err)
		}
	}, options...)
}
