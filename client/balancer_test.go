package client_test

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// balancer is one address in front of a cluster. It passes each connection to the next of its
// nodes, and the nodes' own addresses cannot be reached.
type balancer struct {
	nodes  []int
	silent bool // other addresses time out instead of refusing
	opt    client.Option
}

func (b balancer) open(t *testing.T, c *rqlitetest.Cluster) *client.Engine {
	t.Helper()
	var turn atomic.Int64
	dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
		if addr == "balancer.test:4001" {
			return c.DialContext(ctx, network, c.Node(b.nodes[int(turn.Add(1)-1)%len(b.nodes)]).Addr())
		}
		if b.silent {
			<-ctx.Done()
		}
		return nil, errors.New("no route to host")
	}
	e, err := client.Open(t.Context(), []string{"http://balancer.test:4001"}, client.WithDialContext(dial), client.WithConnectAttempts(1), b.opt)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close() })
	return e
}

// useEverything makes each kind of call, and adds 1 to the count of "a".
func useEverything(t *testing.T, e *client.Engine, limit time.Duration) {
	t.Helper()
	ctx := within(t, limit)
	if res, err := e.Exec(ctx, count("a")); err != nil || len(res) != 1 || res[0].RowsAffected != 1 {
		t.Fatalf("Exec: %v, %v", res, err)
	}
	for _, level := range []engine.Consistency{engine.Linearizable, engine.Weak, engine.Stale, engine.Stale, engine.Stale, engine.Stale} {
		if _, err := e.Query(ctx, level, selectOne); err != nil {
			t.Fatalf("%v query: %v", level, err)
		}
	}
	_, err := e.Exec(ctx, append(count("a"), insert("a")...))
	wantKinds(t, err, engine.ErrNotApplied)
	if refused, ok := errors.AsType[*engine.StatementError](err); !ok || refused.Index != 1 {
		t.Errorf("got %v, want statement 1 refused", err)
	}
	if err := errors.Join(e.Define(ctx, []string{schema}), e.Ping(ctx)); err != nil {
		t.Fatal(err)
	}
}

func TestBehindABalancer(t *testing.T) {
	for name, b := range map[string]balancer{
		"leader first":     {nodes: []int{0, 1, 2}},
		"follower first":   {nodes: []int{1, 2, 0}},
		"always one node":  {nodes: []int{2}},
		"dropped packets":  {nodes: []int{1, 2, 0}, silent: true},
		"dropped later":    {nodes: []int{0}, silent: true},
		"configured nodes": {nodes: []int{1, 2, 0}, opt: client.WithConfiguredNodesOnly()},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				e := b.open(t, c)
				for leader := range 3 {
					c.Elect(leader)
					useEverything(t, e, time.Second)
				}
				c.LoseLeader(0)
				_, err := e.Exec(within(t, 3*time.Second), count("a"))
				wantKinds(t, err, engine.ErrNotApplied, engine.ErrNoLeader)
				c.Elect(0)
				useEverything(t, e, 2*time.Second)
				c.SetLatency(2*time.Second, 0) // a slow write is not taken for a hung leader
				useEverything(t, e, time.Minute)
				if n := applied(t, c, "a"); n != 5 {
					t.Errorf("applied %d times, want 5", n)
				}
			})
		})
	}
}

func TestForwardedWriteIsAppliedOnce(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, direct *client.Engine) {
		e := balancer{nodes: []int{2}}.open(t, c)
		once := rqlitetest.Match{Kind: rqlitetest.KindExecute, Times: 1}
		for id, fault := range map[string]struct {
			action rqlitetest.Action
			want   error
		}{
			"sent twice":                  {rqlitetest.ApplyTwice(), engine.ErrApplied},
			"second copy meets no leader": {rqlitetest.ErrorApplied("not leader"), engine.ErrOutcomeUnknown},
			"second copy is refused":      {rqlitetest.ErrorApplied("FOREIGN KEY constraint failed"), engine.ErrOutcomeUnknown},
		} {
			c.Inject(once, fault.action)
			_, err := e.Exec(t.Context(), count(id))
			wantKinds(t, err, fault.want)
			if n := applied(t, c, id); n != 1 {
				t.Errorf("%s: applied %d times", id, n)
			}
		}

		s, err := store.New(t.Context(), e)
		if err != nil {
			t.Fatal(err)
		}
		c.Inject(once, rqlitetest.ApplyTwice())
		if done, err := s.Save(t.Context(), store.NewExecution("d")); err != nil || done.Execution().Version != 1 {
			t.Errorf("a commit that was sent twice: %v", err)
		}

		if _, err := direct.Exec(t.Context(), []engine.Statement{{SQL: `INSERT INTO quorate_forwarded VALUES(200000,'much later')`}}); err != nil {
			t.Fatal(err)
		}
		useEverything(t, e, time.Second)
		if rows, err := c.SQL(t.Context(), `SELECT min(n) FROM quorate_forwarded`); err != nil || rows[0][0] != int64(200000) {
			t.Errorf("the oldest receipt is %v: %v", rows, err)
		}
	})
}

func TestSlowLeaderIsUsedDirectlyOnceItAnswers(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		c.Node(0).DropDials()
		e, err := client.Open(t.Context(), []string{c.URL(2)}, client.WithDialContext(c.DialContext))
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		c.Node(0).Heal()
		time.Sleep(time.Second)
		if _, err := e.Exec(t.Context(), count("a")); err != nil {
			t.Fatal(err)
		}
		if log := c.LogOf(rqlitetest.KindExecute); len(log) != 1 || log[0].Node != c.Node(0).ID() {
			t.Errorf("requests:%s", describe(log))
		}
	})
}

func TestNodesThatAdvertiseTheBalancer(t *testing.T) {
	var s *script
	s = newScript(t, func(w http.ResponseWriter, r logged) {
		if strings.Contains(r.query, "redirect") {
			redirectTo(w, http.StatusMovedPermanently, s.URL+r.path)
			return
		}
		fmt.Fprint(w, oneResult)
	})
	if _, err := openOn(t, []string{s.URL}); err != nil {
		t.Error(err)
	}
}

func TestRealClusterBehindABalancer(t *testing.T) {
	c, direct := realCluster(t)
	if err := direct.Define(t.Context(), []string{schema}); err != nil {
		t.Fatal(err)
	}
	var turn, down atomic.Int64
	down.Store(-1)
	transport := &http.Transport{DialContext: testkit.DialOnly(t, c.URLs()...)}
	defer transport.CloseIdleConnections()
	front := httptest.NewServer(&httputil.ReverseProxy{Transport: transport, Rewrite: func(r *httputil.ProxyRequest) {
		i := turn.Add(1) % 3
		if i == down.Load() {
			i = (i + 1) % 3
		}
		r.Out.URL.Scheme, r.Out.URL.Host, _ = strings.Cut(c.URLs()[i], "://")
	}})
	defer front.Close()
	e, err := openOn(t, []string{front.URL}, client.WithDialContext(testkit.NewDialer(t, front.URL).DialContext))
	if err != nil {
		t.Fatal(err)
	}
	for range 5 {
		useEverything(t, e, time.Minute)
	}
	s, err := store.New(t.Context(), e)
	if err != nil {
		t.Fatal(err)
	}
	x := store.NewExecution("d")
	if _, err := s.Save(t.Context(), x); err != nil {
		t.Fatal(err)
	}
	leader, err := c.Leader(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	down.Store(int64(leader))
	if err := c.Kill(leader); err != nil {
		t.Fatal(err)
	}
	for version := int64(2); version < 8; version++ {
		done, err := s.Update(t.Context(), x.ID, func(*store.Commit) error { return nil })
		if err != nil || done.Execution().Version != version {
			t.Fatalf("update to version %d: %v", version, err)
		}
	}
}

// Nodes cannot pass text that is not UTF-8 to each other.
func TestAnswerThatCannotBeForwarded(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		latin1 := []engine.Statement{{SQL: `SELECT 'caf'||x'e9'`}}
		if _, err := (balancer{nodes: []int{1, 2, 0}}).open(t, c).Query(within(t, 5*time.Second), engine.Linearizable, latin1); !errors.As(err, new(*client.DecodeError)) {
			t.Errorf("with a balancer that also leads to the leader: %v, want the leader's answer", err)
		}
		_, err := balancer{nodes: []int{1}}.open(t, c).Query(within(t, 5*time.Second), engine.Linearizable, latin1)
		if wantKinds(t, err, engine.ErrUnavailable); !strings.Contains(fmt.Sprint(err), "UTF-8") {
			t.Errorf("the error does not name the cause: %v", err)
		}
	})
}
