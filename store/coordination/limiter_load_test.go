package coordination

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/store/engine"
)

func TestLimiterHoldsItsRateBetweenUnequalProcesses(t *testing.T) {
	for name, open := range map[string]func(f *fixture) *Provider{
		"further away": func(f *fixture) *Provider { return f.distantProvider(40 * time.Millisecond) },
		"behind": func(f *fixture) *Provider {
			return f.providerOn(clock.Engine{Engine: f.tap, Own: offBy(-50 * time.Millisecond)})
		},
	} {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(f *fixture) {
				var allowed atomic.Int64
				var callers sync.WaitGroup
				providers := []*Provider{f.p, open(f)}
				end := time.Now().Add(time.Second)
				for _, p := range providers {
					l := f.limiter(p, Rate{Limit: 100, Window: time.Second, Burst: 10})
					callers.Go(func() {
						for ; time.Now().Before(end); after(3 * time.Millisecond) {
							d, err := l.Allow(f.ctx, "k", 1)
							f.ok(err)
							if d.Allowed {
								allowed.Add(1)
							}
						}
					})
				}
				callers.Wait()
				if n := allowed.Load(); n < 105 || n > 115 {
					f.Errorf("%d calls were allowed in a second, want 10 at once and 100 more", n)
				}
			})
		})
	}
}

func TestRefusalTakesOneRequestAndSaysWhenToRetry(t *testing.T) {
	bubble(t, func(f *fixture) {
		const rtt = 20 * time.Millisecond
		l := f.limiter(f.distantProvider(rtt), Rate{Limit: 1, Window: 30 * time.Millisecond})
		f.allows(l, "k", 1, true)
		began := time.Now()
		d := f.allows(l, "k", 1, false)
		if took := time.Since(began); took != rtt || d.RetryAfter != 10*time.Millisecond {
			f.Errorf("after %v: %+v", took, d)
		}
	})
}

func TestConcurrentCallsForOneKeyShareStatements(t *testing.T) {
	bubble(t, func(f *fixture) {
		const calls, burst = 4000, 700
		l := f.limiter(f.distantProvider(20*time.Millisecond), Rate{Limit: burst, Window: 24 * time.Hour})
		f.tap.spoil(nil)
		decisions := make([]Decision, calls)
		var callers sync.WaitGroup
		for i := range calls {
			callers.Go(func() {
				var err error
				decisions[i], err = l.Allow(f.ctx, "k", 1)
				f.ok(err)
			})
		}
		callers.Wait()
		remaining := make(map[int64]int)
		for _, d := range decisions {
			if d.Allowed {
				remaining[d.Remaining]++
			} else if d.Remaining != 0 || d.RetryAfter <= 0 {
				f.Fatalf("refused with %+v", d)
			}
		}
		for n := range int64(burst) {
			if remaining[n] != 1 || len(remaining) != burst {
				f.Fatalf("%d callers were told that %d remain, among %d answers", remaining[n], n, len(remaining))
			}
		}
		if n := f.tap.statements(); n > 20 {
			f.Errorf("%d statements for %d calls", n, calls)
		}
	})
}

// limited is a database that runs one request at a time, and takes a while for each statement.
type limited struct {
	engine.Engine
	busy chan struct{}
}

func (e limited) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	e.busy <- struct{}{}
	defer func() { <-e.busy }()
	after(time.Duration(len(stmts)) * 3 * time.Millisecond)
	return e.Engine.Exec(ctx, stmts)
}

func TestLeaderKeepsItsLeaseBesideAnOverloadedLimiter(t *testing.T) {
	bubble(t, func(f *fixture) {
		p := f.providerOn(limited{f.tap, make(chan struct{}, 1)})
		l := f.limiter(p, Rate{Limit: 1, Window: time.Hour})
		ctx, cancel := context.WithTimeout(f.ctx, 12*time.Second)
		defer cancel()
		var callers sync.WaitGroup
		defer callers.Wait()
		_ = f.election(p, ElectionOptions{}).Lead(ctx, func(leading context.Context, _ Term) error {
			for i := range 2000 {
				callers.Go(func() {
					for ctx.Err() == nil {
						_, _ = l.Allow(ctx, fmt.Sprint(i), 1) // some time out
					}
				})
			}
			<-leading.Done()
			if ctx.Err() == nil {
				f.Error("the leadership ended:", context.Cause(leading))
				cancel()
			}
			return nil
		})
	})
}
