package flow_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
)

func TestLongRunsAreVerifiedNowAndThenAndAtTheEnd(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		replays := 0
		w := flow.Define(f.Fleet, "w", func(r *flow.Run, _ string) (string, error) {
			replays++
			var naps []*flow.Future[struct{}]
			for i := range 200 {
				naps = append(naps, flow.After(r, "nap", time.Duration(i+1)*time.Millisecond))
			}
			_, err := flow.All(naps...)
			return fmt.Sprint(replays), err
		})
		startRun(t, w, "x", "")
		f.Advance(time.Second)
		if wantRunError(t, w, "x", fleet.ErrParked, "not deterministic"); replays > 20 {
			t.Errorf("%d replays", replays)
		}
		want(t, "parked", len(f.Waiting("x")), 1)
	})
}
