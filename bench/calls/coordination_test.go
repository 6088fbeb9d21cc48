//go:build extra

package calls

import (
	"context"
	"time"

	"github.com/quorate/quorate/store/coordination"
)

func coordinationCalls(m *meter) {
	ctx, p := m.Context(), must(coordination.New(m.Context(), m.far))
	m.Cleanup(func() { check(p.Close(context.Background())) })

	cache, value := must(p.Cache("c", coordination.CacheOptions{})), []byte(m.value)
	load := func(context.Context) ([]byte, error) { return value, nil }
	m.sizedRow("coordination.Cache.Set", func(i int) error { return cache.Set(ctx, id("k", i), value, time.Hour, id("tag", i)) })
	m.row("coordination.Cache.SetMany", func(i int) error { return cache.SetMany(ctx, map[string][]byte{id("m", i): value}, time.Hour) })
	m.sizedRow("coordination.Cache.Get", func(i int) error { return errOf2(cache.Get(ctx, id("k", i))) })
	m.row("coordination.Cache.GetMany", func(i int) error { return errOf(cache.GetMany(ctx, id("k", i), id("m", i))) })
	m.row("coordination.Cache.GetOrSet", func(i int) error { return errOf(cache.GetOrSet(ctx, id("new", i), time.Hour, load)) })
	m.row("coordination.Cache.Delete", func(i int) error { return cache.Delete(ctx, id("m", i)) })
	m.row("coordination.Cache.DeleteTags", func(i int) error { return cache.DeleteTags(ctx, id("tag", i)) })
	m.row("coordination.Cache.Clear", func(i int) error { return must(p.Cache(id("c", i), coordination.CacheOptions{})).Clear(ctx) })

	limiter := must(p.Limiter("l", coordination.Rate{Limit: 10, Window: time.Hour}))
	m.row("coordination.Limiter.Allow", func(i int) error { return errOf(limiter.Allow(ctx, id("k", i), 1)) })
	m.row("coordination.Limiter.Peek", func(i int) error { return errOf(limiter.Peek(ctx, id("k", i))) })
	m.row("coordination.Limiter.Reset", func(i int) error { return limiter.Reset(ctx, id("k", i)) })

	var held [subjects]*coordination.Held
	lock := func(i int) *coordination.Lock {
		return must(p.Lock(id("l", i), coordination.LockOptions{Lease: time.Hour}))
	}
	m.row("coordination.Lock.Acquire", func(i int) error { return into(&held[i])(lock(i).Acquire(ctx)) })
	m.row("coordination.Lock.State", func(i int) error { return errOf(lock(i).State(ctx)) })
	m.row("coordination.Held.Renew", func(i int) error { return held[i].Renew(ctx) })
	m.row("coordination.Held.Release", func(i int) error { return held[i].Release(ctx) })
	m.row("coordination.Lock.TryAcquire", func(i int) error { return errOf(lock(i).TryAcquire(ctx)) })

	var readers [subjects]*coordination.ReadHeld
	var writers [subjects]*coordination.WriteHeld
	rw := func(i int) *coordination.RWLock {
		return must(p.RWLock(id("rw", i), coordination.RWLockOptions{Lease: time.Hour}))
	}
	m.row("coordination.RWLock.AcquireWrite", func(i int) error { return into(&writers[i])(rw(i).AcquireWrite(ctx)) })
	m.row("coordination.WriteHeld.Renew", func(i int) error { return writers[i].Renew(ctx) })
	m.row("coordination.WriteHeld.Release", func(i int) error { return writers[i].Release(ctx) })
	m.row("coordination.RWLock.TryAcquireWrite", func(i int) error { return into(&writers[i])(rw(i).TryAcquireWrite(ctx)) })
	m.row("coordination.WriteHeld.Downgrade", func(i int) error { return into(&readers[i])(writers[i].Downgrade(ctx)) })
	m.row("coordination.ReadHeld.Renew", func(i int) error { return readers[i].Renew(ctx) })
	m.row("coordination.ReadHeld.Release", func(i int) error { return readers[i].Release(ctx) })
	m.row("coordination.RWLock.AcquireRead", func(i int) error { return errOf(rw(i).AcquireRead(ctx)) })
	m.row("coordination.RWLock.TryAcquireRead", func(i int) error { return errOf(rw(i).TryAcquireRead(ctx)) })
	m.row("coordination.RWLock.State", func(i int) error { return errOf(rw(i).State(ctx)) })

	m.row("coordination.Provider.AcquireLease", func(i int) error { return errOf(p.AcquireLease(ctx, id("lease", i), "me", time.Hour)) })
	m.row("coordination.Provider.ReleaseLease", func(i int) error { return p.ReleaseLease(ctx, id("lease", i), "me") })

	schedule := func(i int) *coordination.Schedule { return must(p.Schedule(id("s", i))) }
	m.row("coordination.Schedule.Claim", func(i int) error { return errOf(schedule(i).Claim(ctx, time.Now())) })
	m.row("coordination.Schedule.LastFired", func(i int) error { return errOf2(schedule(i).LastFired(ctx)) })

	election := func(i int) *coordination.Election {
		return must(p.Election(id("e", i), coordination.ElectionOptions{}))
	}
	m.row("coordination.Election.Leader", func(i int) error { return errOf2(election(i).Leader(ctx)) })
}
