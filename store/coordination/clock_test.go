package coordination

import (
	"context"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// skewed sets the clock of a provider ahead, or back.
func skewed(ahead *atomic.Int64) Option {
	return func(o *options) {
		o.clock = func() int64 { return time.Now().Add(time.Duration(ahead.Load())).UnixMicro() }
	}
}

// wrong is a provider whose clock a test sets ahead or back.
func (f *fixture) wrong(by time.Duration) (*Provider, *atomic.Int64) {
	f.Helper()
	ahead := new(atomic.Int64)
	ahead.Store(int64(by))
	return f.provider(skewed(ahead)), ahead
}

const day = 24 * time.Hour

// TestCO13_ClockThatWasADayAheadDoesNotStopAJob: one process's clock is a day ahead for three
// seconds; the job goes on in all processes, and misses no tick.
func TestCO13_ClockThatWasADayAheadDoesNotStopAJob(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		bad, ahead := f.wrong(0)
		for _, p := range []*Provider{f.p, bad} {
			r, run := f.runner(p, l.options())
			f.ok(r.Every("job", 5*time.Minute, l.job, JobOptions{}))
			defer run()()
		}
		after(time.Hour + 5*time.Minute - time.Second) // a tick is near, so that everybody wakes
		ahead.Store(int64(day))
		after(3 * time.Second)
		ahead.Store(0)
		if runs := len(l.of("job")); runs < 12 {
			t.Fatalf("%d runs in the first hour", runs)
		}
		began := time.Now()
		after(time.Hour)
		runs := 0
		for _, due := range l.of("job") {
			if due.After(began) && !due.After(time.Now()) {
				runs++
			}
		}
		if runs != 12 {
			t.Errorf("%d runs in the hour after the clock was wrong, want 12", runs)
		}
	})
}

// TestCO13_ClaimFarAheadDoesNotCount: a claim far ahead of the engine's clock is refused, and one
// that got into the table all the same does not outlast the next look, which logs it.
func TestCO13_ClaimFarAheadDoesNotCount(t *testing.T) {
	bubble(t, func(f *fixture) {
		var log testkit.Buffer
		s := f.schedule(f.provider(WithLogger(slog.New(slog.NewTextHandler(&log, nil)))), "report")
		f.claims(s, noon, true)
		f.claims(s, time.Now().Add(2*time.Minute), false)
		f.foreign("UPDATE quorate_schedules SET fired=fired+?1", engine.Int(micros(30*day)))
		f.claims(s, time.Now(), false) // it may have been claimed before
		after(time.Second)
		f.claims(s, time.Now(), true)
		if text := log.String(); strings.Count(text, "a clock was wrong") != 1 || !strings.Contains(text, "schedule=report") {
			t.Errorf("logged %q", text)
		}
	})
}

// TestCO13_HolderThatCrashedWithAWrongClockBlocksForOneLease: and no longer, whoever wants what
// it held.
func TestCO13_HolderThatCrashedWithAWrongClockBlocksForOneLease(t *testing.T) {
	for name, take := range map[string]func(f *fixture, p *Provider, lease time.Duration) (again func(ctx context.Context) error){
		"lock": func(f *fixture, p *Provider, lease time.Duration) func(context.Context) error {
			f.acquire(f.lockOf(p, "job", LockOptions{Lease: lease}))
			return func(ctx context.Context) error {
				_, err := f.lock("job", LockOptions{}).Acquire(ctx)
				return err
			}
		},
		"write lock": func(f *fixture, p *Provider, lease time.Duration) func(context.Context) error {
			l, err := p.RWLock("doc", RWLockOptions{Lease: lease})
			f.ok(err)
			f.write(l)
			return func(ctx context.Context) error {
				_, err := f.rwlock(RWLockOptions{}).AcquireRead(ctx)
				return err
			}
		},
		"read lock": func(f *fixture, p *Provider, lease time.Duration) func(context.Context) error {
			l, err := p.RWLock("doc", RWLockOptions{Lease: lease})
			f.ok(err)
			f.read(l)
			return func(ctx context.Context) error {
				_, err := f.rwlock(RWLockOptions{}).AcquireWrite(ctx)
				return err
			}
		},
		"election": func(f *fixture, p *Provider, lease time.Duration) func(context.Context) error {
			f.stands(f.election(p, ElectionOptions{Lease: lease}), 0)
			e := f.election(f.p, ElectionOptions{Lease: lease})
			return func(ctx context.Context) error {
				return e.Lead(ctx, func(context.Context, Term) error { return nil })
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				const lease = 30 * time.Second
				bad, _ := f.wrong(time.Hour)
				again := take(f, bad, lease)
				ctx, cancel := context.WithTimeout(f.ctx, 2*lease)
				defer cancel()
				began := time.Now()
				if err := again(ctx); err != nil {
					t.Errorf("after %v: %v", time.Since(began), err)
				}
				if took := time.Since(began); took < lease {
					t.Errorf("taken over after %v, which is less than the lease", took)
				}
			})
		})
	}
}

// TestCO13_HolderWhoseClockIsSetBackKnowsWhenItLoses: where clocks are not shared, two never
// hold the lock at once.
func TestCO13_HolderWhoseClockIsSetBackKnowsWhenItLoses(t *testing.T) {
	bubble(t, func(f *fixture) {
		const lease = 30 * time.Second
		ahead := new(atomic.Int64)
		bad := f.providerOn(several{f.tap}, skewed(ahead))
		h := f.acquire(f.lockOf(bad, "job", LockOptions{Lease: lease, KeepAlive: true}))
		e := f.election(bad, ElectionOptions{Lease: lease})
		ctx, cancel := context.WithCancel(f.ctx)
		led := make(chan time.Time, 1)
		go func() {
			_ = e.Lead(ctx, func(ctx context.Context, _ Term) error {
				<-ctx.Done()
				led <- time.Now()
				cancel()
				return nil
			})
		}()
		after(time.Second)
		ahead.Store(-int64(time.Hour))
		set := time.Now()
		other := f.acquire(f.lock("job", LockOptions{KeepAlive: true}))
		if h.Valid() {
			t.Error("two hold the lock")
		}
		f.ok(other.Release(f.ctx))
		select {
		case at := <-led:
			if took := at.Sub(set); took >= lease {
				t.Errorf("led for %v after the clock was set back, want less than the lease", took)
			}
		case <-time.After(lease):
			t.Error("still leads")
			cancel()
		}
	})
}

// TestCO13_CachedValueOfAWrongClockEnds: a value that was set for a minute by a clock that was a
// day ahead does not live for a day.
func TestCO13_CachedValueOfAWrongClockEnds(t *testing.T) {
	bubble(t, func(f *fixture) {
		bad, _ := f.wrong(day)
		f.set(f.cache(bad, "prices", CacheOptions{}), "k", "old", time.Minute)
		f.ok(bad.Close(f.ctx)) // or it would sweep the value away
		after(2 * time.Minute)
		c := f.cache(f.p, "prices", CacheOptions{StaleFor: time.Hour})
		f.has(c, map[string]string{"k": ""})
		v, err := c.GetOrSet(f.ctx, "k", time.Minute, func(context.Context) ([]byte, error) { return []byte("new"), nil })
		if string(v) != "new" || err != nil {
			t.Errorf("got %q, %v", v, err)
		}
		f.has(c, map[string]string{"k": "new"})
	})
}

// TestCO13_NobodyRepairsWhatIsRightWhereClocksDiffer: each process has a clock of its own, and
// one is two hours behind. It may not take the others' ticks for damage, or they ran twice.
func TestCO13_NobodyRepairsWhatIsRightWhereClocksDiffer(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		behind := new(atomic.Int64)
		for _, p := range []*Provider{f.providerOn(several{f.tap}), f.providerOn(several{f.tap}), f.providerOn(several{f.tap}, skewed(behind))} {
			r, run := f.runner(p, l.options())
			f.ok(r.Every("job", 5*time.Minute, l.job, JobOptions{}))
			defer run()()
		}
		after(time.Hour + time.Second)
		behind.Store(-int64(2 * time.Hour))
		after(4 * time.Hour)
		behind.Store(0)
		after(time.Hour)
		ran := make(map[time.Time]int)
		for _, due := range l.of("job") {
			if ran[due]++; ran[due] > 1 {
				t.Errorf("%v ran %d times", due, ran[due])
			}
		}
		if len(ran) != 6*12 {
			t.Errorf("%d ticks of 72 ran", len(ran))
		}
	})
}

// TestCO13_JobGoesOnWhereClocksDiffer: after a clock that was a day ahead for three seconds, the
// job goes on once it is clear that nobody else claims its ticks.
func TestCO13_JobGoesOnWhereClocksDiffer(t *testing.T) {
	bubble(t, func(f *fixture) {
		var l logbook
		ahead := new(atomic.Int64)
		for _, p := range []*Provider{f.providerOn(several{f.tap}), f.providerOn(several{f.tap}, skewed(ahead))} {
			r, run := f.runner(p, l.options())
			f.ok(r.Every("job", 5*time.Minute, l.job, JobOptions{}))
			defer run()()
		}
		after(time.Hour - time.Second)
		ahead.Store(int64(day))
		after(31 * time.Second) // until it looks
		ahead.Store(0)
		wrong := len(l.of("job"))
		after(time.Hour)
		if ran := len(l.of("job")) - wrong; ran < 9 || ran > 12 {
			t.Errorf("%d of 12 ticks ran in the hour after the clock was wrong", ran)
		}
	})
}
