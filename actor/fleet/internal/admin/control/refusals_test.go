//go:build extra

package control_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/flow"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

func wantRefusal(t *testing.T, err error, reason string) {
	t.Helper()
	if !errors.Is(err, store.ErrConflict) || !strings.Contains(err.Error(), reason) {
		t.Errorf("got %v, want a refusal with %q", err, reason)
	}
}

func TestReplayRefusesEventsOfAFinishedExecution(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var handled notes
		isBroken := true
		till := fleet.Define[none](f.Fleet, "till", fleet.WithStraysDropped())
		fleet.On(till, "open", func(context.Context, *fleet.Step[none], none) error { return nil })
		fleet.On(till, "pay", func(_ context.Context, s *fleet.Step[none], _ none) error {
			if isBroken {
				return errBroken
			}
			handled.add(s.ID)
			return nil
		})
		for _, id := range []string{"ended", "open"} {
			f.Send("till", id, "open", none{})
			f.Send("till", id, "pay", none{})
		}
		must(t, f.Terminate(t.Context(), "ended"))
		isBroken = false
		seqs := parked(t, f, 2)

		err := f.Replay(t.Context(), seqs...)
		wantRefusal(t, err, `when "ended" finished`)
		if errors.Is(err, engine.ErrNotApplied) {
			t.Errorf("one event was replayed, but the error says that nothing was applied: %v", err)
		}
		f.Advance(time.Minute)
		handled.want(t, "open")

		if err := f.Replay(t.Context(), parked(t, f, 1)...); !errors.Is(err, engine.ErrNotApplied) {
			t.Errorf("nothing was replayed, but the error is %v", err)
		}
		must(t, f.Discard(t.Context(), parked(t, f, 1)...))
	})
}

func TestDiscardRefusesTheEventOfARunningStep(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		f := harness.Open(t, eng)
		var steps notes
		order := flow.Define(f, "order", func(r *flow.Run, _ none) (none, error) {
			for _, name := range []string{"reserve", "charge", "ship"} {
				_, err := flow.Do(r, name, func(context.Context, string) (none, error) {
					time.Sleep(10 * time.Second)
					steps.add(name)
					return none{}, nil
				})
				if err != nil {
					return none{}, err
				}
			}
			return none{}, nil
		})
		harness.Run(t, f)
		harness.SendJob(t, order, "a", none{})
		time.Sleep(15 * time.Second)
		in, err := f.Inspect(t.Context(), "a")
		must(t, err)

		wantRefusal(t, f.Discard(t.Context(), in.Waiting[0].Seq), "executing a step")
		time.Sleep(time.Hour)
		steps.want(t, "reserve", "charge", "ship")
	})
}

func TestActionsThatNeedAWorkerRefuseARecord(t *testing.T) {
	type invoice struct{ Cents int }
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		fleet.On(fleet.Define[invoice](f.Fleet, "shared"), "pay", func(context.Context, *fleet.Step[invoice], none) error { return nil })
		fleet.Job(f.Fleet, "job", func(context.Context, none) (none, error) { return none{}, nil })
		f.Wait()
		for _, definition := range []string{"invoice", "job", "shared"} {
			_, err := actor.RecordsOf[invoice](f.Store(), definition).Upsert(t.Context(), definition+"/1", func(*invoice, *store.Commit) error { return nil }).Await(t.Context())
			must(t, err)
		}
		for _, definition := range []string{"invoice", "job"} {
			id := definition + "/1"
			version := f.Execution(id).Version
			listed := store.Summary{DefinitionID: definition, ID: id, Version: version}
			wantRefusal(t, f.Suspend(t.Context(), id), "is a record")
			wantRefusal(t, f.Do(t.Context(), fleet.ActionCancel, listed), "is a record")
			f.Advance(time.Minute)
			if f.Execution(id).Version != version || harness.Count(t, f.Fleet, "quorate_inbox") > 0 {
				t.Errorf("%s has changed, or has an event", id)
			}
		}
		must(t, f.Suspend(t.Context(), "shared/1"))
	})
}
