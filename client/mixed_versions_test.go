package client_test

import (
	"bytes"
	"log/slog"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// omitRaftIndex makes a node answer as rqlite before 8.38.1 does, until the fault is removed. A nil node means all.
func omitRaftIndex(c *rqlitetest.Cluster, node *rqlitetest.Node) *rqlitetest.Fault {
	asksForIndex := func(r *rqlitetest.Request) bool { return r.Has("raft_index") }
	return c.Inject(rqlitetest.Match{Node: node, If: asksForIndex}, rqlitetest.Edit(func(r *rqlitetest.Response) {
		r.Body = bytes.Replace(r.Body, []byte(`"raft_index"`), []byte(`"omitted"`), 1)
	}))
}

// openOnFirstNode opens an engine that has to discover the other nodes.
func openOnFirstNode(t *testing.T, c *rqlitetest.Cluster) (*client.Engine, *testkit.Buffer) {
	t.Helper()
	log := new(testkit.Buffer)
	e, err := client.Open(t.Context(), c.URLs()[:1], client.WithDialContext(c.DialContext), client.WithLogger(slog.New(slog.NewTextHandler(log, nil))))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close() })
	return e, log
}

func TestNodesThatCannotBeVettedAreUsed(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		old := omitRaftIndex(c, nil)
		e, _ := openOnFirstNode(t, c)
		if old.Hits() == 0 {
			t.Error("no node was asked for its index")
		}
		c.Node(0).Stop()
		time.Sleep(5 * time.Second)
		useEverything(t, e, 10*time.Second)
	})
}

func TestOlderNodesAreVettedAfterTheirUpgrade(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		second, third := omitRaftIndex(c, c.Node(1)), omitRaftIndex(c, c.Node(2))
		e, log := openOnFirstNode(t, c)
		time.Sleep(time.Minute)
		useEverything(t, e, 10*time.Second)
		for _, request := range c.LogOf(rqlitetest.KindQuery) {
			if request.Node != c.Node(0).ID() && strings.Contains(request.Query, "level=none") {
				t.Errorf("%s got a call before it was vetted", request.Node)
			}
		}

		second.Remove()
		third.Remove()
		time.Sleep(time.Minute)
		if strings.Contains(log.String(), "another cluster") {
			t.Errorf("the log has\n%s", log.String())
		}
		c.Node(0).Stop()
		time.Sleep(5 * time.Second)
		useEverything(t, e, 10*time.Second)
	})
}

// A follower reports its own version, although the leader runs the write. The receipt still reveals what was committed.
func TestNewerFollowerForwardsToALeaderThatDoesNotRollBack(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		reportVersion(c, "v10.2.7")
		direct := &link{addr: c.Leader().Addr(), dial: c.DialContext, isCut: true}
		e, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(direct.DialContext))
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		_, err = e.Exec(t.Context(), append(count("a"), returning(`INSERT INTO t (id) VALUES ('a') RETURNING id`)))
		wantKinds(t, err, engine.ErrOutcomeUnknown)
		if got := applied(t, c, "a"); got != 1 {
			t.Errorf("the other statement was applied %d times, want once: %v", got, err)
		}
	}, rqlitetest.Emulate("v8.43.4"))
}

// Servers before 8.40.0 do not have the path /leader.
func TestFullLeaderThatCannotStepDownIsReported(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		e, log := openOnFirstNode(t, c)
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindLeader}, rqlitetest.Respond(http.StatusNotFound, "text/plain", ""))
		c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.FailStatement(0, "database or disk is full"))
		_, err := e.Exec(t.Context(), count("a"))
		wantKinds(t, err, engine.ErrOutcomeUnknown, engine.ErrFull)
		synctest.Wait()
		if !strings.Contains(log.String(), "did not step down; stop that node") {
			t.Errorf("the log has only\n%s", log.String())
		}
	})
}
