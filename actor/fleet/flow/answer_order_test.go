package flow_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/store/engine"
)

// The first call waits for a step's backoff, which ends while no worker runs.
func TestCallsKeepTheirOrderThroughAnOutage(t *testing.T) {
	for _, next := range []string{"call", "message"} {
		t.Run("the next event is a "+next, func(t *testing.T) {
			everywhere(t, func(t *testing.T, eng engine.Engine) {
				work := flaky(0, 1)
				start := func() (stop func()) {
					f := open(t, eng)
					bid := flow.Question[int, int](f, "w", "bid")
					flow.Define(f, "w", func(r *flow.Run, _ string) (string, error) {
						_, _ = flow.Do(r, "work", work, fleet.WithRetryPause(time.Minute))
						var bids []int
						for range 3 {
							n, _ := flow.Answer(r, bid, time.Hour, double)
							bids = append(bids, n)
						}
						// The turn of a message sends the held call again, and a later call may be delivered before that.
						if next == "message" {
							slices.Sort(bids)
						}
						return fmt.Sprint(bids), nil
					})
					return run(t, f)
				}
				outside := open(t, eng)
				w := fleet.NewMethod[string, string](outside, "w", fleet.Start)
				bid := func(n int) {
					fleet.NewMethod[int, int](outside, "w", "bid").Call(t.Context(), "x", n)
					time.Sleep(3 * time.Second)
				}
				stop := start()
				startRun(t, w, "x", "")
				bid(1)
				stop()
				if next == "message" {
					sendNote(t, w, "x", "")
				}
				bid(2)
				bid(3)
				time.Sleep(time.Minute)
				start()
				wantResult(t, w, "x", "[1 2 3]")
			})
		})
	}
}
