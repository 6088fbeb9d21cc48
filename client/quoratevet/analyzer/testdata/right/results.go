package right

import (
	"context"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/flow"
)

type profile struct{ Owner string }

type directory interface {
	Put(ctx context.Context, from ...any) error
}

func readByAClient(r *flow.Run, d directory, given profile) string {
	var filled profile
	filled.Owner = "ann"
	literal, defaults := &profile{Owner: "bob"}, &profile{}
	for range 2 {
		_, _ = flow.Do(r, "put", func(ctx context.Context, _ string) (bool, error) {
			return true, d.Put(ctx, &given, &filled, literal, defaults)
		})
	}
	_, _ = flow.Do(r, "again", func(ctx context.Context, _ string) (bool, error) { return true, d.Put(ctx, defaults) })
	return given.Owner + filled.Owner + literal.Owner
}

func sortedResults(r *flow.Run, shops map[string]bool) {
	var asked []*flow.Future[string]
	for _, shop := range slices.Sorted(maps.Keys(shops)) {
		asked = append(asked, flow.Go(r, "ask "+shop, func(context.Context, string) (string, error) { return shop, nil }))
	}
	offers, _ := flow.All(asked...)
	slices.Sort(offers)
	for _, offer := range offers {
		_, _ = flow.Do(r, "buy", func(context.Context, string) (string, error) { return offer, nil })
	}
}

// The order of the ends is stored, so steps of one name may follow it.
func resultsAsTheyEnd(r *flow.Run, shops map[string]bool) (done int) {
	var asked []*flow.Future[string]
	for _, shop := range slices.Sorted(maps.Keys(shops)) {
		asked = append(asked, flow.Go(r, "ask "+shop, func(context.Context, string) (string, error) { return shop, nil }))
	}
	r.Show(&done)
	for _, answer := range flow.AsTheyEnd(r, "next", asked...) {
		offer, _ := answer.Await()
		_, _ = flow.Do(r, "buy", func(context.Context, string) (string, error) { return offer, nil })
		done++
	}
	return done
}
