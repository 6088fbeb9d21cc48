package fleet_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestAnEventForAnExpiringRecordIsParkedAndKept(t *testing.T) {
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx := t.Context()
		fleet.On(fleet.Define[bill](f.Fleet, "bill"), "raise", func(context.Context, *fleet.Step[bill], struct{}) error {
			t.Error("the handler has run")
			return nil
		})
		_, err := actor.RecordsOf[bill](f.Store(), "bill").Save(ctx, actor.Record[bill]{ID: "a", ExpiresAt: time.Now().Add(time.Hour)}).Await(ctx)
		must(t, err)
		f.Send("bill", "a", "raise", struct{}{})
		f.AdvanceExactly(time.Hour + 2*time.Minute)
		if n := harness.Count(t, f.Fleet, "executions WHERE id='a'"); n != 0 {
			t.Error("the record has not been deleted")
		}
		harness.TheParked(t, f, "a", "has an expiry")
	})
}
