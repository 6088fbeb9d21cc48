package fromtemporal

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// Quote replaces coroutines that each call a single activity.
func Quote(r *flow.Run, carriers []string, price func(ctx context.Context, carrier string) (int, error)) ([]int, error) {
	var prices []*flow.Future[int]
	for _, carrier := range carriers {
		prices = append(prices, flow.Go(r, "price", func(ctx context.Context, _ string) (int, error) {
			return price(ctx, carrier)
		}))
	}
	return flow.All(prices...)
}

// Update reports where a parcel is.
type Update struct{ Parcel, Status string }

// Moved is the message with an update.
const Moved = flow.Message[Update]("moved")

// Deliver replaces coroutines that share state. Each parcel's sequence of steps is a child, and one loop applies both
// the children's results and the updates to the shared map.
func Deliver(r *flow.Run, shipment *fleet.Method[string, string], parcels []string) (map[string]string, error) {
	status := make(map[string]string)
	r.Show(status)
	pending := slices.Clone(parcels)
	children := make(map[string]*flow.Future[string])
	for _, parcel := range parcels {
		children[parcel] = flow.Spawn(r, "ship", shipment, parcel)
	}
	moved := flow.Expect(r, Moved)
	for len(pending) > 0 {
		var choices []flow.Awaitable
		for _, parcel := range pending {
			choices = append(choices, children[parcel])
		}
		i, err := flow.First(r, "next", append(choices, moved)...)
		if err != nil {
			return nil, err
		}
		if i < len(pending) { // a child has ended
			status[pending[i]], err = children[pending[i]].Await()
			pending = slices.Delete(pending, i, i+1)
		} else {
			var u Update
			u, err = moved.Await()
			status[u.Parcel] = u.Status
			moved = flow.Expect(r, Moved) // a future takes only one message
		}
		if err != nil {
			return nil, err
		}
	}
	return status, nil
}
