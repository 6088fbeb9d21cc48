package client_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/coordination"
)

// checkLeasesUnderBacklog holds a term and a lock while 200 callers share an engine that serves 30 to 50 calls per second.
func checkLeasesUnderBacklog(t *testing.T, e *client.Engine) {
	p, err := coordination.New(t.Context(), e)
	check(t, err)
	defer p.Close(t.Context())
	lock, err := p.Lock("report", coordination.LockOptions{Lease: 6 * time.Second, KeepAlive: true})
	check(t, err)
	held, err := lock.Acquire(t.Context())
	check(t, err)
	election, err := p.Election("nightly", coordination.ElectionOptions{})
	check(t, err)
	var calls atomic.Int64
	ctx, stop := context.WithCancel(t.Context())
	var callers sync.WaitGroup
	var hasKeptTerm bool
	err = election.Lead(ctx, func(term context.Context, _ coordination.Term) error {
		for range 200 {
			callers.Go(func() {
				for ctx.Err() == nil {
					if _, err := e.Exec(ctx, selectOne); err == nil {
						calls.Add(1)
					}
				}
			})
		}
		if hasKeptTerm = retry.Sleep(term, 15*time.Second); !hasKeptTerm {
			stop() // Lead would campaign again.
		}
		return nil
	})
	stop()
	callers.Wait()
	if !hasKeptTerm || !held.Valid() || calls.Load() < 400 {
		t.Errorf("term kept: %v, lock kept: %v, other calls: %d, error: %v", hasKeptTerm, held.Valid(), calls.Load(), err)
	}
}

func TestLeasesSurviveABacklogAtTheRateLimit(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		checkLeasesUnderBacklog(t, open(t, c, client.WithRateLimit(50, 1)))
	})
}

// If the cluster is slower than the rate limit, or there is no limit, the calls wait for connections instead.
func TestLeasesSurviveABacklogForConnections(t *testing.T) {
	for name, opts := range map[string][]client.Option{
		"no rate limit":   {client.WithMaxConns(8)},
		"high rate limit": {client.WithMaxConns(8), client.WithRateLimit(50, 1)},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				c.SetLatency(250*time.Millisecond, 0)
				checkLeasesUnderBacklog(t, open(t, c, opts...))
			})
		})
	}
}

func TestRealLeasesSurviveABacklogAtTheRateLimit(t *testing.T) {
	testkit.LongOnly(t)
	_, e := realCluster(t, client.WithRateLimit(50, 1))
	checkLeasesUnderBacklog(t, e)
}
