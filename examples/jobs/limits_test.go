//go:build extra

package main

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
)

func TestRateLimit(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var calls atomic.Int64
		defineRateLimited(f.Fleet, func(context.Context, *fleet.Step[struct{}], struct{}) error { calls.Add(1); return nil })
		f.Wait()
		for n := range 100 {
			f.Fleet.Send(t.Context(), "sms", fmt.Sprint(n), "run", nil)
		}
		if f.Advance(2 * time.Second); calls.Load() < 38 || calls.Load() > 44 {
			t.Errorf("%d calls in 2 s", calls.Load())
		}
		if f.Advance(4 * time.Second); calls.Load() != 100 {
			t.Errorf("%d calls for 100 jobs", calls.Load())
		}
	})
}

func TestTenantLimit(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var calls atomic.Int64
		defineTenantLimited(f.Fleet, func(context.Context, *fleet.Step[struct{}], struct{}) error {
			calls.Add(1)
			time.Sleep(2 * time.Second)
			return nil
		})
		f.Wait()
		for _, id := range limitedIDs {
			f.Fleet.Send(t.Context(), "report", id, "run", nil)
		}
		if time.Sleep(time.Second); calls.Load() != 3 {
			t.Errorf("%d run, want two of acme and one of globex", calls.Load())
		}
		if f.Wait(); calls.Load() != 7 {
			t.Errorf("%d calls for 7 jobs", calls.Load())
		}
	})
}
