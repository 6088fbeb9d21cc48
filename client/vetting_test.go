package client_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlited"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

type dialFunc = func(ctx context.Context, network, addr string) (net.Conn, error)

// link is the client's way to one address, which a test can cut.
type link struct {
	addr string
	dial dialFunc

	mu    sync.Mutex
	isCut bool
	conns []net.Conn
}

func (l *link) DialContext(ctx context.Context, network, addr string) (net.Conn, error) {
	if addr != l.addr {
		return l.dial(ctx, network, addr)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.isCut {
		return nil, errors.New("no route to host")
	}
	conn, err := l.dial(ctx, network, addr)
	if err == nil {
		l.conns = append(l.conns, conn)
	}
	return conn, err
}

func (l *link) setCut(cut bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.isCut = cut
	for _, conn := range l.conns {
		conn.Close()
	}
}

const tunnelAddr = "tunnel.test:4001"

// checkTunnel reaches one cluster through a tunnel, while the addresses that it advertises lead to another.
func checkTunnel(t *testing.T, dial dialFunc, ours, theirs *client.Engine) {
	t.Helper()
	tunnel := &link{addr: tunnelAddr, dial: dial}
	var log testkit.Buffer
	e, err := client.Open(t.Context(), []string{"http://" + tunnelAddr}, client.WithDialContext(tunnel.DialContext), client.WithLogger(slog.New(slog.NewTextHandler(&log, nil))))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	if err := errors.Join(e.Define(t.Context(), []string{schema}), theirs.Define(t.Context(), []string{schema})); err != nil {
		t.Fatal(err)
	}
	useEverything(t, e, time.Minute)

	tunnel.setCut(true)
	for _, level := range []engine.Consistency{engine.Stale, engine.Linearizable} {
		_, err = e.Query(within(t, time.Second), level, selectOne)
		wantKinds(t, err, engine.ErrUnavailable)
	}
	_, err = e.Exec(within(t, time.Second), count("a"))
	wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
	tunnel.setCut(false)
	useEverything(t, e, time.Minute)

	total := []string{`SELECT total(n)=2,count(*) FROM t`}
	if got := dump(t, ours, engine.Linearizable, total) + dump(t, theirs, engine.Linearizable, total); got != "[1 1]\n\n[0 0]\n\n" {
		t.Errorf("the clusters have\n%s", got)
	}
	if !strings.Contains(log.String(), "another cluster listens") {
		t.Errorf("the log has only\n%s", log.String())
	}
}

// The two clusters have the same names and addresses, and logs of nearly the same length.
func TestAdvertisedAddressOfAnotherCluster(t *testing.T) {
	testkit.Slow(t)
	for _, shape := range []struct{ nodes, through int }{{1, 0}, {3, 0}, {3, 1}} {
		for ahead := -2; ahead <= 4; ahead++ {
			t.Run(fmt.Sprint(shape, ahead), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					a := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(shape.nodes))
					b := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(shape.nodes))
					ours, theirs := open(t, a), open(t, b)
					for lead := func() int { return int(b.Index()) - int(a.Index()) }; lead() != ahead; {
						behind := map[bool]*client.Engine{true: theirs, false: ours}[lead() < ahead]
						if _, err := behind.Exec(t.Context(), selectOne); err != nil {
							t.Fatal(err)
						}
					}
					checkTunnel(t, func(ctx context.Context, network, addr string) (net.Conn, error) {
						if addr == tunnelAddr {
							return a.DialContext(ctx, network, a.Node(shape.through).Addr())
						}
						return b.DialContext(ctx, network, addr)
					}, ours, theirs)
				})
			})
		}
	}
}

func TestRealAdvertisedAddressOfAnotherCluster(t *testing.T) {
	a, ours := realCluster(t)
	b, theirs := realCluster(t)
	routes := map[string]string{tunnelAddr: hostOf(a, 0)}
	for i := range a.Len() {
		routes[hostOf(a, i)] = hostOf(b, i)
	}
	dial := testkit.DialOnly(t, append(a.URLs(), b.URLs()...)...)
	checkTunnel(t, func(ctx context.Context, network, addr string) (net.Conn, error) {
		return dial(ctx, network, routes[addr])
	}, ours, theirs)
}

func hostOf(c *rqlited.Cluster, i int) string { return strings.TrimPrefix(c.URLs()[i], "http://") }

// One URL is enough, even if its node goes for good right after the opening, or another one could not be vetted then.
func TestListedNodesOutliveTheConfiguredOne(t *testing.T) {
	for name, isLate := range map[string]bool{"at once": false, "vetted later": true} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				c.SetLatency(300*time.Millisecond, 0)
				second := &link{addr: c.Node(1).Addr(), dial: c.DialContext, isCut: isLate}
				third := &link{addr: c.Node(2).Addr(), dial: second.DialContext, isCut: isLate}
				e, err := client.Open(t.Context(), c.URLs()[:1], client.WithDialContext(third.DialContext))
				if err != nil {
					t.Fatal(err)
				}
				defer e.Close()
				if isLate {
					time.Sleep(time.Minute)
					second.setCut(false)
					third.setCut(false)
					time.Sleep(20 * time.Second)
				}
				c.Node(0).Stop()
				if err := e.Ping(t.Context()); err != nil {
					time.Sleep(5 * time.Second)
				}
				useEverything(t, e, 10*time.Second)
			})
		})
	}
}

// writeUntilDone repeats a write that is safe to repeat, with a time limit for each try.
func writeUntilDone(t *testing.T, e *client.Engine, each, inAll time.Duration) {
	t.Helper()
	for end := time.Now().Add(inAll); ; {
		_, err := e.Exec(within(t, each), []engine.Statement{{SQL: `INSERT OR IGNORE INTO t(id) VALUES('b')`}})
		if time.Now().After(end) {
			t.Fatalf("no write for %v: %v", inAll, err)
		}
		if err == nil {
			return
		}
	}
}

func TestLeaderThatOnlyFollowersReach(t *testing.T) {
	for name, setup := range map[string]struct {
		urls    int
		opt     client.Option
		refuses bool
		limit   time.Duration // of the caller
	}{
		"dropped packets":  {urls: 3, limit: time.Minute},
		"impatient caller": {urls: 3, limit: 700 * time.Millisecond},
		"refused":          {urls: 3, limit: time.Minute, refuses: true},
		"one URL":          {urls: 1, limit: time.Minute},
		"configured nodes": {urls: 3, limit: time.Minute, opt: client.WithConfiguredNodesOnly()},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				leader := c.Leader()
				direct := &link{addr: leader.Addr(), dial: c.DialContext}
				e, err := client.Open(t.Context(), c.URLs()[:setup.urls], client.WithDialContext(direct.DialContext), setup.opt)
				if err != nil {
					t.Fatal(err)
				}
				defer e.Close()
				if setup.refuses {
					direct.setCut(true)
				} else {
					leader.BlackHole()
				}
				writeUntilDone(t, e, setup.limit, 3*time.Second)
				for range 6 {
					if _, err := e.Exec(within(t, 100*time.Millisecond), count("a")); err != nil {
						t.Fatal(err)
					}
					if err := e.Ping(t.Context()); err != nil {
						t.Fatal(err)
					}
					time.Sleep(10 * time.Second)
				}

				direct.setCut(false)
				leader.Heal()
				time.Sleep(20 * time.Second)
				c.ResetLog()
				if _, err := e.Exec(t.Context(), count("a")); err != nil {
					t.Fatal(err)
				}
				if log := c.LogOf(rqlitetest.KindExecute); len(log) != 1 || log[0].Node != leader.ID() || applied(t, c, "a") != 7 {
					t.Errorf("%d of 7 writes, and in the end:%s", applied(t, c, "a"), describe(log))
				}
			})
		})
	}
}

func TestRealLeaderThatOnlyFollowersReach(t *testing.T) {
	c, other := realCluster(t)
	leader, err := c.Leader(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	direct := &link{addr: hostOf(c, leader), dial: testkit.DialOnly(t, c.URLs()...)}
	e, err := openOn(t, c.URLs()[leader:leader+1], client.WithDialContext(direct.DialContext))
	if err != nil {
		t.Fatal(err)
	}
	if err := other.Define(t.Context(), []string{schema}); err != nil {
		t.Fatal(err)
	}
	direct.setCut(true)
	writeUntilDone(t, e, time.Minute, time.Minute)
	useEverything(t, e, time.Minute)
}
