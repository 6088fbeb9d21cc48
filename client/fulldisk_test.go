package client_test

import (
	"errors"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/store/engine"
)

const noRoom = `unable to store logs within log store, err: "write raft.db: no space left on device"`

// A leader that cannot store a log entry steps down, and the next one may have room.
func TestWriteGoesOnWhenTheLeadersDiskIsFull(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		var stepDown sync.Once
		full := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Node: c.Node(0)}, rqlitetest.Func(func(*rqlitetest.Request) *rqlitetest.Response {
			stepDown.Do(func() { c.Elect(1) })
			return &rqlitetest.Response{Body: []byte(`{"results":[],"error":"unable to store logs within log store, err: \"write raft.db: no space left on device\""}`)}
		}))
		var wg sync.WaitGroup
		for range 64 {
			wg.Go(func() {
				if _, err := e.Exec(within(t, 10*time.Second), count("a")); err != nil {
					t.Error(err)
				}
			})
		}
		wg.Wait()
		if n := applied(t, c, "a"); n != 64 || full.Hits() == 0 {
			t.Errorf("applied %d times, %d refusals", n, full.Hits())
		}
		// Reads that any node may serve go elsewhere.
		c.ResetLog()
		for range 12 {
			if _, err := e.Query(t.Context(), engine.Stale, selectOne); err != nil {
				t.Fatal(err)
			}
		}
		for _, r := range c.LogOf(rqlitetest.KindQuery) {
			if r.Node == c.Node(0).ID() {
				t.Fatal("a read went to the full node")
			}
		}
	})
}

// If the same node leads again, none has more room.
func TestFullClusterIsToldSoon(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		full := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.ErrorUnapplied(noRoom))
		for _, want := range []int{2, 4} {
			began := time.Now()
			_, err := e.Exec(t.Context(), count("a"))
			wantKinds(t, err, engine.ErrNotApplied, engine.ErrFull)
			if n := full.Hits(); n != want || time.Since(began) > time.Second {
				t.Errorf("%d attempts in all, want %d; the last call took %v", n, want, time.Since(began))
			}
		}
		full.Remove()
		if _, err := e.Exec(within(t, time.Second), count("a")); err != nil {
			t.Error(err)
		}
	})
}

// A leader that cannot store rows goes on leading, without what the others have.
func TestLeaderWithoutRoomForRowsIsAskedToStepDown(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute, Node: c.Node(0)}, rqlitetest.FailStatement(0, "database or disk is full"))
		_, err := e.Exec(t.Context(), count("a"))
		wantKinds(t, err, engine.ErrOutcomeUnknown, engine.ErrFull)
		synctest.Wait()
		if c.Leader() == c.Node(0) {
			t.Fatal("the full node still leads")
		}
		if _, err := e.Exec(within(t, 5*time.Second), count("b")); err != nil {
			t.Error(err)
		}
	})
}

// A write without rows may still fit, so its success must not hide what the others have met.
func TestAFullDiskIsTheEnginesTrouble(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		full := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.ErrorUnapplied(noRoom))
		_, err := e.Exec(t.Context(), count("a"))
		wantKinds(t, err, engine.ErrNotApplied, engine.ErrFull)
		full.Remove()
		if _, err := e.Exec(within(t, time.Second), count("a")); err != nil {
			t.Fatal(err)
		}
		if why := e.Trouble(); !errors.Is(why, engine.ErrFull) {
			t.Errorf("the trouble is %v", why)
		}
		time.Sleep(11 * time.Second)
		if why := e.Trouble(); why != nil {
			t.Errorf("later it is %v", why)
		}
	})
}

// Nodes without room cannot keep a leader, and "no leader" alone would send the operator to the network.
func TestAClusterWithoutALeaderNamesItsFullDisk(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.ErrorUnapplied(noRoom))
		_, err := e.Exec(t.Context(), count("a"))
		wantKinds(t, err, engine.ErrNotApplied, engine.ErrFull)
		c.LoseLeader(time.Hour)
		_, err = e.Exec(within(t, 12*time.Second), count("a"))
		wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
		if why := e.Trouble(); !errors.Is(why, engine.ErrFull) || !errors.Is(why, engine.ErrUnavailable) {
			t.Errorf("the trouble is %v", why)
		}
	})
}
