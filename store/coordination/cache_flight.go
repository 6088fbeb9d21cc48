package coordination

import (
	"context"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"time"
)

// flights tracks the running computations of a provider's caches. All Cache values with the same name share them.
type flights struct {
	begun atomic.Uint64

	mu      sync.Mutex
	running map[flightKey]*flight
}

// flightKey identifies a computation by the state of the key when it began. Callers share a computation only if they
// read the same state, because a caller that arrives after an invalidation must not get a value that was computed
// before it.
type flightKey struct {
	cache, key    string
	version, mark int64
	isUnread      bool // The database could not be read: see loadUnread.
}

// flight is a computation that callers wait for. If it ends without a result, one of them begins another.
type flight struct {
	id       flightKey
	number   uint64        // The value of flights.begun after this computation began.
	resolved chan struct{} // closed when value and err are set
	done     chan struct{} // closed when the flight has ended, and its result has been stored if possible
	value    []byte
	err      error
	panicked any
}

// join returns the running flight with this id, or creates one. If isOwner is true, the flight is new, and the caller
// must run it and then call end.
func (fs *flights) join(id flightKey) (f *flight, isOwner bool) {
	fs.mu.Lock()
	defer fs.mu.Unlock()
	if f = fs.running[id]; f != nil {
		return f, false
	}
	if fs.running == nil {
		fs.running = make(map[flightKey]*flight)
	}
	f = &flight{id: id, number: fs.begun.Add(1), resolved: make(chan struct{}), done: make(chan struct{})}
	fs.running[id] = f
	return f, true
}

func (fs *flights) end(f *flight) {
	fs.mu.Lock()
	delete(fs.running, f.id)
	fs.mu.Unlock()
	close(f.done)
}

// resolve sets the result, unless the computation has failed only because its context has ended.
func (f *flight) resolve(ctx context.Context, value []byte, err error) {
	if err == nil || ctx.Err() == nil {
		f.value, f.err = value, err
		close(f.resolved)
	}
}

func (f *flight) isResolved() bool {
	select {
	case <-f.resolved:
		return true
	default:
		return false
	}
}

// await blocks until a flight has ended, and fails if ctx ends first. Once there is a result, it waits for that to be
// stored only while the caller has time to spare.
func (c *Cache) await(ctx context.Context, f *flight) error {
	select {
	case <-f.resolved:
	case <-f.done:
	case <-ctx.Done():
	}
	if !f.isResolved() {
		return context.Cause(ctx)
	}
	storing, cancel := c.forOptionalRequest(ctx, ctx)
	defer cancel()
	select {
	case <-f.done:
	case <-storing.Done():
	}
	return nil
}

// loadOvertime is how long a computation may continue after the caller that began it has left.
const loadOvertime = time.Minute

// launch runs a flight on its own goroutine, which may outlive the caller's context by loadOvertime. If the flight
// ended with its caller, a value that takes longer to compute than callers wait would never be stored.
func (c *Cache) launch(caller context.Context, f *flight, compute func(context.Context)) {
	ctx, cancel := context.WithCancel(context.WithoutCancel(caller))
	unwatch := context.AfterFunc(caller, func() {
		defer cancel()
		select {
		case <-time.After(loadOvertime):
		case <-c.p.quit:
		case <-ctx.Done():
		}
	})
	go func() {
		defer c.p.flights.end(f)
		defer cancel()
		defer unwatch()
		defer func() {
			if f.panicked = recover(); f.panicked != nil {
				c.p.log.Error("coordination: computing a cached value has panicked", "cache", c.name, "error", &PanicError{f.panicked, debug.Stack()})
			}
		}()
		compute(ctx)
	}()
}
