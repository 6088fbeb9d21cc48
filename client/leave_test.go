package client_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

func TestLongReadIsInterruptedAfterItsCallerHasLeft(t *testing.T) {
	for _, timeout := range []time.Duration{time.Millisecond, 400 * time.Millisecond} {
		inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
			e := open(t, c, client.WithMaxConns(1))
			synctest.Wait() // otherwise a query of the opening may take the fault
			c.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery, Times: 1}, rqlitetest.Hang())
			began := time.Now()
			_, err := e.Query(within(t, timeout), engine.Weak, selectOne)
			wantKinds(t, err, engine.ErrNotApplied, context.DeadlineExceeded)
			if took := time.Since(began); took != timeout {
				t.Errorf("the read returned after %v, want %v", took, timeout)
			}
			// This write needs the only connection.
			_, err = e.Exec(within(t, 300*time.Millisecond), count("a"))
			check(t, err)
		})
	}
}

func TestCloseDoesNotWaitForAnAbandonedRead(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery}, rqlitetest.Hang())
		_, err := e.Query(within(t, time.Millisecond), engine.Weak, selectOne)
		wantKinds(t, err, context.DeadlineExceeded)
		began := time.Now()
		check(t, e.Close())
		if took := time.Since(began); took > 0 {
			t.Errorf("Close took %v", took)
		}
	})
}

func TestRealAbandonedReadsKeepTheirConnection(t *testing.T) {
	_, e := realCluster(t)
	slow := []engine.Statement{{SQL: `WITH RECURSIVE n(i) AS (VALUES(1) UNION ALL SELECT i+1 FROM n WHERE i<50000) SELECT count(*) FROM n`}}
	_, err := e.Query(t.Context(), engine.Weak, slow)
	check(t, err)
	before := e.Stats().Connections
	abandoned := 0
	for range 20 {
		ctx, cancel := context.WithCancel(t.Context())
		time.AfterFunc(time.Millisecond, cancel)
		if _, err := e.Query(ctx, engine.Weak, slow); err != nil {
			abandoned++
		}
		time.Sleep(100 * time.Millisecond)
	}
	// On a busy machine, some reads overlap or take long enough to be interrupted.
	opened := e.Stats().Connections - before
	t.Logf("%d abandoned reads opened %d connections", abandoned, opened)
	if opened > 5 || abandoned < 10 {
		t.Error("want at most 5 connections for at least 10 reads")
	}
}

func TestAbandonedReadsLeaveConnectionsForWrites(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery}, rqlitetest.Hang())
		for range 2 * maxConns {
			_, err := e.Query(within(t, time.Millisecond), engine.Weak, selectOne)
			wantKinds(t, err, context.DeadlineExceeded)
		}
		if open := e.Stats().OpenConnections; open > maxConns/2 {
			t.Errorf("%d connections are open", open)
		}
		_, err := e.Exec(within(t, time.Millisecond), count("a"))
		check(t, err)
	})
}
