package coordination

import (
	"context"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

func TestSlowJobNeverRunsInTwoProcesses(t *testing.T) {
	for name, o := range map[string]JobOptions{"latest": {}, "catching up": {CatchUp: 100}} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				var l logbook
				var running atomic.Int64
				slow := func(ctx context.Context, tick Tick) error {
					if running.Add(1) > 1 {
						f.Errorf("the run of %v overlaps another", tick.Due)
					}
					defer running.Add(-1)
					// The manual of 0.12 advised this.
					held, err := f.lock(tick.Job, LockOptions{}).TryAcquire(f.ctx)
					if err != nil {
						return err
					}
					defer held.Release(f.ctx)
					after(2500 * time.Millisecond)
					return l.job(ctx, tick)
				}
				var stops []func()
				for range 4 {
					r, run := f.runner(f.provider(), l.options())
					f.ok(r.Every("job", time.Second, slow, o))
					stops = append(stops, run())
				}
				after(12500 * time.Millisecond)
				ran := l.of("job")
				for _, stop := range stops {
					stop()
				}
				if len(ran) < 3 || len(l.failed) > 0 {
					f.Fatalf("ran %v, failed %v", ran, l.failed)
				}
				busy := slices.DeleteFunc(slices.Clone(l.missed), func(m Missed) bool { return m.Reason != MissedBusy })
				if o.CatchUp == 0 && (len(busy) < 8 || len(busy) != len(l.missed)) {
					f.Errorf("reported %v", l.missed)
				}
				if o.CatchUp > 0 && (len(l.missed) > 0 || ran[3].Sub(ran[0]) != 3*time.Second) {
					f.Errorf("ran %v, reported %v", ran, l.missed)
				}
			})
		})
	}
}

func TestRunSurvivesAnOutageUnlessTheNextTickFallsIntoIt(t *testing.T) {
	for outage, want := range map[time.Duration]error{time.Minute: nil, 11 * time.Minute: ErrLost} {
		bubble(t, func(f *fixture) {
			ended := make(chan error, 2)
			var l logbook
			r, run := f.runner(f.p, l.options())
			f.ok(r.Every("job", 10*time.Minute, func(ctx context.Context, _ Tick) error {
				select {
				case <-ctx.Done():
				case <-time.After(15 * time.Minute):
				}
				ended <- context.Cause(ctx)
				return nil
			}, JobOptions{}))
			defer run()()
			after(10*time.Minute + time.Second)
			f.tap.spoil(down)
			after(outage)
			f.tap.spoil(nil)
			if got := <-ended; got != want {
				f.Errorf("after an outage of %v the run ended with %v, want %v", outage, got, want)
			}
		})
	}
}

func TestCrashedRunDoesNotCostTheNextTick(t *testing.T) {
	inBubble(t, func(f *fixture) {
		var l logbook
		crashed := f.provider(func(o *options) { o.noSharedClock = f.p.noSharedClock })
		r, _ := f.runner(crashed, l.options())
		f.ok(r.Every("job", 5*time.Minute, func(ctx context.Context, _ Tick) error { return crashed.Close(ctx) }, JobOptions{}))
		f.is(r.Run(f.ctx), ErrClosed)

		r, run := f.runner(f.p, l.options())
		f.ok(r.Every("job", 5*time.Minute, l.job, JobOptions{}))
		defer run()()
		after(5*time.Minute + time.Second)
		if len(l.of("job")) != 1 {
			f.Errorf("ran %v, reported %v", l.of("job"), l.missed)
		}
	})
}

func TestTickRunsAfterWritesHaveHung(t *testing.T) {
	for name, begin := range map[string]func(f *fixture) (end func()){
		"from the claim on": func(f *fixture) func() { return f.tap.hang() },
		"after the claim": func(f *fixture) func() {
			f.tap.spoil(func(n int) (error, bool) {
				if n == 0 {
					return nil, true
				}
				return errLost, true
			})
			return func() { f.tap.spoil(nil) }
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				var l logbook
				r, run := f.runner(f.p, l.options())
				f.ok(r.Every("job", 5*time.Minute, l.job, JobOptions{}))
				defer run()()
				after(5*time.Minute - time.Second)
				end := begin(f)
				after(16 * time.Second)
				end()
				after(time.Minute)
				if len(l.of("job")) != 1 || len(l.missed) > 0 {
					f.Errorf("ran %v, reported %v", l.of("job"), l.missed)
				}
			})
		})
	}
}

func TestMissedTicksAreAllCounted(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		r, run := f.runner(f.p, l.options())
		f.ok(r.Every("every", time.Minute, l.job, JobOptions{}))
		f.ok(r.Cron("cron", "* * * * *", l.job, JobOptions{}))
		f.claims(f.schedule(f.p, "every"), time.Now(), true)
		f.claims(f.schedule(f.p, "cron"), time.Now(), true)
		after(30 * day)
		stop := run()
		after(time.Second)
		stop()
		for _, m := range l.missed {
			if m.Count != 30*24*60-1 || m.Last.Sub(m.After) != 30*day-time.Minute {
				f.Errorf("reported %+v", m)
			}
		}
		if len(l.missed) != 2 {
			f.Errorf("reported %v", l.missed)
		}
	})
}

func TestStopDoesNotLoseATickThatIsBeingClaimed(t *testing.T) {
	// Reading the schedule, claiming the tick and taking the lock each take a round trip.
	const rtt = 100 * time.Millisecond
	for _, o := range []JobOptions{{}, {Overlap: true}, {CatchUp: 5}} {
		for delay := rtt / 4; delay < 4*rtt; delay += rtt / 2 {
			bubble(t, func(f *fixture) {
				var l logbook
				for _, lifetime := range []time.Duration{time.Minute + delay, 30 * time.Second} {
					r, run := f.runner(f.distantProvider(rtt), l.options())
					f.ok(r.Every("job", time.Minute, l.job, o))
					end := time.Now().Truncate(time.Minute).Add(lifetime)
					stop := run()
					after(time.Until(end))
					stop()
				}
				if len(l.of("job")) != 1 || len(l.missed) > 0 {
					f.Errorf("%+v, stopped after %v: ran %v, reported %v", o, delay, l.of("job"), l.missed)
				}
			})
		}
	}
}

func TestStopWaitsForAClaimNoLongerThanTheTimeLimit(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		r, run := f.runner(f.p, l.options())
		f.ok(r.Every("job", time.Minute, l.job, JobOptions{}))
		stop := run()
		after(time.Second)
		defer f.tap.hang()()
		after(time.Minute)
		began := time.Now()
		stop()
		if took := time.Since(began); took > f.p.limit || len(l.missed) != 1 {
			f.Fatalf("stopped after %v, reported %v", took, l.missed)
		}
		if text := l.missed[0].Err.Error(); strings.Count(text, "outcome unknown") != 1 {
			f.Errorf("reported %q", text)
		}
	})
}
