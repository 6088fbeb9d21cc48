//go:build extra

package jobstest

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type purchase struct{ Paid int }

const payment = flow.Message[int]("paid")

// definePurchases defines orders that expire after a minute, with a timer and a child outstanding.
func definePurchases(f *fleet.Fleet, opts ...fleet.Option) (pay *fleet.Method[int, int]) {
	fleet.Job(f, "cleanup", func(context.Context, struct{}) (struct{}, error) { return struct{}{}, nil })
	d := fleet.Define[purchase](f, "order", append(opts, fleet.WithCreatedBy(fleet.Start))...)
	fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[purchase], _ struct{}) error {
		s.After("expire", time.Minute)
		s.After("remind", 2*time.Minute)
		return nil
	})
	fleet.OnTimer(d, "remind", func(context.Context, *fleet.Step[purchase]) error { return nil })
	fleet.OnChild(d, "cleanup", func(context.Context, *fleet.Step[purchase], fleet.Child) error { return nil })
	fleet.OnTimer(d, "expire", func(_ context.Context, s *fleet.Step[purchase]) error {
		s.Spawn("cleanup", struct{}{})
		s.Finish("expired")
		return nil
	})
	return fleet.OnCall(d, "paid", func(_ context.Context, s *fleet.Step[purchase], cents int) (int, error) {
		s.State.Paid += cents
		return s.State.Paid, nil
	})
}

func sendPayment(t *testing.T, f *fleettest.Fleet, definition, id string, cents int) {
	t.Helper()
	harness.SendJob(t, fleet.NewMethod[int, struct{}](f.Fleet, definition, "paid"), id, cents)
	f.Wait()
}

// wantParked compares the ids and kinds of all parked events.
func wantParked(t *testing.T, f *fleettest.Fleet, want ...string) []store.InboxEntry {
	t.Helper()
	f.Wait()
	parked, err := f.Parked(t.Context(), 0, 100)
	must(t, err)
	var got []string
	for _, e := range parked {
		f.Waiting(e.ExecutionID) // The test has seen it.
		got = append(got, e.ExecutionID+" "+e.Event.Kind)
	}
	if slices.Sort(got); !slices.Equal(got, want) {
		t.Fatalf("parked are %q, want %q", got, want)
	}
	return parked
}

func TestAStrayIsParkedUnlessNobodyNeedsIt(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		pay := definePurchases(f.Fleet)
		f.Send("order", "o", fleet.Start, nil)
		f.Advance(3 * time.Minute) // The child ends and a timer fires, both too late.
		f.Send("order", "o", fleet.Start, nil)
		harness.WantCallError(t, pay.Call(t.Context(), "o", 5), fleet.ErrStray, engine.NotApplied)
		wantParked(t, f)

		sendPayment(t, f, "order", "o", 500)
		sendPayment(t, f, "order", "mistyped", 500)
		wantParked(t, f, "mistyped paid", "o paid")
		if status := harness.StatusOf(t, f.Fleet, "order"); status.Parked.N != 2 {
			t.Errorf("the status has %v parked events", status.Parked)
		}

		for _, id := range []string{"o", "mistyped"} {
			_, err := f.Erase(t.Context(), id)
			must(t, err)
		}
		wantParked(t, f)
	})
}

func TestADefinitionMayDropItsStrays(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		definePurchases(f.Fleet, fleet.WithStraysDropped())
		sendPayment(t, f, "order", "mistyped", 500)
		wantParked(t, f)
		harness.AwaitEmptyInbox(t, f.Fleet)
	})
}

func TestAParkedStrayExpiresWithRetention(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		definePurchases(f.Fleet, fleet.WithRetention(time.Minute, time.Hour))
		for name, keepFailed := range map[string]time.Duration{"keeps failures": 0, "fails": time.Minute} {
			d := fleet.Define[purchase](f.Fleet, name, fleet.WithRetention(time.Minute, keepFailed), fleet.WithCreatedBy("bad"))
			fleet.On(d, "paid", func(context.Context, *fleet.Step[purchase], struct{}) error { return nil })
			fleet.On(d, "bad", func(context.Context, *fleet.Step[purchase], struct{}) error { return fleet.Permanent(errors.New("no")) })
		}
		f.Send("keeps failures", "kept", "paid", nil)
		f.Send("fails", "no stray", "bad", nil)
		f.Send("order", "o", fleet.Start, nil)
		f.Advance(61 * time.Second)
		sendPayment(t, f, "order", "o", 500)
		f.Advance(50 * time.Minute)
		sendPayment(t, f, "order", "later", 500)
		wantParked(t, f, "kept paid", "later paid", "no stray bad", "o paid")
		f.Advance(20 * time.Minute)
		harness.Until(t, "the stray has expired", func() bool { return count(t, f.Fleet, "quorate_inbox WHERE execution_id='o'") == 0 })
		wantParked(t, f, "kept paid", "later paid", "no stray bad")
	})
}

// defineCheckout defines runs whose step fails while isDown is set. They then return the payments that were sent by then.
func defineCheckout(f *fleet.Fleet, isDown *bool, opts ...fleet.Option) *fleet.Method[struct{}, []int] {
	return flow.Define(f, "checkout", func(r *flow.Run, _ struct{}) (payments []int, _ error) {
		if err := flow.Sleep(r, "pause", time.Minute); err != nil {
			return nil, err
		}
		_, err := flow.Do(r, "reserve", func(context.Context, string) (bool, error) {
			if *isDown {
				return false, fleet.Permanent(errors.New("sold out"))
			}
			return true, nil
		})
		for err == nil {
			var cents int
			if cents, err = flow.Receive(r, payment, 0); errors.Is(err, flow.ErrTimeout) {
				return payments, nil
			}
			payments = append(payments, cents)
		}
		return nil, err
	}, opts...)
}

func TestTheMessagesOfAFailedRunAreParkedUntilItGoesOn(t *testing.T) {
	testkit.Slow(t)
	for name, action := range map[string]fleet.Action{"retry": fleet.ActionMend, "restart": fleet.ActionRestart} {
		t.Run(name, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				isDown := true
				checkout := defineCheckout(f.Fleet, &isDown, fleet.WithReuse())
				f.Send("checkout", "c", fleet.Start, nil)
				f.Advance(2 * time.Minute)
				sendPayment(t, f, "checkout", "c", 99) // It is for an earlier run of the id.
				f.Advance(time.Second)

				f.Send("checkout", "c", fleet.Start, nil)
				sendPayment(t, f, "checkout", "c", 1)
				sendPayment(t, f, "checkout", "c", 2)
				f.Advance(2 * time.Minute)
				sendPayment(t, f, "checkout", "c", 3)
				parked := wantParked(t, f, "c paid", "c paid", "c paid", "c paid")
				must(t, f.Discard(t.Context(), parked[2].Seq)) // The operator has refunded the second.

				isDown = false
				must(t, f.Do(t.Context(), action, store.Summary{ID: "c", DefinitionID: "checkout", Version: f.Execution("c").Version}))
				f.Advance(5 * time.Minute)
				if got, err := flow.Result(t.Context(), checkout, "c"); err != nil || !slices.Equal(got, []int{1, 3}) {
					t.Errorf("the run has received %v, %v", got, err)
				}
				if left := wantParked(t, f, "c paid"); left[0].Seq != parked[0].Seq {
					t.Errorf("%v stays parked", left[0].Event.Data)
				}
			})
		})
	}
}

func TestAMessageThatARunNeverReceivesIsParked(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		flow.Define(f.Fleet, "deaf", func(r *flow.Run, _ struct{}) (bool, error) { return true, flow.Sleep(r, "pause", time.Minute) })
		f.Send("deaf", "d", fleet.Start, nil)
		sendPayment(t, f, "deaf", "d", 500)
		f.Advance(2 * time.Minute)
		f.Send("deaf", "d", fleet.Start, nil)
		wantParked(t, f, "d paid")
	})
}
