package fleettest_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

// t stands for the argument of a test function, which an example cannot have.
var t *testing.T

// TestExamples runs the examples, since go test only compiles those that print nothing.
func TestExamples(test *testing.T) {
	t = test
	defer func() { t = nil }()
	ExampleRun_retryFailedJob()
	ExampleFleet_Advance_expireTrial()
	ExampleTarget_surviveMailOutage()
}

// The body of a test in which a tenant's job fails, and is retried once the cause is fixed.
func ExampleRun_retryFailedJob() {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		failure := fleet.Permanent(errors.New("no billing address"))
		invoices := fleet.Job(f.Fleet, "invoice", func(context.Context, int) (string, error) {
			return "sent", failure
		}, fleet.WithoutParking())

		receipt, err := invoices.Enqueue(ctx, 4200, fleet.Under("acme/"), fleet.For("17")).Await(ctx)
		if err != nil {
			t.Fatal(err)
		}
		f.Wait()
		failure = nil
		if retried, err := f.RetryJobs(ctx, fleet.JobQuery{Prefix: "acme/"}); retried.Count != 1 {
			t.Errorf("retry: %+v, %v", retried, err)
		}
		f.Wait()
		if info, err := invoices.Info(ctx, receipt.ID); info.State != fleet.JobDone {
			t.Errorf("after the retry: %+v, %v", info, err)
		}
	})
}

// The body of a test in which a month passes in milliseconds.
func ExampleFleet_Advance_expireTrial() {
	const day = 24 * time.Hour
	type Account struct{ Active bool }

	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		accounts := fleet.Define[Account](f.Fleet, "account")
		fleet.On(accounts, "opened", func(_ context.Context, s *fleet.Step[Account], _ struct{}) error {
			s.State.Active = true
			s.After("expire", 30*day)
			return nil
		})
		fleet.OnTimer(accounts, "expire", func(_ context.Context, s *fleet.Step[Account]) error {
			s.State.Active = false
			return nil
		})

		f.Send("account", "ann", "opened", nil)
		f.Advance(29 * day)
		if !fleettest.State[Account](f, "ann").Active {
			t.Error("the trial has ended early")
		}
		f.Advance(2 * day)
		if fleettest.State[Account](f, "ann").Active {
			t.Error("the trial has not ended")
		}
	})
}

// The body of a test in which the mail server is down at first.
func ExampleTarget_surviveMailOutage() {
	type Receipt struct{ Order string }

	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		orders := fleet.Define[struct{}](f.Fleet, "order")
		fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Publish("receipts", Receipt{s.ID})
			return nil
		})
		var mails fleettest.Target[Receipt]
		f.Publisher("receipts", mails.Publish)

		mails.Fail(errors.New("connection refused"))
		f.Send("order", "o-17", "paid", nil)
		if waiting := f.Waiting("o-17"); len(waiting) != 1 {
			t.Errorf("waiting during the outage: %v", waiting)
		}
		mails.Fail(nil)
		f.Advance(5 * time.Minute)
		if got := mails.Messages(); !slices.Equal(got, []Receipt{{"o-17"}}) {
			t.Errorf("mails: %v", got)
		}
	})
}
