//go:build extra

package erasure_test

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
)

func TestPrefixNeedsASeparator(t *testing.T) {
	harness.Engines{Calm: true}.Fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		harness.PlainJob(f.Fleet, "mail", func(context.Context, struct{}) error { return nil })
		for _, id := range []string{"customer/7/a", "customer/7:b", "customer/70/a", "customer/71/a", "café/a"} {
			f.Send("mail", id, fleet.Start, nil)
		}
		for _, prefix := range []string{"customer/7", "C", "café", "cafe\u0301", ""} {
			if erased, err := f.ErasePrefix(t.Context(), prefix); !errors.Is(err, store.ErrInvalid) {
				t.Errorf("%q: got %+v, %v; want a refusal", prefix, erased, err)
			}
		}
		for _, prefix := range []string{"customer/7/", "customer/7:"} {
			if erased, err := f.ErasePrefix(t.Context(), prefix); err != nil || erased.Executions != 1 {
				t.Errorf("%q: got %+v, %v; want one job", prefix, erased, err)
			}
		}
		if erased, err := f.EraseRawPrefix(t.Context(), "customer/7"); err != nil || erased.Executions != 2 {
			t.Errorf("got %+v, %v; want the customers 70 and 71", erased, err)
		}
	})
}
