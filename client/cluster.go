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

// cluster sends calls to the leader of an rqlite cluster. A call is one operation of the engine, an attempt is one try
// of a call on one node, and a probe is a request that the client makes for its own information.
//
// A call starts in [cluster.do]. leader.go explains what follows a change of leader.
type cluster struct {
	nodes     *nodeSet
	pool      *pool
	leader    *leaderState
	stats     *counters
	log       *slog.Logger
	rateLimit *rateLimit // nil without WithRateLimit

	refusalLimit *heldup.RefusalLimit     // limits the concurrent parts of batches that the database has refused
	fullness     failures.Fullness        // remembers a full disk for Engine.Trouble
	owesWrite    atomic.Bool              // see snapshot.go
	identity     atomic.Pointer[identity] // nil until the store is known to have an identity

	attemptTimeout  time.Duration
	isTimeoutStrict bool
	maxResponse     int64

	background    singleflight.Group      // runs at most one task per key
	vetting       semaphore               // admits one node at a time to vet
	searchBackoff backoff.BackOff         // used only by searchLeader
	leaderWaiters atomic.Int64            // the number of calls that wait for a leader
	leaderFailure atomic.Pointer[failure] // why no leader is known

	lifetime context.Context // ends when the cluster is closed
	cancel   context.CancelFunc

	mu      sync.Mutex
	closed  bool
	running sync.WaitGroup // calls and goroutines in progress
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
	}
	c.lifetime, c.cancel = context.WithCancel(context.Background())
	c.pool = newPool(c.lifetime, o, c.stats, c.dialChecked)
	if o.perSecond > 0 {
		c.rateLimit = newRateLimit(o.perSecond, o.burst, time.Now)
		// Calls pass the rate limit in order, so each waits for all parts of refused batches that are queued there.
		// Those parts may therefore take up only half a second's worth of requests.
		c.refusalLimit = heldup.NewRefusalLimit(int(min(float64(o.maxConns), o.perSecond/2)))
	}
	return c
}

// beginWork registers a call or goroutine that close has to wait for. It reports false if the cluster is closed.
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

// close cancels all calls and goroutines, waits for them, and closes all connections.
func (c *cluster) close() {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.cancel()
	c.running.Wait()
	c.pool.close()
}

// sleep waits for d. It reports false if ctx ends or the cluster is closed first.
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
