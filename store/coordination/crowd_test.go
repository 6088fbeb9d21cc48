package coordination

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

func TestReadersBehindAWriterEnterTogether(t *testing.T) {
	bubble(t, func(f *fixture) {
		w := f.write(f.rwlock(RWLockOptions{}))
		p := f.distantProvider(20 * time.Millisecond)
		began := time.Now()
		var readers sync.WaitGroup
		for range 500 {
			readers.Go(func() { f.read(f.rwlockOf(p, RWLockOptions{})) })
		}
		after(time.Second)
		f.ok(w.Release(f.ctx))
		readers.Wait()
		if took := time.Since(began); took > 1300*time.Millisecond {
			f.Errorf("the last reader entered after %v", took)
		}
	})
}

// scanning counts the statements that go through the tokens which have left a read-write lock.
type scanning struct {
	engine.Engine
	scans *atomic.Int64
}

func (e scanning) count(ctx context.Context, stmts []engine.Statement) {
	for _, s := range stmts {
		if !strings.Contains(s.SQL, "FROM quorate_rwlock_holders WHERE name") {
			continue
		}
		s.SQL = "EXPLAIN QUERY PLAN " + strings.Replace(s.SQL, "DELETE", "SELECT *", 1)
		plan, err := e.Engine.Query(ctx, engine.Linearizable, []engine.Statement{s})
		if err != nil || !strings.Contains(fmt.Sprint(plan[0].Row(0)), "kind") {
			e.scans.Add(1)
		}
	}
}

func (e scanning) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.count(ctx, stmts)
	return e.Engine.Exec(ctx, stmts)
}

func (e scanning) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	e.count(ctx, stmts)
	return e.Engine.Query(ctx, level, stmts)
}

func TestReleasedReadersAreRarelyScanned(t *testing.T) {
	bubble(t, func(f *fixture) {
		var scans atomic.Int64
		l := f.rwlockOf(f.providerOn(scanning{f.tap, &scans}), RWLockOptions{Lease: time.Second})
		for range 4 * 50 {
			f.ok(f.read(l).Release(f.ctx))
			_, err := l.State(f.ctx)
			f.ok(err)
			after(time.Second / 50)
		}
		if n, rows := scans.Load(), f.count("quorate_rwlock_holders"); n > 5 || rows > 2*50 {
			f.Errorf("%d scans in 4 s have left %d rows", n, rows)
		}
	})
}

func TestWaitersGetTheirTurnBesideAProcessThatReacquiresAtOnce(t *testing.T) {
	for kind, hog := range rivals {
		t.Run(kind, func(t *testing.T) {
			inBubble(t, func(f *fixture) {
				ctx, cancel := context.WithTimeout(f.ctx, 10*time.Second)
				var writing, reading, turns atomic.Int64
				var hogging, waiters sync.WaitGroup
				for range 2 { // One always waits when the other releases.
					acquire := acquirers[hog](f, f.p)
					hogging.Go(func() {
						for {
							h, err := acquire(ctx, untilFree)
							if err != nil {
								return
							}
							if turns.Add(1); writing.Add(1) > 1 || reading.Load() > 0 {
								f.Error("two holders")
							}
							retry.Sleep(ctx, 300*time.Millisecond)
							writing.Add(-1)
							f.ok(h.Release(f.ctx))
						}
					})
				}
				after(time.Millisecond)
				p := f.distantProvider(20*time.Millisecond, f.sameClock)
				for range 10 {
					waiters.Go(func() {
						h, err := acquirers[kind](f, p)(ctx, untilFree)
						if err != nil {
							f.Error(err)
							return
						}
						if reading.Add(1) > 1 && kind != "read lock" || writing.Load() > 0 {
							f.Error("two holders")
						}
						after(20 * time.Millisecond)
						reading.Add(-1)
						f.ok(h.Release(f.ctx))
					})
				}
				waiters.Wait()
				before := turns.Load()
				after(time.Second)
				if turns.Load() == before {
					f.Error("the first process never got the lock back")
				}
				cancel()
				hogging.Wait()
			})
		})
	}
}

func TestWaiterThatIsNextAndLeavesDelaysOthersOnlyBriefly(t *testing.T) {
	for how, delay := range map[string]time.Duration{"gives up": 0, "dies": 1500 * time.Millisecond} {
		t.Run(how, func(t *testing.T) {
			inBubble(t, func(f *fixture) {
				l, other := f.lock("job", LockOptions{}), f.provider(f.sameClock)
				h := f.acquire(l)
				ctx, cancel := context.WithCancel(f.ctx)
				var waiter sync.WaitGroup
				waiter.Go(func() {
					_, err := f.lockOf(other, "job", LockOptions{}).Acquire(ctx)
					if err == nil {
						f.Error("the waiter has got a lock that was never free")
					}
				})
				after(time.Second)
				f.ok(h.Release(f.ctx))
				h = f.acquire(l)
				after(time.Second)
				if how == "dies" {
					f.ok(other.Close(f.ctx))
				}
				cancel()
				waiter.Wait()
				after(time.Millisecond)
				f.ok(h.Release(f.ctx))
				began := time.Now()
				f.acquire(l)
				if took := time.Since(began); took > delay {
					f.Errorf("the lock was closed for %v", took)
				}
			})
		})
	}
}
