package client_test

import (
	"context"
	"fmt"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

func TestRetiredLeaderIsReusedForAnotherCluster(t *testing.T) {
	for _, urls := range []int{1, 3} {
		for _, downtime := range []time.Duration{0, time.Minute} {
			t.Run(fmt.Sprint(urls, downtime), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					s := newSite(t, 3)
					e := s.open(t, urls)
					s.ours.Elect(1)
					s.restartAs(0, absent)
					time.Sleep(downtime)
					s.restartAs(0, reused)
					s.wantWorking(t, e)

					// The node stays refused even if no other is left.
					time.Sleep(time.Minute)
					s.restartAs(1, unreachable)
					s.restartAs(2, unreachable)
					_, err := e.Exec(within(t, 5*time.Second), count("a"))
					wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable)

					// It is used again once it has rejoined.
					s.restartAs(0, healthy)
					s.ours.Elect(0)
					s.wantWorking(t, e)
				})
			})
		}
	}
}

// After the loss of a majority, an operator restarts one node as the only member.
func TestClusterShrinksToOneNodeAtOnce(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newSite(t, 3)
		e := s.open(t, 3)
		s.restartAs(1, removed)
		s.restartAs(2, absent)
		s.restartAs(0, healthy)
		s.wantWorking(t, e)
	})
}

// An application's tests may wipe their cluster under an open engine.
func TestWholeClusterIsRebuilt(t *testing.T) {
	for _, members := range []int{1, 3} {
		faketime.Test(t, func(t *testing.T) {
			s := newSite(t, members)
			e := s.open(t, members)
			for host := range members {
				s.restartAs(host, reused)
			}
			_, err := e.Exec(within(t, time.Second), count("a"))
			if err != nil || applied(t, s.theirs, "a") != 1 {
				t.Errorf("the write did not reach the rebuilt cluster of %d: %v", members, err)
			}
		})
	}
}

// blockedLists are what a proxy may do to the requests for /nodes.
var blockedLists = map[string]rqlitetest.Action{
	"dropped": rqlitetest.Reset(),
	"hanging": rqlitetest.Hang(),
	"delayed": rqlitetest.Slow(10*time.Second, 0),
	"refused": rqlitetest.Respond(http.StatusServiceUnavailable, "text/plain", "no backend"),
}

func TestProxyBeginsToBlockTheListOfNodes(t *testing.T) {
	for name, action := range blockedLists {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
				c.Inject(rqlitetest.Match{Kind: rqlitetest.KindNodes}, action)
				// Only the first call has to find out that the list does not come.
				for _, timeout := range []time.Duration{3 * time.Second, 600 * time.Millisecond, 600 * time.Millisecond} {
					for _, n := range c.Nodes() {
						n.ResetConns()
					}
					synctest.Wait()
					_, err := e.Exec(within(t, timeout), count("a"))
					check(t, err)
				}
				if requests(c, rqlitetest.KindNodes) == 0 {
					t.Error("the client did not ask for the list")
				}
			})
		})
	}
}

func TestShortDeadlinesRecoverFromAHangingListOfNodes(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindNodes}, rqlitetest.Hang())
		var err error
		for range 2 {
			time.Sleep(time.Minute)
			_, err = e.Exec(within(t, time.Second), count("a"))
		}
		check(t, err)
	})
}

func TestRetiredNodeIsNotUsedWithoutItsListOfNodes(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newSite(t, 3)
		e := s.open(t, 3)
		s.ours.Elect(1)
		s.restartAs(0, absent)
		s.wantWorking(t, e)
		s.theirs.ClearFaults()
		s.theirs.Inject(rqlitetest.Match{Kind: rqlitetest.KindNodes}, rqlitetest.Reset())
		s.restartAs(0, reused)
		s.restartAs(1, unreachable)
		s.restartAs(2, unreachable)
		_, err := e.Exec(within(t, 10*time.Second), count("a"))
		wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
	})
}

// distantConn delays each request by a round trip.
type distantConn struct {
	net.Conn
	roundTrip time.Duration
}

func (c distantConn) Write(b []byte) (int, error) {
	time.Sleep(c.roundTrip)
	return c.Conn.Write(b)
}

func TestDistantNodeIsStillCheckedAfterACallerHasLeft(t *testing.T) {
	const roundTrip = 300 * time.Millisecond
	faketime.Test(t, func(t *testing.T) {
		s := newSite(t, 3)
		dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
			time.Sleep(roundTrip)
			conn, err := s.dial(ctx, network, addr)
			if err != nil {
				return nil, err
			}
			return distantConn{conn, roundTrip}, nil
		}
		e, err := client.Open(t.Context(), s.ours.URLs()[:3], client.WithDialContext(dial))
		check(t, err)
		defer time.Sleep(time.Second) // Delayed dials and writes must end before the bubble does.
		defer e.Close()
		time.Sleep(5 * time.Second) // The client contacts the other nodes meanwhile.

		// The caller leaves while its new connection waits for the list.
		s.restartAs(0, healthy)
		_, err = e.Exec(within(t, 2*roundTrip-50*time.Millisecond), count("a"))
		wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable, context.DeadlineExceeded)
		s.wantWorking(t, e)

		s.ours.Elect(1)
		s.restartAs(0, reused)
		s.wantWorking(t, e)
	})
}
