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
	"slices"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// flightKey names what a computation begins from. Callers share one only if they saw the
// same: a caller that comes after an invalidation must not get what was computed before.
type flightKey struct {
	key           string
	version, mark int64
	isUnread      bool // The database could not be read: see loadUnread.
}

// loading is a computation that others wait for. It runs on the goroutine of the caller
// that began it, so its panics end there. If that caller leaves, another takes over.
// (With singleflight, all would fail with the first.)
type loading struct {
	number uint64 // It counts the computations of the cache, in the order in which they began.
	done   chan struct{}
	left   bool // its caller left before there was a result
	value  []byte
	err    error
}

// wait blocks until the computation has ended, or ctx has.
func (l *loading) wait(ctx context.Context) error {
	select {
	case <-l.done:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// GetOrSet returns a key's value. If the value is missing, it calls load, and stores the result
// with the given ttl and tags. Only one of the concurrent callers in this process calls load, or
// one across all processes with [CacheOptions.Cluster]. The others wait for its result until their
// ctx ends.
//
// The result is returned but not stored if, while load runs, any process sets or deletes the key,
// deletes one of its tags, or clears the cache. The same applies if load takes more than half an
// hour, the result is too large, or the database is unavailable.
//
// If load fails, all waiting callers get its error. They get the previous value instead if that
// expired less than [CacheOptions.StaleFor] ago, and the database confirms that it has not been
// invalidated. The same applies to a caller whose deadline passes: it gets the previous value at
// most 500 ms after the deadline, provided that load returns when its context ends. The only other
// errors are [ErrInvalid] and the context's error.
//
// While the database cannot be read, each process runs one load at a time for a key. Invalidations
// cannot be seen then, so a caller shares only a load that began after its own call, and may have
// to wait for an earlier load too. Once the database has not responded for a second, GetOrSet begins
// to load after half of the time until ctx's deadline. If the cached value still arrives, the load is
// cancelled. Without a deadline, GetOrSet waits for the database up to the provider's time limit.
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
	earlierLoads := c.loads.Load()
	reading, stopReading := context.WithCancel(ctx)
	defer stopReading()
	for {
		e, late, err := c.peekOrLeave(reading, key, tags)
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
		if early && !c.early(&e) {
			return e.value, nil
		}
		id := flightKey{key: key, version: e.version, mark: e.mark}
		l, mine := c.join(id)
		switch {
		case mine:
			return c.run(ctx, id, l, func(ctx context.Context) ([]byte, error) {
				return c.compute(ctx, key, &e, ttl, load, tags)
			})
		case early:
			return e.value, nil // another refreshes it
		}
		if err := l.wait(ctx); err != nil {
			return nil, err
		}
		if !l.left {
			return slices.Clone(l.value), l.err
		}
	}
}

// early reports whether to refresh a value that lives.
func (c *Cache) early(e *entry) bool {
	beta := c.opts.EarlyRefresh
	return beta > 0 && e.took > 0 && float64(e.remaining) <= -float64(e.took)*beta*math.Log(1-rand.Float64())
}

// peek reads the key and the marks of the tags.
func (c *Cache) peek(ctx context.Context, key string, tags []string) (entry, error) {
	return c.readEntry(ctx, c.getStatement(key), tags)
}

// readEntry runs a statement that selects an entry, and also reads the marks of the tags.
func (c *Cache) readEntry(ctx context.Context, get engine.Statement, tags []string) (entry, error) {
	res, err := c.p.read(ctx, "read cache", c.name, get, c.marksStatement(tags))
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

func (c *Cache) join(id flightKey) (l *loading, mine bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if l = c.flights[id]; l != nil {
		return l, false
	}
	l = &loading{number: c.loads.Add(1), done: make(chan struct{}), left: true}
	c.flights[id] = l
	return l, true
}

// run computes for all who wait, and tells them.
func (c *Cache) run(ctx context.Context, id flightKey, l *loading, compute func(context.Context) ([]byte, error)) ([]byte, error) {
	defer func() {
		c.mu.Lock()
		delete(c.flights, id)
		c.mu.Unlock()
		close(l.done)
	}()
	value, err := compute(ctx)
	if err == nil || ctx.Err() == nil {
		l.value, l.err, l.left = value, err, false
		value = slices.Clone(value)
	}
	return value, err
}

// compute computes a key in place of seen, a value that has ended or is about to.
func (c *Cache) compute(ctx context.Context, key string, seen *entry, ttl time.Duration, load func(context.Context) ([]byte, error), tags []string) ([]byte, error) {
	if c.opts.Cluster {
		held, err := c.lockKey(ctx, key)
		switch {
		case err == nil:
			defer func() {
				// The release continues in the background, so the callers need not wait for a silent database.
				releasing, cancel := c.patience(ctx)
				defer cancel()
				if err := held.Release(releasing); err != nil && releasing.Err() == nil {
					c.warn("coordination: the lock of a cached key was not released", err)
				}
			}()
		case ctx.Err() != nil:
			return nil, err
		default:
			c.warn("coordination: failed to lock a cache key; other processes may compute its value too", err)
		}
	}
	// Others may have computed it since it was read.
	e, err := c.peekBeforeLoad(ctx, key, tags)
	switch {
	case err != nil && ctx.Err() != nil:
		return nil, err
	case err != nil:
		e = *seen
	case e.live() && e.version != seen.version:
		return e.value, nil
	}
	began := time.Now()
	value, err := load(ctx)
	if err != nil {
		return c.staleOr(ctx, key, &e, tags, err)
	}
	took := time.Since(began)
	if took > tombstone/2 || len(value) > c.opts.MaxValue {
		c.warn("coordination: a value was not stored", fmt.Errorf("it has %d bytes and took %v", len(value), took))
		return value, nil
	}
	storing, cancel := c.patience(ctx)
	defer cancel()
	if _, err := c.p.do(storing, "keep in cache", c.name, c.keepStatements(key, value, &e, took, ttl, tags)...); err != nil && ctx.Err() == nil {
		c.warn("coordination: a value was not stored", err)
	}
	return value, nil
}

// warn logs what no caller hears of, at most once in logEvery.
func (c *Cache) warn(what string, err error) {
	now := time.Now().UnixNano()
	if last := c.warned.Load(); now-last >= int64(logEvery) && c.warned.CompareAndSwap(last, now) {
		c.p.log.Warn(what, "cache", c.name, "error", err)
	}
}

// staleOr returns the value of e if it may be served in place of a failure, and otherwise the failure.
func (c *Cache) staleOr(ctx context.Context, key string, e *entry, tags []string, failure error) ([]byte, error) {
	if !e.spare() || ctx.Err() != nil || !c.still(ctx, key, e, tags) {
		return nil, failure
	}
	c.warn("coordination: the cache returned an expired value, because computing a new one failed", failure)
	return e.value, nil
}

// still reports whether e is still the newest that is known of the key. It does not read the value again, because
// many callers may have to ask within staleGrace.
func (c *Cache) still(ctx context.Context, key string, e *entry, tags []string) bool {
	now, err := c.readEntry(ctx, c.confirmStatement(key), tags)
	if err != nil {
		return false
	}
	return now.version == e.version && now.mark == e.mark && now.spare()
}

// lockKey takes the lock of a key.
func (c *Cache) lockKey(ctx context.Context, key string) (*Held, error) {
	sum := sha256.Sum256([]byte(c.name + "\x00" + key))
	l, err := c.p.Lock("cache/"+hex.EncodeToString(sum[:16]), LockOptions{Lease: c.opts.ClusterLease, KeepAlive: true})
	if err != nil {
		return nil, err
	}
	return l.Acquire(ctx)
}
