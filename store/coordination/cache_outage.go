package coordination

import (
	"context"
	"slices"
	"sync/atomic"
	"time"
)

// When the database fails, every read of a cache is a miss. This file keeps those callers from overrunning the origin,
// and from spending all their time on the database.

// outageAfter is how long the database must have been silent before a cache stops waiting for it. Without this bound, a
// short deadline would turn a hit on a healthy but distant database into a load.
const outageAfter = time.Second

// silence measures the time since the first read that was sent after the database's last successful response.
type silence struct{ since atomic.Pointer[time.Time] }

func (s *silence) begin() { s.since.CompareAndSwap(nil, new(time.Now())) }

func (s *silence) end() { s.since.Store(nil) }

func (s *silence) length() time.Duration {
	if since := s.since.Load(); since != nil {
		return time.Since(*since)
	}
	return 0
}

// forOptionalRequest returns the context for a request that GetOrSet can do without. An engine may wait out an outage
// until the context ends, so the request gets only half of the time until the caller's deadline. It gets longer if the
// database has not yet been silent for outageAfter by then. If caller has no deadline, the result is ctx.
func (c *Cache) forOptionalRequest(ctx, caller context.Context) (context.Context, context.CancelFunc) {
	deadline, hasDeadline := caller.Deadline()
	if !hasDeadline {
		return ctx, func() {}
	}
	untilOutage := outageAfter - c.p.silence.length()
	return context.WithTimeout(ctx, max(time.Until(deadline)/2, untilOutage))
}

// lateRead is a read that continues after its caller has stopped waiting for it.
type lateRead struct {
	done  chan struct{}
	entry entry
	err   error
}

// peekOrTimeOut is like peek, but stops waiting early enough to leave time for a load. It does not cancel the read
// then, because the database may only be slow. Instead it returns the pending read with the error. That read ends with
// ctx.
func (c *Cache) peekOrTimeOut(ctx context.Context, key string, tags []string) (entry, *lateRead, error) {
	if _, hasDeadline := ctx.Deadline(); !hasDeadline {
		e, err := c.peek(ctx, key, tags)
		return e, nil, err
	}
	waiting, cancel := c.forOptionalRequest(ctx, ctx)
	defer cancel()
	read := &lateRead{done: make(chan struct{})}
	tags = slices.Clone(tags) // The read may outlive the call.
	go func() {
		defer close(read.done)
		read.entry, read.err = c.peek(ctx, key, tags)
	}()
	select {
	case <-read.done:
	case <-waiting.Done():
		if ctx.Err() == nil {
			return entry{}, read, &Error{"read cache", c.name, waiting.Err()}
		}
		<-read.done
	}
	return read.entry, nil, read.err
}

// race calls load, but cancels it and returns the cached value if the read finds one first. r may be nil.
func (r *lateRead) race(ctx context.Context, load func(context.Context) ([]byte, error)) ([]byte, error) {
	if r == nil {
		return load(ctx)
	}
	loading, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() {
		if r.awaitHit() {
			cancel()
		}
	}()
	value, err := load(loading)
	if err != nil && r.awaitHit() {
		return r.entry.value, nil
	}
	return value, err
}

// awaitHit waits for the read, and reports whether it has found a value that has not expired.
func (r *lateRead) awaitHit() bool {
	<-r.done
	return r.err == nil && r.entry.live()
}

// loadUnread computes a key that could not be read, and does not store the result. earlierLoads is the number of
// computations that began before the call. The origin may have changed since then, so the caller waits for such a
// computation to end, but does not use its result.
func (c *Cache) loadUnread(ctx context.Context, key string, earlierLoads uint64, load func(context.Context) ([]byte, error)) ([]byte, error) {
	id := flightKey{cache: c.name, key: key, isUnread: true}
	for ctx.Err() == nil {
		f, isOwner := c.p.flights.join(id)
		if isOwner {
			defer c.p.flights.end(f)
			value, err := load(ctx)
			f.resolve(ctx, value, err)
			return slices.Clone(value), err
		}
		if err := c.await(ctx, f); err != nil {
			return nil, err
		}
		if f.isResolved() && f.number > earlierLoads {
			return slices.Clone(f.value), f.err
		}
	}
	return nil, context.Cause(ctx)
}
