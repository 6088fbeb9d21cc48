//go:build extra

package jobstest

import (
	"context"
	"encoding/json"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestJSONThatAGatewayPassesOnRuns(t *testing.T) {
	type (
		passedOn struct{ Body json.RawMessage }
		webhook  struct{ Body struct{ Order, Note string } }
	)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var orders harness.Lines
		harness.PlainJob(f.Fleet, "job", func(_ context.Context, in webhook) error {
			orders.Add(in.Body.Order)
			return nil
		})
		flow.Define(f.Fleet, "run", func(r *flow.Run, in webhook) (none, error) {
			if err := flow.Sleep(r, "wait", time.Second); err != nil {
				return none{}, err
			}
			return flow.Do(r, "note", func(context.Context, string) (none, error) {
				orders.Add(in.Body.Order)
				return none{}, nil
			})
		})
		for _, definition := range []string{"job", "run"} {
			in := passedOn{json.RawMessage(`{"Order":"7","currency":"NOK"}`)}
			must(t, errorOf(f.Fleet.Send(t.Context(), definition, definition+"/7", fleet.Start, in).Await(t.Context())))
		}
		f.Advance(time.Minute)
		orders.Want(t, "7", "7")
	})
}
