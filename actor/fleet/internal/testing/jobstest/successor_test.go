//go:build extra

package jobstest

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

type billing = *fleet.Method[int, none]

// waysToSucceed are the ways in which the job at the subject "ann" enqueues its next run.
var waysToSucceed = map[string]func(ctx context.Context, bill billing, month int, at fleet.SendOption) error{
	"EnqueueTo with For": func(ctx context.Context, bill billing, month int, at fleet.SendOption) error {
		_, err := fleet.EnqueueTo(ctx, bill, month, at, fleet.For("ann"))
		return err
	},
	"EnqueueTo": func(ctx context.Context, bill billing, month int, at fleet.SendOption) error {
		_, err := fleet.EnqueueTo(ctx, bill, month, at)
		return err
	},
	"SendTo": func(ctx context.Context, bill billing, month int, at fleet.SendOption) error {
		return fleet.SendTo(ctx, bill, fleet.Current(ctx).ID, month, at)
	},
	"Enqueue with For": func(ctx context.Context, bill billing, month int, at fleet.SendOption) error {
		ctx = context.WithoutCancel(ctx)
		_, err := bill.Enqueue(ctx, month, at, fleet.For("ann")).Await(ctx)
		return err
	},
}

func TestCancelReachesTheSuccessor(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f, operator := t.Context(), open(t, eng), open(t, eng)
		var receipts atomic.Int64
		receipt := harness.PlainJob(f, "receipt", func(context.Context, none) error {
			receipts.Add(1)
			return nil
		})
		type chain struct {
			name    string
			bill    billing
			charges atomic.Int64
			began   chan none
			finish  chan none
		}
		var chains []*chain
		for way, succeed := range waysToSucceed {
			for _, delay := range []time.Duration{0, 2 * time.Second} {
				c := &chain{name: way + " after " + delay.String(), began: make(chan none), finish: make(chan none)}
				c.bill = harness.PlainJob(f, c.name, func(ctx context.Context, month int) error {
					c.charges.Add(1)
					if month == 1 {
						close(c.began)
						<-c.finish
					}
					if _, err := fleet.EnqueueTo(ctx, receipt, none{}); err != nil || month == 4 {
						return err
					}
					return succeed(ctx, c.bill, month+1, fleet.At(time.Now().Add(delay)))
				})
				chains = append(chains, c)
			}
		}
		run(t, f)
		// The worker has had no time to notice the request.
		for _, c := range chains {
			first, err := c.bill.Enqueue(ctx, 1, fleet.For("ann")).Await(ctx)
			must(t, err)
			<-c.began
			_, err = operator.Cancel(ctx, c.name, first.ID).Await(ctx)
			close(c.finish)
			must(t, err)
		}
		time.Sleep(10 * time.Second)
		for _, c := range chains {
			if n := c.charges.Swap(0); n != 1 {
				t.Errorf("%s: %d charges, want 1", c.name, n)
			}
		}
		if n := receipts.Load(); n != int64(len(chains)) {
			t.Errorf("%d receipts, want one for each of the %d jobs that succeeded", n, len(chains))
		}
		if n := count(t, f, "quorate_inbox"); n != 0 {
			t.Errorf("%d events are left", n)
		}
		for _, c := range chains {
			_, err := c.bill.Enqueue(ctx, 2, fleet.For("ann")).Await(ctx)
			must(t, err)
		}
		time.Sleep(10 * time.Second)
		for _, c := range chains {
			if n := c.charges.Load(); n != 3 {
				t.Errorf("%s: a new chain has made %d charges, want 3", c.name, n)
			}
		}
	})
}

func TestReplacementOutlivesTheSuccessor(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		ctx, f := t.Context(), open(t, eng)
		plans, finish := make(chan string, 3), make(chan none)
		var bill *fleet.Method[string, none]
		bill = harness.PlainJob(f, "bill", func(ctx context.Context, plan string) error {
			plans <- plan
			if plan != "old" {
				return nil
			}
			<-finish
			return fleet.SendTo(ctx, bill, fleet.Current(ctx).ID, "successor")
		})
		run(t, f)
		old, err := bill.Enqueue(ctx, "old", fleet.For("ann")).Await(ctx)
		must(t, err)
		<-plans
		_, err = f.Cancel(ctx, "bill", old.ID).Await(ctx)
		must(t, err)
		_, err = bill.Enqueue(ctx, "new", fleet.For("ann")).Await(ctx)
		close(finish)
		must(t, err)
		time.Sleep(5 * time.Second)
		if n := len(plans); n != 1 || <-plans != "new" {
			t.Errorf("%d jobs have followed, want only the replacement", n)
		}
	})
}
