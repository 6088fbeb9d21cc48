package flow_test

import (
	"context"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/wire"
	"github.com/quorate/quorate/store/engine"
)

func TestTimerOvertakesNoEventThatHasNotBeenPolled(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		if harness.HasFaults(t) {
			t.Skip("an election may delay the events beyond their deadline")
		}
		var handled till
		// A wire carries no notifications, so only a poll finds what the other process has sent.
		worker, sender := open(t, &wire.Wire{Engine: eng}), open(t, &wire.Wire{Engine: eng})
		deadline := time.Now().Add(5321 * time.Millisecond)

		orders := fleet.Define[struct{}](worker, "order")
		fleet.On(orders, "placed", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.At("expire", deadline)
			return nil
		})
		fleet.On(orders, "paid", func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			handled.note("paid")
			s.Finish("paid")
			return nil
		})
		fleet.OnTimer(orders, "expire", func(_ context.Context, s *fleet.Step[struct{}]) error {
			handled.note("expired")
			s.Finish("expired")
			return nil
		})
		w := flow.Define(worker, "w", func(r *flow.Run, _ string) (string, error) { return flow.Receive(r, note, 3321*time.Millisecond) })
		run(t, worker)
		time.Sleep(2 * time.Second)
		send := func(from *fleet.Fleet, definition, id, kind string, data any) {
			_, err := from.Send(t.Context(), definition, id, kind, data).Await(t.Context())
			must(t, err)
		}
		send(worker, "order", "o", "placed", nil)
		startRun(t, w, "x", "")

		time.Sleep(time.Until(deadline) - 20*time.Millisecond)
		send(sender, "order", "o", "paid", nil)
		send(sender, "w", "x", string(note), map[string]string{"$value": "in time"})
		time.Sleep(2 * time.Second)
		want(t, "the order", handled.String(), "paid")
		wantResult(t, w, "x", "in time")
	})
}
