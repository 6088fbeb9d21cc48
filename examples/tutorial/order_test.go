package main

import (
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestOnlyUnpaidOrdersExpire(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var receipts fleettest.Target[Order]
		define(f.Fleet, receipts.Publish)
		f.Send("order", "o-1", "placed", Order{"teapot", 1900})
		f.Send("order", "o-2", "placed", Order{"cup", 400})
		f.Send("order", "o-1", "paid", Payment{1900})
		f.Advance(2 * time.Hour)
		if got := f.Execution("o-2").Outcome; got != "expired" {
			t.Errorf("the unpaid order is %q", got)
		}
		if got := receipts.Messages(); len(got) != 1 || got[0].Item != "teapot" {
			t.Errorf("receipts: %v", got)
		}
	})
}
