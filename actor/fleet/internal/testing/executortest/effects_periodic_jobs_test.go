//go:build extra

package executortest

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/fleettest"
	"github.com/quorate/quorate/actor/fleet/internal/testing/harness"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestTicksBecomeJobsAndTimersAgain(t *testing.T) {
	harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
		ticks := make(chan int, 100)
		deploy := func(d time.Duration, opts ...fleet.Option) *fleet.Fleet {
			f := harness.Open(t, eng)
			fleet.Periodic(f, "report", "@every 5s", func(_ context.Context, tick time.Time) error {
				ticks <- tick.Second()
				if tick.Second() == 10 {
					time.Sleep(17 * time.Second)
				}
				return nil
			}, opts...)
			stop := harness.Run(t, f)
			time.Sleep(d)
			stop()
			return f
		}
		deploy(7 * time.Second)
		f := deploy(25*time.Second, fleet.WithHistory(10), fleet.WithPriority(3))
		deploy(5 * time.Second)
		var got []int
		for len(ticks) > 0 {
			got = append(got, <-ticks)
		}
		if want := []int{5, 10, 15, 30, 35}; !slices.Equal(got, want) {
			t.Errorf("ticks at %v, want %v: those behind the slow one become one", got, want)
		}
		x, err := f.Store().Sync().Load(t.Context(), "periodic/report:ticks")
		harness.Must(t, err)
		if kept := harness.Count(t, f, "quorate_job_history"); kept != 3 || x.Priority != 3 {
			t.Errorf("%d jobs with the priority %d, want 3 with 3", kept, x.Priority)
		}
	})
}

func TestScheduleOfJobsOutlastsCancelsAndStarts(t *testing.T) {
	testkit.Slow(t)
	fleettest.Run(t, func(t *testing.T, f *fleettest.Fleet) {
		var ticks atomic.Int32
		fleet.Periodic(f.Fleet, "report", "@hourly", func(context.Context, time.Time) error {
			ticks.Add(1)
			return nil
		}, fleet.WithHistory(10))
		f.Advance(time.Minute)
		f.Send("report", "periodic/report", fleet.Start, nil)
		for _, id := range []string{"periodic/report:ticks", "periodic/report"} {
			f.Advance(time.Hour)
			_, err := f.Cancel(t.Context(), "report", id).Await(t.Context())
			harness.Must(t, err)
		}
		f.Advance(time.Hour)
		if n := ticks.Load(); n != 4 {
			t.Errorf("%d ticks, want one for the start and one for each of three hours", n)
		}
	})
}

func TestSkippedTicksAreLogged(t *testing.T) {
	periodic := func(opts ...fleet.Option) func(*testing.T, *fleet.Fleet) {
		return func(_ *testing.T, f *fleet.Fleet) {
			fleet.Periodic(f, "report", "@every 5s", func(context.Context, time.Time) error { return nil }, opts...)
		}
	}
	timers := func(t *testing.T, f *fleet.Fleet) {
		d := fleet.Define[struct{}](f, "account")
		fleet.On(d, fleet.Start, func(_ context.Context, s *fleet.Step[struct{}], _ struct{}) error {
			s.Cron("bill", "@every 5s", "")
			return nil
		})
		fleet.OnTimer(d, "bill", func(context.Context, *fleet.Step[struct{}]) error { return nil })
		for _, id := range []string{"a", "b"} {
			harness.SendJob(t, fleet.NewMethod[struct{}, struct{}](f, "account", fleet.Start), id, struct{}{})
		}
	}
	for name, define := range map[string]func(*testing.T, *fleet.Fleet){
		"a periodic job":    periodic(),
		"ticks as jobs":     periodic(fleet.WithHistory(10)),
		"a handler's timer": timers,
	} {
		harness.InMemory(t, func(t *testing.T, eng engine.Engine) {
			var log harness.Logbook
			for range 2 { // The processes run from 0 to 7 s, and from 31 to 38 s.
				f := harness.Open(t, eng, log.Option())
				define(t, f)
				stop := harness.Run(t, f)
				time.Sleep(7 * time.Second)
				stop()
				time.Sleep(24 * time.Second)
			}
			lines := log.Lines("ticks were skipped")
			if len(lines) != 1 {
				t.Fatalf("%s logged %q, want one line", name, lines)
			}
			for _, want := range []string{"late_tick=2000-01-01T00:00:10", "first_skipped=2000-01-01T00:00:15", "next_tick=2000-01-01T00:00:35"} {
				if !strings.Contains(lines[0], want) {
					t.Errorf("%s logged %q, want %s", name, lines[0], want)
				}
			}
		})
	}
}
