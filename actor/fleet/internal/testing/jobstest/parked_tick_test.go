//go:build extra

package jobstest

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store/engine"
)

func TestParkedTickOutlivesItsExpression(t *testing.T) {
	harness.Untroubled(t, func(t *testing.T, eng engine.Engine) {
		billed := make(chan int, 10)
		deploy := func(expr string, outcome error) (*fleet.Fleet, func()) {
			f := open(t, eng)
			fleet.Periodic(f, "billing", expr, func(_ context.Context, tick time.Time) error {
				if outcome == nil {
					billed <- tick.Second()
				}
				return outcome
			})
			return f, run(t, f)
		}
		// Fake time begins at a full minute.
		_, stop := deploy("10,30 * * * * *", fleet.Permanent(harness.ErrOutage))
		time.Sleep(20 * time.Second)
		stop()
		f, _ := deploy("40 * * * * *", nil)
		time.Sleep(25 * time.Second)
		parked, err := f.Parked(t.Context(), 0, 0)
		if err != nil || len(parked) != 1 {
			t.Fatalf("parked are %v, %v; want the failed tick", parked, err)
		}
		must(t, f.Replay(t.Context(), parked[0].Seq))
		time.Sleep(time.Minute)
		var got []int
		for len(billed) > 0 {
			got = append(got, <-billed)
		}
		if want := []int{40, 10, 40}; !slices.Equal(got, want) {
			t.Errorf("the ticks of the seconds %v have run, want %v", got, want)
		}
	})
}
