//go:build extra

package jobstest

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
)

type cartItem struct{ Name string }

// carts are the executions of the id "c", one after another. The items "bad" and "slow" fail until isMended is set.
type carts struct {
	t        *testing.T
	f        *fleettest.Fleet
	isMended atomic.Bool
	handled  harness.Lines
}

func defineCarts(t *testing.T, f *fleettest.Fleet) *carts {
	c := &carts{t: t, f: f}
	d := fleet.Define[struct{}](f.Fleet, "cart", fleet.WithReuse(), fleet.WithCreatedBy("add"), fleet.WithMaxAttempts(1))
	fleet.On(d, "add", func(_ context.Context, _ *fleet.Step[struct{}], item cartItem) error {
		switch {
		case item.Name == "bad" && !c.isMended.Load():
			return fleet.Permanent(harness.ErrOutage)
		case item.Name == "slow" && !c.isMended.Load():
			return harness.ErrOutage
		}
		c.handled.Add(item.Name)
		return nil
	})
	fleet.On(d, "checkout", func(_ context.Context, s *fleet.Step[struct{}], _ cartItem) error {
		c.handled.Add("checkout")
		s.Finish("paid")
		return nil
	})
	return c
}

func (c *carts) send(words ...string) {
	for _, word := range words {
		kind := "add"
		if word == "checkout" {
			kind = word
		}
		c.f.Send("cart", "c", kind, cartItem{word})
		c.f.Advance(time.Second)
	}
}

func (c *carts) mend() error {
	c.isMended.Store(true)
	defer c.f.Wait()
	return c.f.Do(c.t.Context(), fleet.ActionMend, store.Summary{ID: "c", DefinitionID: "cart"})
}

func TestAMendLeavesWhatWasParkedForAnotherExecution(t *testing.T) {
	testkit.Slow(t)
	for name, c := range map[string]struct{ sent, mended, left []string }{
		"a stray, beside a halt":         {[]string{"tea", "checkout", "checkout", "jam", "slow"}, []string{"slow"}, []string{"c checkout"}},
		"a stray, beside a halted first": {[]string{"tea", "checkout", "checkout", "slow"}, []string{"slow"}, []string{"c checkout"}},
		"a stray, beside a failure":      {[]string{"tea", "checkout", "checkout", "jam", "bad"}, []string{"bad"}, []string{"c checkout"}},
		"a stray of no execution":        {[]string{"checkout", "jam"}, nil, []string{"c checkout"}},
		"a failure of the previous one":  {[]string{"tea", "bad", "checkout", "jam", "slow"}, []string{"slow"}, []string{"c add"}},
		"a failure of the finished one":  {[]string{"tea", "bad", "checkout"}, nil, []string{"c add"}},
		"a parked creation":              {[]string{"tea", "checkout", "checkout", "bad", "checkout"}, []string{"bad", "checkout"}, []string{"c checkout"}},
	} {
		t.Run(name, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				cart := defineCarts(t, f)
				cart.send(c.sent...)
				before := len(cart.handled.All())
				if err := cart.mend(); errors.Is(err, store.ErrConflict) != (c.mended == nil) {
					t.Errorf("the mend: %v", err)
				}
				if got := cart.handled.All()[before:]; !slices.Equal(got, c.mended) {
					t.Errorf("the mend has delivered %q, want %q", got, c.mended)
				}
				wantParked(t, f, c.left...)
			})
		})
	}
}

func TestAStrayIsDeliveredByItsNumber(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		cart := defineCarts(t, f)
		cart.send("checkout", "tea")
		must(t, f.Replay(t.Context(), wantParked(t, f, "c checkout")[0].Seq))
		wantParked(t, f)
		cart.handled.Want(t, "tea", "checkout")
	})
}

func TestARetriedRunGetsNoStrayOfARemovedRun(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		isDown := false
		checkout := defineCheckout(f.Fleet, &isDown)
		f.Send("checkout", "c", fleet.Start, nil)
		f.Advance(2 * time.Minute)
		sendPayment(t, f, "checkout", "c", 99)
		f.Advance(time.Second)
		_, err := f.Store().Sync().Purge(t.Context(), store.ListQuery{DefinitionID: "checkout", Status: []store.Status{store.StatusDone}, FinishedBefore: time.Now()}, 1)
		must(t, err)

		isDown = true
		f.Send("checkout", "c", fleet.Start, nil)
		f.Advance(2 * time.Minute)
		sendPayment(t, f, "checkout", "c", 1)
		isDown = false
		must(t, f.Do(t.Context(), fleet.ActionMend, store.Summary{ID: "c", DefinitionID: "checkout"}))
		f.Advance(time.Minute)
		if got, err := flow.Result(t.Context(), checkout, "c"); err != nil || !slices.Equal(got, []int{1}) {
			t.Errorf("the run has received %v, %v", got, err)
		}
		wantParked(t, f, "c paid")
	})
}

func TestWhatIsLeftBehindBeginsNoExecution(t *testing.T) {
	testkit.Slow(t)
	for name, sent := range map[string][]string{"checkout": {"tea", "checkout", "checkout"}, "add": {"tea", "bad", "checkout"}} {
		t.Run(name, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				defineCarts(t, f).send(sent...)
				wantParked(t, f, "c "+name)
				for _, err := range fleet.Follow[string](t.Context(), f.Fleet, "c", "") {
					t.Errorf("the stream of a finished cart: %v", err)
				}
			})
		})
	}
}

func TestTerminateBesideAStrayKeepsTheFinishedExecution(t *testing.T) {
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		defineCarts(t, f).send("tea", "checkout", "checkout")
		must(t, f.Terminate(t.Context(), "c"))
		wantParked(t, f, "c checkout")
		if x := f.Execution("c"); x.Outcome != "paid" {
			t.Errorf("the cart has ended as %q", x.Outcome)
		}
	})
}
