//go:build extra

package examples

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// The code of docs/workflow-changes.md.

func defineTrial(f *fleet.Fleet) *fleet.Method[string, string] {
	return flow.Define(f, "trial", func(r *flow.Run, user string) (string, error) {
		if err := flow.Sleep(r, "free month", 30*24*time.Hour); err != nil {
			return "", err
		}
		if r.Version() < 2 {
			return flow.Do(r, "charge", chargeCard(user))
		}
		return flow.Do(r, "invoice", sendInvoice(user))
	}, flow.WithVersion(2, 1)) // new runs get version 2, and those of version 1 go on
}

func TestTrialsKeepTheirVersion(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		trials := defineTrialV1(f.Fleet) // a copy of the code that is deployed now
		receipt, err := trials.Enqueue(ctx, "ann").Await(ctx)
		if err != nil {
			t.Fatal(err)
		}
		f.Advance(7 * 24 * time.Hour)

		f.Deploy()
		trials = defineTrial(f.Fleet)
		f.Advance(24 * 24 * time.Hour)
		if got, err := flow.Result(ctx, trials, receipt.ID); got != "charged ann" {
			t.Errorf("%q, %v", got, err)
		}
	})
}

func defineTrialV1(f *fleet.Fleet) *fleet.Method[string, string] {
	return flow.Define(f, "trial", func(r *flow.Run, user string) (string, error) {
		if err := flow.Sleep(r, "free month", 30*24*time.Hour); err != nil {
			return "", err
		}
		return flow.Do(r, "charge", chargeCard(user))
	}, flow.WithVersion(1))
}

func chargeCard(user string) func(context.Context, string) (string, error) {
	return func(context.Context, string) (string, error) { return "charged " + user, nil }
}

func sendInvoice(user string) func(context.Context, string) (string, error) {
	return func(context.Context, string) (string, error) { return "invoiced " + user, nil }
}

type Fee struct {
	Euros int // set by old senders
	Cents int // set by new senders
}

func (fee Fee) InCents() int { return 100*fee.Euros + fee.Cents }

func TestScheduledRunBringsItsOldInputToTheNewVersion(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		type oldFee struct{ Euros int }
		ctx := t.Context()
		old := flow.Define(f.Fleet, "fee", func(_ *flow.Run, fee oldFee) (int, error) { return fee.Euros, nil }, flow.WithVersion(1))
		receipt, err := old.Enqueue(ctx, oldFee{19}, fleet.At(time.Now().Add(time.Hour))).Await(ctx)
		if err != nil {
			t.Fatal(err)
		}
		f.Deploy()
		fees := flow.Define(f.Fleet, "fee", func(_ *flow.Run, fee Fee) (int, error) { return fee.InCents(), nil }, flow.WithVersion(2))
		f.Advance(2 * time.Hour)
		if got, err := flow.Result(ctx, fees, receipt.ID); got != 1900 {
			t.Errorf("got %d cents, %v; want 1900", got, err)
		}
	})
}
