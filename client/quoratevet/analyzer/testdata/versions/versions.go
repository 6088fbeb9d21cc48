package versions

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func define(f *fleet.Fleet) {
	flow.Define(f, "payout", func(r *flow.Run, cents map[string]int) (int, error) {
		pay := func(context.Context, string) (int, error) { return 0, nil }
		for name := range cents {
			flow.Do(r, "pay "+name, pay) // want "a run with a version stops"
		}
		for _, name := range slices.Sorted(maps.Keys(cents)) {
			flow.Do(r, "tell "+name, pay)
		}
		return flow.Do(r, "report", func(context.Context, string) (int, error) { return r.Version(), nil })
	}, flow.WithVersion(1))
}
