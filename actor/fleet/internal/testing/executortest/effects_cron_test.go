//go:build extra

package executortest

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

type cronState struct{ Ticks []string }

type cronSetting struct{ Expr, Zone string }

// cronRig is one execution, "c", that notes its ticks. Fake time begins at midnight UTC.
type cronRig struct {
	*fleettest.Fleet
	t      *testing.T
	d      *fleet.Definition[cronState]
	broken atomic.Bool
	onTick func(*fleet.Step[cronState])
}

func newCronRig(t *testing.T, f *fleettest.Fleet, opts ...fleet.Option) *cronRig {
	r := &cronRig{Fleet: f, t: t, d: fleet.Define[cronState](f.Fleet, "clock", opts...), onTick: func(*fleet.Step[cronState]) {}}
	fleet.On(r.d, "set", func(_ context.Context, s *fleet.Step[cronState], c cronSetting) error {
		s.Cron("beat", c.Expr, c.Zone)
		return nil
	})
	fleet.OnTimer(r.d, "beat", func(_ context.Context, s *fleet.Step[cronState]) error {
		if r.broken.Load() {
			return errors.New("broken")
		}
		s.State.Ticks = append(s.State.Ticks, s.Tick().Format("15:04"))
		r.onTick(s)
		return nil
	}, fleet.WithMaxAttempts(2))
	return r
}

// start sets an hourly schedule, and moves well away from its ticks.
func (r *cronRig) start() {
	r.Send("clock", "c", "set", cronSetting{Expr: "@hourly"})
	r.Advance(10 * time.Minute)
}

func (r *cronRig) want(ticks string, rows int) {
	r.t.Helper()
	r.Wait()
	got, waiting := strings.Join(fleettest.State[cronState](r.Fleet, "c").Ticks, " "), r.Waiting("c")
	if got != ticks || len(waiting) != rows {
		r.t.Fatalf("ticks %q and rows %v, want %q and %d", got, waiting, ticks, rows)
	}
}

// onLast does something to the last parked event, or else to the pending tick.
func (r *cronRig) onLast(do func(context.Context, ...int64) error) {
	r.t.Helper()
	rows, err := r.Store().Sync().Waiting(r.t.Context(), "c")
	must(r.t, err)
	for range 2 { // a repetition must do nothing
		surely(r.t, func() error { return do(r.t.Context(), rows[len(rows)-1].Seq) })
	}
}

func TestCronOutlivesParkingReplayAndDiscard(t *testing.T) {
	testkit.Slow(t)
	fleets(t, func(t *testing.T, f *fleettest.Fleet) {
		r := newCronRig(t, f)
		r.broken.Store(true)
		r.start()
		f.Advance(2 * time.Hour)
		r.want("", 3)
		r.broken.Store(false)
		f.Send("clock", "c", "set", cronSetting{Expr: "@hourly"})
		f.Advance(time.Hour)
		r.want("03:00", 3)
		r.onLast(f.Replay)
		r.want("03:00 02:00", 2)
		r.onLast(f.Discard) // the parked one
		r.onLast(f.Discard) // that of 04:00
		f.Advance(2 * time.Hour)
		r.want("03:00 02:00 05:00", 1)
	})
}

func TestCronMissedTicksBecomeOne(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		r := newCronRig(t, f)
		r.start()
		must(t, f.Suspend(t.Context(), "c"))
		f.Send("clock", "c", "set", cronSetting{Expr: "@hourly"}) // runs before the overdue tick
		f.Advance(5 * time.Hour)
		must(t, f.Resume(t.Context(), "c"))
		f.Advance(time.Hour)
		r.want("01:00 06:00", 1)
	})
}

func TestCronTickChangesItsSchedule(t *testing.T) {
	testkit.Slow(t)
	type step = *fleet.Step[cronState]
	for name, c := range map[string]struct {
		do    func(step)
		ticks string
		rows  int
	}{
		"stop":   {func(s step) { s.Stop("beat") }, "01:00", 0},
		"finish": {func(s step) { s.Finish("done") }, "01:00", 0},
		"once":   {func(s step) { s.After("beat", 24*time.Hour) }, "01:00", 1},
		"same":   {func(s step) { s.Cron("beat", "@hourly", "") }, "01:00 02:00", 1},
		"zone":   {func(s step) { s.Cron("beat", "@hourly", "Asia/Kolkata") }, "01:00 01:30", 1},
	} {
		t.Run(name, func(t *testing.T) {
			fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
				r := newCronRig(t, f)
				r.onTick = c.do
				r.start()
				f.Advance(2 * time.Hour)
				r.want(c.ticks, c.rows)
			})
		})
	}
}

func TestCronGoesOnAfterOnFailureAndHalt(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		r := newCronRig(t, f, fleet.WithHalt())
		fleet.OnFailure(r.d, func(_ context.Context, s *fleet.Step[cronState], failure fleet.Failure) error {
			if s.Tick().Hour() == 1 {
				return nil
			}
			return failure
		})
		r.broken.Store(true)
		r.start()
		f.Advance(4 * time.Hour)
		r.want("", 2)
		r.broken.Store(false)
		r.onLast(f.Replay)
		r.want("02:00 03:00", 1)
	})
}

func TestCronIsShownAndMendedBySettingItAgain(t *testing.T) {
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		r := newCronRig(t, f)
		r.start()
		in, err := f.Inspect(t.Context(), "c")
		if must(t, err); !strings.Contains(in.Why, `"beat" repeats on the schedule "@hourly"`) {
			t.Error(in.Why)
		}
		_, err = hidden.Of(f.Store()).Drop(t.Context(), &in.Waiting[0]).Await(t.Context())
		must(t, err)
		f.Advance(time.Hour)
		r.start()
		f.Send("clock", "c", "set", cronSetting{Expr: "never"}) // is parked, and replaces nothing
		f.Advance(time.Hour)
		r.want("02:00", 2)
	})
}

func TestNextTickRefuses(t *testing.T) {
	for _, c := range []cronSetting{
		{"", ""}, {"0 0 30 2 *", ""}, {"0 12 * * ? *", ""}, {"@daily", "Mars/Olympus"}, {"@daily", "Local"},
		{"TZ=Local @daily", ""}, {"TZ=Asia/Tokyo @daily", "UTC"}, {strings.Repeat("1,", 600) + "1 * * * *", ""},
	} {
		if _, err := fleet.NextTick(c.Expr, c.Zone, time.Now()); !errors.Is(err, store.ErrInvalid) {
			t.Errorf("%v: %v", c, err)
		}
	}
}

func TestPeriodicFollowsDeployments(t *testing.T) {
	everywhere(t, func(t *testing.T, eng engine.Engine) {
		var mu sync.Mutex
		runs := make(map[int64]int)
		var last atomic.Int64
		deploy := func(expr string) (stop func()) {
			f := open(t, eng)
			fleet.Periodic(f, "sweep", expr, func(_ context.Context, tick time.Time) error {
				mu.Lock()
				defer mu.Unlock()
				runs[tick.Unix()]++
				last.Store(tick.Unix())
				return nil
			})
			return run(t, f)
		}
		const even, odd = "0/2 * * * * *", "1/2 * * * * *"
		ticksOn := func(parity int64) {
			t.Helper()
			from := time.Now().Unix() + 2
			until(t, fmt.Sprint("a tick with parity ", parity), func() bool { n := last.Load(); return n > from && n%2 == parity })
		}
		stopOld := deploy(even)
		ticksOn(0)
		stopNew := deploy(odd)
		stopOld()
		stopOld = deploy(even) // an old process restarts late
		time.Sleep(3 * time.Second)
		stopOld()
		ticksOn(1)
		stopNew()

		stopOff, observer := deploy("off"), open(t, eng)
		until(t, "an empty inbox", func() bool { return count(t, observer, "quorate_inbox") == 0 })
		stopOff()
		stop := deploy(even)
		ticksOn(0)
		stop()
		for tick, n := range runs {
			if n != 1 && !harness.HasFaults(t) { // there a commit may fail
				t.Errorf("tick %d ran %d times", tick, n)
			}
		}
	})
}
