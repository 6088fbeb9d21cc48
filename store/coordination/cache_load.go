package coordination

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// GetOrSet returns a key's value. If the value is missing, it calls load, and stores the result
// with the given ttl and tags. Only one of the concurrent callers in this process calls load, or
// one across all processes with [CacheOptions.Cluster]. All wait for its result until their ctx
// ends.
//
// load runs on a goroutine of its own, and its context has the values of ctx. It may outlast the
// call, so that a slow value is still stored: its context ends a minute after ctx, or sooner if the
// provider is closed. A panic in load is logged, and repeated in its caller if that still waits.
//
// The result is returned but not stored if, while load runs, any process sets or deletes the key,
// deletes one of its tags, or clears the cache. The same applies if load takes more than half an
// hour, the result is too large, or the database is unavailable.
//
// If load fails, all waiting callers get its error. They get the previous value instead if that
// expired less than [CacheOptions.StaleFor] ago, and the database confirms that it has not been
// invalidated. The same applies to a caller whose deadline passes: it gets the previous value at
// most 500 ms after the deadline. The only other errors are [ErrInvalid] and the context's error.
//
// While the database cannot be read, each process runs one load at a time for a key, which ends with
// its caller. Invalidations cannot be seen then, so a caller shares only a load that began after its
// own call, and may have to wait for an earlier load too. Once the database has not responded for a
// second, GetOrSet begins to load after half of the time until ctx's deadline. If the cached value
// still arrives, the load is cancelled. Without a deadline, GetOrSet waits for the database up to the
// provider's time limit.
func (c *Cache) GetOrSet(ctx context.Context, key string, ttl time.Duration, load func(ctx context.Context) ([]byte, error), tags ...string) ([]byte, error) {
	if err := cmp.Or(c.checkSet(ttl, tags), checkText("key", key)); err != nil {
		return nil, err
	}
	if load == nil {
		return nil, invalid("load", "is nil")
	}
	var seen entry
	value, err := c.getOrLoad(ctx, key, &seen, ttl, load, tags)
	ranOutOfTime := err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded)
	if !ranOutOfTime {
		return value, err
	}
	overtime, cancel := context.WithTimeout(context.WithoutCancel(ctx), staleGrace)
	defer cancel()
	return c.staleOr(overtime, key, &seen, tags, err)
}

// staleGrace is how long after a caller's deadline the database may take to confirm a stale value.
const staleGrace = 500 * time.Millisecond

// getOrLoad is the part of GetOrSet that ends with ctx. It leaves the last entry that it has read in seen.
func (c *Cache) getOrLoad(ctx context.Context, key string, seen *entry, ttl time.Duration, load func(context.Context) ([]byte, error), tags []string) ([]byte, error) {
	earlierLoads := c.p.flights.begun.Load()
	reading, stopReading := context.WithCancel(ctx)
	defer stopReading()
	for {
		e, late, err := c.peekOrTimeOut(reading, key, tags)
		if err != nil {
			if ctx.Err() != nil {
				return nil, err
			}
			c.warn("coordination: failed to read the cache; computing the value instead", err)
			return late.race(ctx, func(ctx context.Context) ([]byte, error) {
				return c.loadUnread(ctx, key, earlierLoads, load)
			})
		}
		*seen = e
		early := e.live()
		if early && !c.shouldRefreshEarly(&e) {
			return e.value, nil
		}
		f, isOwner := c.p.flights.join(flightKey{cache: c.name, key: key, version: e.version, mark: e.mark})
		switch {
		case isOwner:
			tags := slices.Clone(tags) // The flight may outlive the call.
			c.launch(ctx, f, func(computing context.Context) { c.compute(computing, ctx, f, &e, ttl, load, tags) })
		case early:
			return e.value, nil // another caller is refreshing the value
		}
		switch err := c.await(ctx, f); {
		case err != nil:
			return nil, err
		case f.isResolved():
			return slices.Clone(f.value), f.err
		case isOwner && f.panicked != nil:
			panic(f.panicked)
		case isOwner:
			runtime.Goexit() // load has called Goexit
		}
	}
}

// shouldRefreshEarly decides at random whether to refresh a value that has not expired: see
// [CacheOptions.EarlyRefresh].
func (c *Cache) shouldRefreshEarly(e *entry) bool {
	beta := c.opts.EarlyRefresh
	return beta > 0 && e.took > 0 && float64(e.remaining) <= -float64(e.took)*beta*math.Log(1-rand.Float64())
}

// peek reads the key and the marks of the tags.
func (c *Cache) peek(ctx context.Context, key string, tags []string) (entry, error) {
	return c.readEntry(ctx, key, c.getStatement(key), tags)
}

// readEntry runs a statement that selects an entry, and also reads the marks of the tags.
func (c *Cache) readEntry(ctx context.Context, key string, get engine.Statement, tags []string) (entry, error) {
	res, err := c.readShared(ctx, readKey{c.name, key, get.SQL, strings.Join(tags, "\x00")}, get, c.marksStatement(tags))
	if err != nil {
		return entry{}, err
	}
	e, err := c.entry(&res[0])
	if err != nil {
		return entry{}, err
	}
	mark, ok := res[1].Fields(0, 1)[0].Int()
	if !ok {
		return entry{}, &Error{"read cache", c.name, errStored}
	}
	e.mark = mark
	return e, nil
}

// compute computes a value to replace seen, which is missing, has expired or is about to expire. It resolves f before
// it stores the result, so that callers need not wait for the write. caller is the context of the call that began the
// flight.
func (c *Cache) compute(ctx, caller context.Context, f *flight, seen *entry, ttl time.Duration, load func(context.Context) ([]byte, error), tags []string) {
	key := f.id.key
	if c.opts.Cluster {
		held, found, err := c.lockKey(ctx, key, seen, tags)
		switch {
		case found != nil:
			f.resolve(ctx, found.value, nil)
			return
		case err == nil:
			defer func() {
				if err := held.Release(context.WithoutCancel(ctx)); err != nil {
					c.warn("coordination: the lock of a cached key was not released", err)
				}
			}()
		case ctx.Err() != nil:
			return
		default:
			c.warn("coordination: failed to lock a cache key; other processes may compute its value too", err)
		}
	}
	// Another caller may have stored the value since seen was read.
	reading, cancel := c.forOptionalRequest(ctx, caller)
	defer cancel()
	e, err := c.peek(reading, key, tags)
	switch {
	case err != nil && ctx.Err() != nil:
		return
	case err != nil:
		e = *seen
	case e.live() && e.version != seen.version:
		f.resolve(ctx, e.value, nil)
		return
	}
	began := time.Now()
	value, err := load(ctx)
	if err != nil {
		value, err = c.staleOr(ctx, key, &e, tags, err)
		f.resolve(ctx, value, err)
		return
	}
	f.resolve(ctx, value, nil)
	took := time.Since(began)
	if took > tombstoneLife/2 || len(value) > c.opts.MaxValue {
		c.warn("coordination: a value was not stored", fmt.Errorf("it has %d bytes and took %v", len(value), took))
		return
	}
	if _, err := c.p.doBulk(context.WithoutCancel(ctx), "keep in cache", c.name, c.storeResultStatements(key, value, &e, took, ttl, tags)...); err != nil {
		c.warn("coordination: a value was not stored", err)
	}
}

// warn logs an error that is not returned to any caller, at most once per logEvery.
func (c *Cache) warn(what string, err error) {
	now := time.Now().UnixNano()
	if last := c.lastWarning.Load(); now-last >= int64(logEvery) && c.lastWarning.CompareAndSwap(last, now) {
		c.p.log.Warn(what, "cache", c.name, "error", err)
	}
}

// staleOr returns the value of e if it may be served in place of a failure, and otherwise the failure.
func (c *Cache) staleOr(ctx context.Context, key string, e *entry, tags []string, failure error) ([]byte, error) {
	if !e.canServeStale() || ctx.Err() != nil || !c.canStillServeStale(ctx, key, e, tags) {
		return nil, failure
	}
	c.warn("coordination: the cache returned an expired value, because computing a new one failed", failure)
	return e.value, nil
}

// canStillServeStale reports whether the database confirms that e has been neither replaced nor invalidated, and is not
// too old to be served. It does not read the value again, because many callers may need an answer within staleGrace.
func (c *Cache) canStillServeStale(ctx context.Context, key string, e *entry, tags []string) bool {
	now, err := c.readEntry(ctx, key, c.confirmStatement(key), tags)
	if err != nil {
		return false
	}
	return now.version == e.version && now.mark == e.mark && now.canServeStale()
}

// lockKey acquires the lock of a key. If another process holds the lock, lockKey may return a live entry instead. That
// is the entry which the other process has stored or, during an early refresh, the current one.
func (c *Cache) lockKey(ctx context.Context, key string, seen *entry, tags []string) (held *Held, found *entry, err error) {
	sum := sha256.Sum256([]byte(c.name + "\x00" + key))
	l, err := c.p.Lock("cache/"+hex.EncodeToString(sum[:16]), LockOptions{Lease: c.opts.ClusterLease, KeepAlive: true})
	if err != nil {
		return nil, nil, err
	}
	for {
		if held, err = l.TryAcquire(ctx); !errors.Is(err, ErrWouldBlock) {
			return held, nil, err
		}
		if seen.live() {
			return nil, seen, nil
		}
		if found, err = c.awaitHolder(ctx, l, key, tags); found != nil || err != nil {
			return nil, found, err
		}
	}
}

// awaitHolder polls until the key has a live entry, and returns that entry. It returns nil if the lock becomes free
// first.
func (c *Cache) awaitHolder(ctx context.Context, l *Lock, key string, tags []string) (*entry, error) {
	for retry.Sleep(ctx, jittered(l.opts.RetryInterval, jitter)) {
		// The holder stores the value before it releases the lock, so reading the lock first cannot miss a value.
		lock, err := l.poll(ctx)
		if err != nil {
			return nil, err
		}
		switch e, err := c.peek(ctx, key, tags); {
		case err != nil:
			return nil, err
		case e.live():
			return &e, nil
		case lock.isFree:
			return nil, nil
		}
	}
	return nil, context.Cause(ctx)
}
