//go:build extra

package control_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestDiscardRefusesTheEventOfAStepThatHasJustBegun(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, sleep := range []time.Duration{0, time.Minute} { // The step runs for the start, or for a timer.
		t.Run(fmt.Sprint(sleep), func(t *testing.T) {
			harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
				f := harness.Open(t, eng)
				var steps notes
				begun := make(chan struct{}, 10)
				order := flow.Define(f, "order", func(r *flow.Run, _ none) (none, error) {
					if sleep > 0 {
						if err := flow.Sleep(r, "wait", sleep); err != nil {
							return none{}, err
						}
					}
					return flow.Do(r, "charge", func(context.Context, string) (none, error) {
						begun <- struct{}{}
						time.Sleep(10 * time.Second)
						steps.add("charge")
						return none{}, nil
					})
				})
				harness.Run(t, f)
				harness.SendJob(t, order, "a", none{})
				<-begun
				_, err := f.Send(t.Context(), "order", "a", "note", none{}).Await(t.Context())
				must(t, err)
				in, err := f.Inspect(t.Context(), "a")
				if must(t, err); len(in.Waiting) != 2 {
					t.Fatalf("%d events wait, want 2", len(in.Waiting))
				}

				for _, e := range in.Waiting {
					if e.Event.Kind == "note" {
						must(t, f.Discard(t.Context(), e.Seq))
					} else {
						wantRefusal(t, f.Discard(t.Context(), e.Seq), "executing a step")
					}
				}
				time.Sleep(time.Hour)
				steps.want(t, "charge")
				x, err := f.Store().Sync().Load(t.Context(), "a")
				if must(t, err); !x.Status.Finished() {
					t.Errorf("the run is %s", x.Status)
				}
			})
		})
	}
}
