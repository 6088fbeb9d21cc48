//go:build extra

package executortest

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
)

func TestHandlersSendAndSpawnWithTypes(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		type state struct{ Ends []string }
		type counter struct{ N int }
		add := fleet.OnCall(fleet.Define[counter](f.Fleet, "counter"), "add", func(_ context.Context, s *fleet.Step[counter], n int) (int, error) {
			s.State.N += n
			return s.State.N, nil
		})
		job := fleet.Job(f.Fleet, "job", func(_ context.Context, n int) (int, error) { return n, nil })
		d := fleet.Define[state](f.Fleet, "parent")
		spawn := fleet.OnCall(d, "spawn", func(ctx context.Context, s *fleet.Step[state], ids []string) (int, error) {
			for _, id := range ids {
				fleet.SpawnAs(s, job, id, 0)
			}
			return s.Running(), fleet.SendTo(ctx, add, "c", len(ids))
		})
		fleet.OnChild(d, "job", func(_ context.Context, s *fleet.Step[state], c fleet.Child) error {
			if s.State.Ends = append(s.State.Ends, c.ID+":"+c.Outcome); c.ID == "j" && len(s.State.Ends) < 3 {
				fleet.SpawnAs(s, job, "j", 0)
			}
			return nil
		})
		for _, id := range []string{"j", "c"} {
			spawn.Send(t.Context(), "p", []string{id})
			f.Wait()
		}
		got, _, err := d.Load(t.Context(), "p")
		must(t, err)
		if ends := strings.Join(got.Ends, " "); ends != "j:done j:done j:done c:taken" {
			t.Errorf("ends: %v", ends)
		}
		if counter := f.Execution("c").Context.Raw(); counter != `{"N":2}` {
			t.Errorf("counter: %v", counter)
		}
		if running := harness.Count(t, f.Fleet, "quorate_children WHERE finished=0"); running != 0 {
			t.Errorf("running: %v", running)
		}
		if _, err := spawn.Call(t.Context(), "p", []string{"k", "k"}).Await(t.Context()); !errors.Is(err, fleet.ErrParked) || !strings.Contains(err.Error(), "still runs") {
			t.Error(err)
		}
		if parked := len(f.Waiting("p")); parked != 1 {
			t.Errorf("parked: %v", parked)
		}
	})
}
