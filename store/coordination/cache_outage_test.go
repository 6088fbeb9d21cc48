package coordination

import (
	"cmp"
	"context"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// delayed is an engine that delays each request by a time that a test may change.
type delayed struct {
	engine.Engine
	delay atomic.Int64
}

func (e *delayed) set(d time.Duration) { e.delay.Store(int64(d)) }

func (e *delayed) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	retry.Sleep(ctx, time.Duration(e.delay.Load()))
	return e.Engine.Query(ctx, level, stmts)
}

func (e *delayed) Exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	retry.Sleep(ctx, time.Duration(e.delay.Load()))
	return e.Engine.Exec(ctx, stmts)
}

func (f *fixture) delayedCache(o CacheOptions) (*Cache, *delayed) {
	eng := &delayed{Engine: f.tap}
	return f.cache(f.providerOn(eng), "outage", o), eng
}

// getsWithin checks what a call with a deadline returns for the key "k". An empty want stands for the deadline's error.
func (f *fixture) getsWithin(d time.Duration, c *Cache, want string, load func(context.Context) ([]byte, error)) {
	f.Helper()
	ctx, cancel := context.WithTimeout(f.ctx, d)
	defer cancel()
	began := time.Now()
	got, err := c.GetOrSet(ctx, "k", time.Minute, load)
	if took := time.Since(began); string(got) != want || took > d+500*time.Millisecond {
		f.Errorf("got %q, %v after %v, want %q", got, err, took, want)
	}
	if want == "" {
		f.is(err, context.DeadlineExceeded)
	}
}

func hanging(ctx context.Context) ([]byte, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestUnreadableCacheRunsOneFreshLoadAtATime(t *testing.T) {
	bubble(t, func(f *fixture) {
		c := f.cache(f.p, "outage", CacheOptions{})
		f.tap.blind(errDown)
		var origin, loads, running, overlaps atomic.Int64
		load := func(context.Context) ([]byte, error) {
			loads.Add(1)
			overlaps.Add(running.Add(1) - 1)
			defer running.Add(-1)
			read := origin.Load()
			after(time.Second)
			return strconv.AppendInt(nil, read, 10), nil
		}
		var callers sync.WaitGroup
		for range 200 {
			callers.Go(func() {
				written := origin.Add(1)
				got, err := c.GetOrSet(f.ctx, "k", time.Minute, load)
				if n, _ := strconv.ParseInt(string(got), 10, 64); err != nil || n < written {
					f.Errorf("got %q, %v after writing %d to the origin", got, err, written)
				}
			})
			after(7 * time.Millisecond)
		}
		callers.Wait()
		if loads.Load() != 3 || overlaps.Load() != 0 || len(c.p.flights.running) != 0 {
			f.Errorf("%d loads, %d overlaps, %d left", loads.Load(), overlaps.Load(), len(c.p.flights.running))
		}
	})
}

func TestUnreadableCacheHandsTheLoadOfALeavingCallerOn(t *testing.T) {
	bubble(t, func(f *fixture) {
		c, eng := f.delayedCache(CacheOptions{})
		eng.set(time.Hour)
		var first sync.WaitGroup
		first.Go(func() { f.getsWithin(3*time.Second, c, "", hanging) })
		f.getsWithin(4*time.Second, c, "origin", value("origin"))
		first.Wait()
	})
}

func TestSilentDatabaseLeavesTimeForTheOrigin(t *testing.T) {
	bubble(t, func(f *fixture) {
		c, eng := f.delayedCache(CacheOptions{Cluster: true})
		f.set(c, "k", "cached", time.Hour)
		eng.set(time.Hour)
		f.getsWithin(3*time.Second, c, "origin", value("origin"))
		f.getsWithin(100*time.Millisecond, c, "origin", value("origin"))

		// Once the database has responded again, it may take most of a short deadline.
		eng.set(80 * time.Millisecond)
		after(time.Minute)
		f.has(c, map[string]string{"k": "cached"})
		f.getsWithin(100*time.Millisecond, c, "cached", value("origin"))
	})
}

func TestDatabaseThatFallsSilentDuringALoadDoesNotWithholdItsResult(t *testing.T) {
	bubble(t, func(f *fixture) {
		c, eng := f.delayedCache(CacheOptions{Cluster: true})
		var callers sync.WaitGroup
		for range 3 {
			callers.Go(func() {
				f.getsWithin(3*time.Second, c, "origin", func(context.Context) ([]byte, error) {
					after(100 * time.Millisecond)
					eng.set(time.Hour)
					return []byte("origin"), nil
				})
			})
		}
		callers.Wait()
	})
}

func TestStaleValueWhenTheOriginHangsUntilTheDeadline(t *testing.T) {
	for name, test := range map[string]struct {
		meanwhile func(*fixture, *Cache, *delayed)
		want      string
	}{
		"distant database": {func(_ *fixture, _ *Cache, eng *delayed) { eng.set(100 * time.Millisecond) }, "stale"},
		"silent database":  {func(_ *fixture, _ *Cache, eng *delayed) { eng.set(time.Hour) }, ""},
		"invalidated":      {func(f *fixture, c *Cache, _ *delayed) { f.ok(c.Delete(f.ctx, "k")) }, ""},
	} {
		for scope, cluster := range map[string]bool{"process": false, "cluster": true} {
			t.Run(name+"/"+scope, func(t *testing.T) {
				bubble(t, func(f *fixture) {
					c, eng := f.delayedCache(CacheOptions{StaleFor: time.Hour, Cluster: cluster})
					f.set(c, "k", "stale", time.Second)
					after(time.Second)
					var callers sync.WaitGroup
					// The first caller begins the load, the second gives up before it, and the third after it.
					for _, deadline := range []time.Duration{3 * time.Second, time.Second, 5 * time.Second} {
						callers.Go(func() { f.getsWithin(deadline, c, test.want, hanging) })
						after(time.Millisecond)
					}
					test.meanwhile(f, c, eng)
					callers.Wait()
				})
			})
		}
	}
}

func TestSlowDatabaseStillServesHits(t *testing.T) {
	bubble(t, func(f *fixture) {
		c, eng := f.delayedCache(CacheOptions{})
		f.set(c, "k", "cached", time.Hour)
		eng.set(2 * time.Second)
		failing := func(context.Context) ([]byte, error) { return nil, errDown }
		for _, origin := range []func(context.Context) ([]byte, error){hanging, failing} {
			began := time.Now()
			f.getsWithin(3*time.Second, c, "cached", origin)
			if took := time.Since(began); took >= 3*time.Second {
				f.Errorf("the hit took %v", took)
			}
		}
	})
}

// narrow is an engine whose responses take a microsecond for each byte.
type narrow struct{ engine.Engine }

func (e narrow) Query(ctx context.Context, level engine.Consistency, stmts []engine.Statement) ([]engine.Result, error) {
	results, err := e.Engine.Query(ctx, level, stmts)
	for _, res := range results {
		for _, v := range res.Values {
			retry.Sleep(ctx, time.Duration(v.Size())*time.Microsecond)
		}
	}
	return results, cmp.Or(err, ctx.Err())
}

func TestLargeStaleValueIsConfirmedWithoutReadingItAgain(t *testing.T) {
	bubble(t, func(f *fixture) {
		c := f.cache(f.providerOn(narrow{f.tap}), "outage", CacheOptions{StaleFor: time.Hour})
		page := strings.Repeat("x", 600_000)
		f.set(c, "k", page, time.Second)
		after(time.Second)
		f.getsWithin(3*time.Second, c, page, hanging)
	})
}
