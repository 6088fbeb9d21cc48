package coordination

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// checkWrongClocksTakeNothing lets a process whose clock is right, or behind, hold everything, and one that is ahead
// try to take it.
func checkWrongClocksTakeNothing(t *testing.T, eng engine.Engine) {
	f := &fixture{T: t, ctx: t.Context()}
	ahead := f.providerOn(clock.Engine{Engine: eng, Own: offBy(time.Hour)})
	for name, off := range map[string]time.Duration{"right": 0, "behind": -time.Hour} {
		p := f.providerOn(clock.Engine{Engine: eng, Own: offBy(off)})
		const lease = 10 * time.Minute

		f.acquire(f.lockOf(p, name, LockOptions{Lease: lease}))
		_, err := f.lockOf(ahead, name, LockOptions{}).TryAcquire(f.ctx)
		f.is(err, ErrWouldBlock)

		reader, _ := p.RWLock(name, RWLockOptions{Lease: lease})
		writer, _ := ahead.RWLock(name, RWLockOptions{})
		f.read(reader)
		_, err = writer.TryAcquireWrite(f.ctx)
		f.is(err, ErrWouldBlock)

		first, err1 := p.AcquireLease(f.ctx, "lease/"+name, "a", lease)
		second, err2 := ahead.AcquireLease(f.ctx, "lease/"+name, "b", lease)
		if !first || second {
			f.Errorf("%s: the lease went to the first: %v, to the second: %v", name, first, second)
		}
		f.ok(errors.Join(err1, err2))

		rate := Rate{Limit: 1, Window: lease}
		f.allows(f.limiter(p, rate), name, 1, true)
		f.allows(f.limiter(ahead, rate), name, 1, false)
	}
}

func TestWrongClocksTakeNothingOnRqlite(t *testing.T) {
	t.Run("simulated", func(t *testing.T) {
		faketime.Test(t, func(t *testing.T) {
			c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork())
			checkWrongClocksTakeNothing(t, openRqlite(t, c.URLs(), client.WithDialContext(c.DialContext)))
		})
	})
	t.Run("real", func(t *testing.T) {
		testkit.Slow(t)
		c, err := rqlited.Start(t.Context(), rqlited.Options{Binary: testkit.Rqlited(t), Nodes: 1})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = c.Close() })
		checkWrongClocksTakeNothing(t, openRqlite(t, c.URLs()))
	})
}

func openRqlite(t *testing.T, urls []string, opts ...client.Option) engine.Engine {
	t.Helper()
	eng, err := client.Open(t.Context(), urls, opts...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = eng.Close() })
	return eng
}

func TestClockThatIsAheadTakesNoSlotsAndNoLeadership(t *testing.T) {
	bubble(t, func(f *fixture) {
		ctx, cancel := context.WithTimeout(f.ctx, 2*time.Minute)
		defer cancel()
		var owners, leaders atomic.Int64
		work := func(ctx context.Context, count *atomic.Int64) {
			if count.Add(1) > 1 {
				f.Error("two holders")
			}
			<-ctx.Done()
			count.Add(-1)
		}
		ended := make(chan error)
		for _, off := range []time.Duration{0, time.Hour} {
			p := f.providerOn(clock.Engine{Engine: several{f.tap}, Own: offBy(off)})
			slots, err := p.Slots("orders", 1, SlotsOptions{})
			f.ok(err)
			election := f.election(p, ElectionOptions{})
			go func() { ended <- slots.Run(ctx, func(ctx context.Context, _ *Slot) { work(ctx, &owners) }) }()
			go func() {
				ended <- election.Lead(ctx, func(ctx context.Context, _ Term) error { work(ctx, &leaders); return nil })
			}()
			after(time.Second)
		}
		for range 4 {
			f.is(<-ended, context.DeadlineExceeded)
		}
	})
}

// electing is an engine whose first read of the clock takes 5 s, either before or after the server looks.
type electing struct {
	engine.Engine
	isLateToLook bool
	reads        *atomic.Int64
}

func (e electing) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	switch isFirst := stmts[0].Name == "clock" && e.reads.Add(1) == 1; {
	case isFirst && e.isLateToLook:
		after(5 * time.Second)
	case isFirst:
		defer after(5 * time.Second)
	}
	return e.Engine.Query(ctx, level, stmts)
}

func TestSlowResponseLeavesNoClockWrong(t *testing.T) {
	for off, wantReads := range map[time.Duration]int64{-time.Hour: 2, 0: 1, time.Hour: 2} {
		for _, isLateToLook := range []bool{false, true} {
			bubble(t, func(f *fixture) {
				var reads atomic.Int64
				p := f.providerOn(clock.Engine{Engine: electing{several{f.tap}, isLateToLook, &reads}, Own: offBy(off)})
				held := f.acquire(f.lockOf(p, "job", LockOptions{}))
				if wrong := time.Until(time.UnixMicro(held.Token())); wrong.Abs() > time.Millisecond || reads.Load() != wantReads {
					f.Errorf("a clock that was off by %v is off by %v after %d reads", off, wrong, reads.Load())
				}
			})
		}
	}
}
