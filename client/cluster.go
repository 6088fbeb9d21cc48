package client

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cenkalti/backoff/v4"
	"golang.org/x/sync/singleflight"

	failures "github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
)

// cluster sends requests to the node that leads. It tracks the leader, follows
// redirects, and sends again what was surely not applied.
type cluster struct {
	nodes     *nodeSet
	pool      *pool
	leader    *leaderState
	stats     *counters
	log       *slog.Logger
	rateLimit *rateLimit // nil: none

	refusalLimit *heldup.RefusalLimit
	fullness     failures.Fullness
	identity     atomic.Pointer[identity] // nil while the store has shown none

	attemptTimeout  time.Duration
	isTimeoutStrict bool
	maxResponse     int64
	strongReads     bool

	background    singleflight.Group
	vetting       semaphore       // one listed node at a time: see vetting.go
	searchBackoff backoff.BackOff // belongs to the search for a leader
	leaderWaiters atomic.Int64    // callers that wait for a leader
	leaderFailure atomic.Pointer[failure]

	lifetime context.Context // ends when the cluster is closed
	cancel   context.CancelFunc

	mu      sync.Mutex
	closed  bool
	running sync.WaitGroup // calls and goroutines under way
}

func newCluster(nodes *nodeSet, o *options) *cluster {
	c := &cluster{
		nodes:           nodes,
		leader:          newLeaderState(),
		stats:           new(counters),
		refusalLimit:    heldup.NewRefusalLimit(o.maxConns),
		vetting:         make(semaphore, 1),
		log:             o.logger,
		attemptTimeout:  o.attemptTimeout,
		isTimeoutStrict: o.isTimeoutStrict,
		maxResponse:     o.maxResponse,
		strongReads:     o.strongReads,
	}
	c.lifetime, c.cancel = context.WithCancel(context.Background())
	c.pool = newPool(c.lifetime, o, c.stats, c.dialChecked)
	if o.perSecond > 0 {
		c.rateLimit = newRateLimit(o.perSecond, o.burst)
		// Calls pass the rate limit in order, so each waits for all parts of refused batches that are queued there.
		// Those parts may therefore take up only half a second's worth of requests.
		c.refusalLimit = heldup.NewRefusalLimit(int(min(float64(o.maxConns), o.perSecond/2)))
	}
	return c
}

// beginWork registers a call or goroutine. It reports false if the cluster is closed.
func (c *cluster) beginWork() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	c.running.Add(1)
	return true
}

func (c *cluster) endWork() { c.running.Done() }

// startOnce runs task in the background, unless a task with this key is running or the cluster is closed. The channel
// receives a value when the running task has ended.
func (c *cluster) startOnce(key string, task func()) <-chan singleflight.Result {
	return c.background.DoChan(key, func() (any, error) {
		if c.beginWork() {
			defer c.endWork()
			task()
		}
		return nil, nil
	})
}

// close ends all calls and waits for them. No connection and no goroutine is
// left.
func (c *cluster) close() {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.cancel()
	c.running.Wait()
	c.pool.close()
}

// sleep waits for d. It reports false if ctx or the cluster ended before.
func (c *cluster) sleep(ctx context.Context, d time.Duration) bool {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return true
	case <-ctx.Done():
	case <-c.lifetime.Done():
	}
	return false
}
