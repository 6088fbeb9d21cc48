//go:build extra

package examples

import (
	"context"
	"errors"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store"
)

func TestManualRestart(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		ctx, failure := t.Context(), fleet.Permanent(errors.New("no rooms"))
		trip := flow.Define(f.Fleet, "trip", func(r *flow.Run, city string) (string, error) {
			return flow.Do(r, "book", func(context.Context, string) (string, error) { return city, failure })
		}, flow.WithVersion(1))
		_, err := trip.Send(ctx, "trip/17", "Oslo").Await(ctx)
		must(t, err)
		f.Wait()
		failure = nil

		_, run, err := trip.Load(ctx, "trip/17")
		must(t, err)
		err = f.Do(ctx, fleet.ActionRestart, store.Summary{ID: run.ID, Version: run.Version})
		must(t, err)
		f.Wait()
		if booked, _, err := trip.Load(ctx, "trip/17"); booked != "Oslo" || err != nil {
			t.Errorf("the second try has booked %q with %v, want Oslo", booked, err)
		}
	})
}
