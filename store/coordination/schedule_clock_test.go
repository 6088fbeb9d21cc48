package coordination

import (
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
)

// process runs a job as a process on rqlite does, by a clock of its own.
func (f *fixture) process(l *logbook, expr string, ahead *atomic.Int64, opts ...Option) (stop func()) {
	f.Helper()
	r, run := f.runner(f.providerOn(several{f.tap}, append(opts, skewed(ahead))...), l.options())
	f.ok(r.Cron("job", expr, l.job, JobOptions{}))
	return run()
}

func TestCO13_StallAfterAWrongClockIsBoundedAndLogged(t *testing.T) {
	for _, ahead := range []time.Duration{65 * time.Second, 2 * time.Minute, day} {
		for survivor, slack := range map[string]time.Duration{"same": 5 * time.Second, "other": 5 * time.Second, "new": time.Minute} {
			t.Run(fmt.Sprint(ahead, " ", survivor), func(t *testing.T) {
				bubble(t, func(f *fixture) {
					var l logbook
					var log testkit.Buffer
					var wrong, right atomic.Int64
					const eachSecond = "* * * * * *"
					logged := WithLogger(slog.New(slog.NewTextHandler(&log, nil)))
					if survivor == "other" {
						defer f.process(&l, eachSecond, &right, logged)()
					}
					stop := f.process(&l, eachSecond, &wrong, logged)
					after(2500 * time.Millisecond)
					wrong.Store(int64(ahead))
					after(3 * time.Second)
					wrong.Store(0)
					if survivor == "same" {
						defer stop()
					} else {
						stop()
					}
					if survivor == "new" {
						defer f.process(&l, eachSecond, &right, logged)()
					}
					after(time.Second)
					if n := strings.Count(log.String(), "a job is stalled"); n != 1 {
						t.Errorf("logged %q", log.String())
					}
					after(2*time.Second + slack)
					before := len(l.of("job"))
					after(10 * time.Second)
					if ran := len(l.of("job")) - before; ran != 10 {
						t.Errorf("%d of the 10 ticks after the bound ran", ran)
					}
					if n := strings.Count(log.String(), "\n"); n != 2 {
						t.Errorf("logged %q, want the stall and its end", log.String())
					}
				})
			})
		}
	}
}

// A process whose clock is behind sees no claims in a gap of the timetable, in an outage, or
// while the others restart. None of these may make it rewind the schedule.
func TestCO13_SlowClockRepeatsNoTickAfterAPause(t *testing.T) {
	for _, pause := range []string{"timetable", "outage", "restart"} {
		t.Run(pause, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				var l logbook
				var slow, right atomic.Int64
				const expr = "*/10 0-9 * * * *" // the bubble begins at a full hour
				quiet := WithLogger(slog.New(slog.DiscardHandler))
				defer f.process(&l, expr, &slow, quiet)()
				stop := f.process(&l, expr, &right, quiet)
				after(6*time.Minute + time.Second)
				slow.Store(-int64(5 * time.Minute))
				after(time.Minute)
				stop()
				switch pause {
				case "outage":
					f.tap.blind(errDown)
					after(2 * time.Minute)
					f.tap.blind(nil)
					after(12 * time.Second)
				case "restart":
					after(time.Minute)
				}
				defer f.process(&l, expr, &right, quiet)()
				after(10 * time.Minute)
				ran := make(map[time.Time]bool)
				for _, due := range l.of("job") {
					if ran[due] {
						f.Fatalf("%v ran twice", due)
					}
					ran[due] = true
				}
				if len(ran) < 45 {
					t.Errorf("%d ticks ran", len(ran))
				}
			})
		})
	}
}
