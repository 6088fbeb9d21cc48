//go:build extra

package jobstest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/internal/testing/testkit"
)

type resident struct{ City string }

var errRegisterDown = errors.New("the register is down")

// defineResidents fails a move to Oslo while isDown is set.
func defineResidents(f *fleet.Fleet, isDown *atomic.Bool, opts ...fleet.Option) *fleet.Definition[resident] {
	d := fleet.Define[resident](f, "resident", append(opts, fleet.WithMaxAttempts(2))...)
	fleet.On(d, "moved", func(_ context.Context, s *fleet.Step[resident], to resident) error {
		if to.City == "Oslo" && isDown.Load() {
			return errRegisterDown
		}
		s.State = to
		return nil
	})
	return d
}

func wantCity(t *testing.T, d *fleet.Definition[resident], id, want string) {
	t.Helper()
	if got, _, err := d.Load(t.Context(), id); err != nil || got.City != want {
		t.Errorf("%s lives in %q, %v, want %q", id, got.City, err, want)
	}
}

func TestAnEventThatRunsOutOfAttemptsIsNotOvertaken(t *testing.T) {
	testkit.Slow(t)
	for name, onFailure := range map[string]error{"plain": nil, "OnFailure fails": fleet.Permanent(errors.New("no"))} {
		t.Run(name, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				var isDown atomic.Bool
				isDown.Store(true)
				d := defineResidents(f.Fleet, &isDown)
				if onFailure != nil {
					fleet.OnFailure(d, func(context.Context, *fleet.Step[resident], fleet.Failure) error {
						if isDown.Load() {
							return onFailure
						}
						return nil
					})
				}
				for _, city := range []string{"Bern", "Oslo", "Rome"} {
					f.Send("resident", "ann", "moved", resident{city})
				}
				f.Send("resident", "bob", "moved", resident{"Rome"})
				f.Advance(time.Minute)
				wantCity(t, d, "ann", "Bern")
				wantCity(t, d, "bob", "Rome")

				isDown.Store(false)
				must(t, f.Replay(t.Context(), wantParked(t, f, "ann moved")[0].Seq))
				wantParked(t, f)
				wantCity(t, d, "ann", "Rome")
			})
		})
	}
}

func TestAMalformedEventBlocksNothingUnlessTheDefinitionHalts(t *testing.T) {
	testkit.Slow(t)
	for want, opt := range map[string]fleet.Option{"Rome": nil, "Bern": fleet.WithHalt()} {
		t.Run(want, func(t *testing.T) {
			calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
				d := defineResidents(f.Fleet, new(atomic.Bool), opt)
				f.Send("resident", "ann", "moved", resident{"Bern"})
				f.Send("resident", "ann", "moved", map[string]int{"City": 7})
				f.Send("resident", "ann", "moved", resident{"Rome"})
				wantParked(t, f, "ann moved")
				wantCity(t, d, "ann", want)
			})
		})
	}
}

func TestJobsTicksAndDebouncedWorkGoOnAfterOneIsOutOfAttempts(t *testing.T) {
	testkit.Slow(t)
	calmFleets(t, func(t *testing.T, f *fleettest.Fleet) {
		var jobs, ticks, debounced atomic.Int64
		failFirst := func(calls *atomic.Int64) error {
			if calls.Add(1) == 1 {
				return errRegisterDown
			}
			return nil
		}
		once := fleet.WithMaxAttempts(1)
		fleet.Job(f.Fleet, "job", func(context.Context, struct{}) (bool, error) { return true, failFirst(&jobs) }, once)
		fleet.Debounce(f.Fleet, "debounced", time.Second, func(context.Context, struct{}) error { return failFirst(&debounced) }, once)
		d := fleet.Define[struct{}](f.Fleet, "schedule", once)
		fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Cron("tick", "@every 1m", "")
			return nil
		})
		fleet.OnTimer(d, "tick", func(context.Context, *fleet.Step[struct{}]) error { return failFirst(&ticks) })
		f.Send("schedule", "s", fleet.Start, nil)
		for range 2 {
			f.Send("job", "j", fleet.Start, nil)
			f.Send("debounced", "d", fleet.Start, nil)
			f.Advance(61 * time.Second)
		}
		wantParked(t, f, "j start", "s timer:tick")
		if jobs.Load() != 2 || ticks.Load() != 2 || debounced.Load() != 2 {
			t.Errorf("%d jobs, %d ticks and %d debounced calls, want 2 of each", jobs.Load(), ticks.Load(), debounced.Load())
		}
	})
}
