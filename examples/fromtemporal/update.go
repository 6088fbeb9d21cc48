package fromtemporal

import (
	"errors"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
)

// DefineAuction defines a workflow that takes bids until the time in its input, and returns the highest one.
func DefineAuction(f *fleet.Fleet) (auctions *fleet.Method[time.Time, int], bid *fleet.Method[int, string]) {
	bid = flow.Question[int, string](f, "auction", "bid")
	auctions = flow.Define(f, "auction", func(r *flow.Run, closesAt time.Time) (int, error) {
		highest := 0
		for {
			cents, err := flow.Answer(r, bid, closesAt.Sub(r.Now()), func(cents int) (string, error) {
				if cents <= highest {
					return "", fleet.Reject("too_low", "bid more than the highest bid")
				}
				return "you lead", nil
			})
			if errors.Is(err, flow.ErrTimeout) {
				return highest, nil
			}
			if err != nil {
				return 0, err
			}
			highest = cents // not in the callback, which replays skip
		}
	}, flow.WithVersion(1))
	return auctions, bid
}
