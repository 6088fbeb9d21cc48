//go:build extra

package main

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestCronForEachCustomer(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		mails := make(chan string, 100)
		defineDigests(f.Fleet, func(_ context.Context, customer string, tick time.Time) error {
			mails <- customer + tick.Format(" Mon 15:04")
			return nil
		})
		f.Send("digest", "acme", "plan", digestPlan{"0 9 * * MON-FRI", "Europe/Berlin"})
		f.Send("digest", "globex", "plan", digestPlan{"0 9 * * MON", "America/New_York"})
		if f.Advance(4 * 24 * time.Hour); len(mails) != 3 { // from a Saturday
			t.Fatalf("%d mails", len(mails))
		}
		for _, want := range []string{"acme Mon 08:00", "globex Mon 14:00", "acme Tue 08:00"} {
			if got := <-mails; got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		}
	})
}

func TestPeriodicCleanup(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var runs atomic.Int64
		defineCleanup(f.Fleet, func(context.Context, time.Time) error { runs.Add(1); return nil })
		if f.Advance(7 * time.Second); runs.Load() != 3 {
			t.Errorf("%d runs", runs.Load())
		}
	})
}
