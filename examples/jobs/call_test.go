//go:build extra

package main

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/store"
)

func TestBackground(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		resize := defineResize(f.Fleet)
		for _, width := range []int{400, 80} {
			resize.Send(t.Context(), "photo/1", Image{Width: 10 * width})
			f.Wait()
			if x := f.Execution("photo/1"); x.Status != store.StatusDone || fleettest.State[Image](f, "photo/1").Width != width {
				t.Errorf("%s with %s, want a width of %d", x.Status, x.Context.Raw(), width)
			}
		}
	})
}

func TestCall(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, reserve := t.Context(), defineReserve(f.Fleet)
		f.Wait() // starts the fleet
		for range 2 {
			if ticket, err := reserve.Call(ctx, "show/17", 4, fleet.Once("cart/1")).Await(ctx); err != nil || ticket != (Ticket{1, 4}) {
				t.Errorf("ticket %v, %v", ticket, err)
			}
		}
		_, err := reserve.Call(ctx, "show/17", 4).Await(ctx)
		if rejected, ok := errors.AsType[*fleet.RejectedError](err); !ok || rejected.Code != "seat_taken" {
			t.Errorf("the same seat again: %v", err)
		}
	})
}

func TestDebounce(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var indexed []string
		defineDebounce(f.Fleet, func(d Draft) error { indexed = append(indexed, d.Text); return nil })
		for _, burst := range [][]string{{"a", "b", "c"}, {"d", "e"}} {
			for _, text := range burst {
				f.Send("draft", "draft/1", fleet.Start, Draft{text})
				f.Advance(700 * time.Millisecond)
			}
			f.Advance(time.Second)
		}
		if !slices.Equal(indexed, []string{"c", "e"}) {
			t.Errorf("indexed %v", indexed)
		}
	})
}

func TestWebhook(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		_, api := defineWebhook(f.Fleet, "right")
		got := []int{deliverPayment(api, "right", "1"), deliverPayment(api, "right", "1"), deliverPayment(api, "wrong", "2")}
		f.Wait()
		if bill := fleettest.State[Bill](f, "bill/7"); bill.Cents != 500 || !slices.Equal(got, []int{202, 202, 403}) {
			t.Errorf("%+v after the responses %v", bill, got)
		}
	})
}
