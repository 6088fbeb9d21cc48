package erasure_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestParentThatWaitsAtADescendantsIDHearsOfTheEnd(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, parent string) (none, error) {
			if parent == "stays" {
				return none{}, fleet.Again(time.Hour)
			}
			return none{}, nil
		})
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ none) (none, error) {
			return flow.SpawnAs(r, "job", job, "shared", r.ID()).Await()
		})
		for _, id := range []string{"goes", "stays"} {
			await(t, w.Send(t.Context(), id, none{}))
			f.Wait()
		}
		_, err := f.Erase(t.Context(), "goes")
		must(t, err)
		if _, err := flow.Result(t.Context(), w, "stays"); !errors.Is(err, flow.ErrCancelled) {
			t.Error(err)
		}
	})
}
