package client_test

import (
	"context"
	"errors"
	"flag"
	"io"
	"log"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/testing/delay"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// readAcrossPause pauses the leader until its successor has inserted a row into t and has created the table "later".
// It then starts the reads, and resumes the old leader while they are waiting for it.
func readAcrossPause(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine, reads ...func()) {
	t.Helper()
	c.SetLatency(time.Millisecond, time.Millisecond) // so that all reads arrive before the first is answered
	old := c.Leader()
	old.Pause()
	if err := writer.Define(t.Context(), []string{`INSERT OR IGNORE INTO t(id) VALUES('a')`, `CREATE TABLE IF NOT EXISTS later AS SELECT * FROM t`}); err != nil {
		t.Fatal(err)
	}
	var reading sync.WaitGroup
	for _, read := range reads {
		reading.Go(read)
	}
	time.Sleep(100 * time.Millisecond)
	old.ResumeStale(60 * time.Millisecond)
	reading.Wait()
}

func TestPausedLeaderMisleadsAPlainClient(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine) {
		plain := c.Client()
		defer plain.CloseIdleConnections()
		readAcrossPause(t, c, writer, func() {
			resp, err := plain.Get(c.URL(0) + "/db/query?level=linearizable&q=SELECT+count(*)+FROM+t")
			if err != nil {
				t.Error(err)
				return
			}
			defer resp.Body.Close()
			if body, err := io.ReadAll(resp.Body); err != nil || !strings.Contains(string(body), "[[0]]") {
				t.Errorf("got %s, %v, want a stale count", body, err)
			}
		})
	})
}

var selectRow = []engine.Statement{{SQL: "SELECT id FROM t"}}

// wantFreshRead checks that a linearizable query finds one row.
func wantFreshRead(ctx context.Context, t *testing.T, e *client.Engine, stmts []engine.Statement) {
	t.Helper()
	if results, err := e.Query(ctx, engine.Linearizable, stmts); err != nil || results[0].Len() != 1 {
		t.Errorf("got %v, %v, want the acknowledged row", results, err)
	}
}

func TestNoReadIsStaleAfterAPauseOfTheLeader(t *testing.T) {
	for name, openReader := range map[string]func(*testing.T, *rqlitetest.Cluster) *client.Engine{
		"direct":                   func(t *testing.T, c *rqlitetest.Cluster) *client.Engine { return open(t, c) },
		"balancer, leader first":   balancer{nodes: []int{0}}.open,
		"balancer, follower first": balancer{nodes: []int{1, 0, 2, 0}}.open,
	} {
		for _, table := range []string{"t", "later"} {
			t.Run(name+"/"+table, func(t *testing.T) {
				inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine) {
					reader := openReader(t, c)
					stmts := []engine.Statement{{SQL: "SELECT id FROM " + table}}
					read := func() { wantFreshRead(t.Context(), t, reader, stmts) }
					briefRead := func() { wantFreshRead(enginectx.Brief.Mark(t.Context()), t, reader, stmts) }
					readAcrossPause(t, c, writer, read, read, read, briefRead, briefRead, briefRead)
				})
			})
		}
	}
}

func isBarrier(r *rqlitetest.Request) bool { return strings.Contains(r.Query, "level=strong") }

// The barrier is delayed until the old leader has been elected again, so its success says nothing about an earlier read.
func TestNoReadIsStaleIfTheLeaderLosesAndRegainsTheLead(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, writer *client.Engine) {
		reader := open(t, c)
		c.Inject(rqlitetest.Match{If: isBarrier, Times: 1}, rqlitetest.Slow(100*time.Millisecond, 0))
		readAcrossPause(t, c, writer, func() { wantFreshRead(t.Context(), t, reader, selectRow) }, func() {
			time.Sleep(180 * time.Millisecond)
			if !c.Elect(0) {
				t.Error("the old leader cannot be elected")
			}
		})
	})
}

// A node that has restarted after the barrier leads before it has replayed its log. Its weak reads lack the row.
func TestNoReadIsStaleIfTheNodeRestartsAfterTheBarrier(t *testing.T) {
	for name, barrier := range map[string]rqlitetest.Action{
		"new connection":                rqlitetest.Edit(func(r *rqlitetest.Response) { r.Header.Set("Connection", "close") }),
		"connection that a proxy keeps": rqlitetest.Slow(0, time.Second),
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
				_, err := e.Exec(t.Context(), insert("a"))
				check(t, err)
				synctest.Wait()
				c.Leader().ResetConns() // so that the barrier's connection is the only one that a restart would end
				synctest.Wait()
				isWeak := func(r *rqlitetest.Request) bool { return strings.Contains(r.Query, "level=weak") }
				c.Inject(rqlitetest.Match{If: isBarrier, Times: 1}, barrier)
				c.Inject(rqlitetest.Match{If: isWeak}, rqlitetest.Respond(200, "application/json", `{"results":[{"columns":["id"],"types":["text"]}]}`))
				wantFreshRead(t.Context(), t, e, selectRow)
			})
		})
	}
}

// levelsOf returns the levels of the queries that the nodes have got from calls, as opposed to the checks of connections.
func levelsOf(c *rqlitetest.Cluster) string {
	var levels []string
	for _, r := range c.LogOf(rqlitetest.KindQuery) {
		q, _ := url.ParseQuery(r.Query)
		if level := q.Get("level"); level == "strong" && q.Get("db_timeout") != "5000ms" {
			levels = append(levels, "strong without its time limit")
		} else if level != "none" {
			levels = append(levels, level)
		}
	}
	return strings.Join(levels, ",")
}

func TestRequestsOfARead(t *testing.T) {
	direct := func(opts ...client.Option) func(*testing.T, *rqlitetest.Cluster) *client.Engine {
		return func(t *testing.T, c *rqlitetest.Cluster) *client.Engine { return open(t, c, opts...) }
	}
	alias := func(t *testing.T, c *rqlitetest.Cluster) *client.Engine {
		e, err := client.Open(t.Context(), []string{"http://alias.test:4001"}, client.WithDialContext(func(ctx context.Context, network, addr string) (net.Conn, error) {
			return c.DialContext(ctx, network, strings.Replace(addr, "alias.test:4001", c.Node(0).Addr(), 1))
		}))
		check(t, err)
		t.Cleanup(func() { e.Close() })
		return e
	}
	query := func(level engine.Consistency, flags ...enginectx.Flag) func(context.Context, *client.Engine) error {
		return func(ctx context.Context, e *client.Engine) error {
			for _, flag := range flags {
				ctx = flag.Mark(ctx)
			}
			_, err := e.Query(ctx, level, selectOne)
			return err
		}
	}
	read, poll := query(engine.Linearizable), query(engine.Linearizable, enginectx.Poll)
	behindBalancer := balancer{nodes: []int{0}}.open
	for name, tc := range map[string]struct {
		cluster rqlitetest.Option
		open    func(*testing.T, *rqlitetest.Cluster) *client.Engine
		call    func(context.Context, *client.Engine) error
		levels  string
	}{
		"linearizable":               {rqlitetest.Nodes(3), direct(), read, "strong,weak"},
		"with one connection":        {rqlitetest.Nodes(3), direct(client.WithMaxConns(1)), read, "strong,weak"},
		"by another name":            {rqlitetest.Nodes(3), alias, read, "strong,weak"},
		"behind a balancer":          {rqlitetest.Nodes(3), behindBalancer, read, "strong"},
		"one node behind a balancer": {rqlitetest.Nodes(1), behindBalancer, read, "strong,weak"},
		"old server":                 {rqlitetest.Version("v8.32.3"), direct(), read, "strong"},
		"brief":                      {rqlitetest.Nodes(3), direct(), query(engine.Linearizable, enginectx.Brief), "strong"},
		"poll":                       {rqlitetest.Nodes(3), direct(), poll, "linearizable"},
		"poll behind a balancer":     {rqlitetest.Nodes(3), behindBalancer, poll, "linearizable"},
		"weak":                       {rqlitetest.Nodes(3), direct(), query(engine.Weak), "weak"},
		"ping":                       {rqlitetest.Nodes(3), direct(), func(ctx context.Context, e *client.Engine) error { return e.Ping(ctx) }, "linearizable"},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				e := tc.open(t, c)
				synctest.Wait()
				c.ResetLog()
				check(t, tc.call(t.Context(), e))
				if got := levelsOf(c); got != tc.levels {
					t.Errorf("got %s, want %s", got, tc.levels)
				}
			}, tc.cluster)
		})
	}
}

func TestReadsWhileAllDisksAreFull(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		c.Inject(rqlitetest.Match{If: isBarrier}, rqlitetest.ErrorUnapplied(`unable to store logs within log store, err: "write raft.db: no space left on device"`))
		_, err := e.Query(within(t, time.Minute), engine.Linearizable, selectOne)
		wantKinds(t, err, engine.ErrNotApplied, engine.ErrFull)
		_, err = e.Query(within(t, time.Minute), engine.Stale, selectOne)
		check(t, err)
	})
}

// openBehindProxy opens an engine that reaches the nodes only through a proxy, which sends each request to the next of nodes.
func openBehindProxy(t *testing.T, c *rqlited.Cluster, nodes []int, opts ...client.Option) *client.Engine {
	t.Helper()
	var turn atomic.Int64
	transport := &http.Transport{DialContext: testkit.DialOnly(t, c.URLs()...)}
	t.Cleanup(transport.CloseIdleConnections)
	front := httptest.NewServer(&httputil.ReverseProxy{Transport: transport, ErrorLog: log.New(io.Discard, "", 0), Rewrite: func(r *httputil.ProxyRequest) {
		r.Out.URL.Scheme, r.Out.URL.Host = "http", hostOf(c, nodes[int(turn.Add(1))%len(nodes)])
	}})
	t.Cleanup(front.Close)
	e, err := client.Open(t.Context(), []string{front.URL}, append(opts, client.WithDialContext(testkit.NewDialer(t, front.URL).DialContext))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { e.Close() })
	return e
}

var endless = []engine.Statement{{SQL: `WITH RECURSIVE r(i) AS (SELECT 1 UNION ALL SELECT i FROM r) SELECT count(*) FROM r`}}

func TestRealClusterCancelsAnEndlessQueryInTheLog(t *testing.T) {
	c, _ := realCluster(t)
	e := openBehindProxy(t, c, []int{0, 1, 2}, client.WithAttemptTimeout(4*time.Second))
	ctx := within(t, time.Minute)
	if _, err := e.Query(ctx, engine.Linearizable, endless); err == nil || !strings.Contains(err.Error(), "query timeout") {
		t.Errorf("got %v, want the node to cancel the query", err)
	}
	_, err := e.Query(ctx, engine.Linearizable, append(endless, selectOne...))
	wantKinds(t, err, engine.ErrNotApplied)
	if err := e.Define(ctx, []string{schema}); err != nil {
		t.Errorf("a write after the query: %v", err)
	}
}

func TestRealClusterWritesDuringAnEndlessQuery(t *testing.T) {
	_, e := realCluster(t, client.WithAttemptTimeout(time.Hour))
	check(t, e.Define(t.Context(), []string{schema}))
	before := e.Stats().Requests
	ctx, cancel := context.WithCancel(t.Context())
	var reading sync.WaitGroup
	defer reading.Wait()
	defer cancel()
	reading.Go(func() {
		_, err := e.Query(ctx, engine.Linearizable, endless)
		wantKinds(t, err, context.Canceled)
	})
	for e.Stats().Requests < before+2 { // the barrier and the query
		time.Sleep(time.Millisecond)
	}
	for range 10 {
		_, err := e.Exec(within(t, time.Minute), count("a"))
		check(t, err)
	}
}

var pauses = flag.Int("pauses", 2, "how often TestRealPausesCauseNoStaleRead pauses the leader")

func TestRealPausesCauseNoStaleRead(t *testing.T) {
	ctx := t.Context()
	c, err := rqlited.Start(ctx, delay.BetweenNodes(60*time.Millisecond, rqlited.Options{Binary: testkit.Rqlited(t)}))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	openDirect := func() *client.Engine {
		e, err := client.Open(ctx, c.URLs())
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { e.Close() })
		return e
	}
	writer := openDirect()
	check(t, writer.Define(ctx, []string{schema}))
	_, err = writer.Exec(ctx, count("a"))
	check(t, err)
	direct := openDirect()
	// Polls have no proof, so they show whether the pauses can cause a stale read.
	readers := map[string]struct {
		ctx context.Context
		e   *client.Engine
	}{
		"query":          {ctx, direct},
		"load":           {enginectx.Brief.Mark(ctx), direct},
		"behind a proxy": {ctx, openBehindProxy(t, c, []int{0, 1, 2})},
		"poll":           {enginectx.Poll.Mark(ctx), openDirect()},
	}
	var mu sync.Mutex
	stale := map[string]int{}
	startReads := func(reading *sync.WaitGroup, acknowledged int64) {
		for name, r := range readers {
			for range 3 {
				reading.Go(func() {
					results, err := r.e.Query(r.ctx, engine.Linearizable, []engine.Statement{{SQL: "SELECT n FROM t"}})
					if err != nil {
						t.Errorf("%s: %v", name, err)
					} else if n, _ := results[0].Values[0].Int(); n < acknowledged {
						mu.Lock()
						defer mu.Unlock()
						stale[name]++
					}
				})
			}
		}
	}
	for round := range int64(*pauses) {
		var reading sync.WaitGroup
		for range 4 { // Each reader finds the leader, whose messages to its followers are then under way.
			startReads(&reading, round+1)
			time.Sleep(15 * time.Millisecond)
		}
		reading.Wait()
		leader, err := c.Leader(ctx)
		check(t, err)
		check(t, c.Pause(leader))
		set := []engine.Statement{{SQL: "UPDATE t SET n=?", Args: []engine.Value{engine.Int(round + 2)}}}
		for _, err = writer.Exec(ctx, set); errors.Is(err, engine.ErrOutcomeUnknown); {
			_, err = writer.Exec(ctx, set)
		}
		check(t, err)
		startReads(&reading, round+2)
		time.Sleep(100 * time.Millisecond)
		check(t, c.Resume(leader))
		reading.Wait()
	}
	t.Logf("stale reads after %d pauses: %v", *pauses, stale)
	if delete(stale, "poll"); len(stale) > 0 {
		t.Error("a read with a proof was stale")
	}
}
