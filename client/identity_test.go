package client_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/coordination"
	"github.com/quorate/quorate/store/engine"
)

// startWorker does to a store what its first worker does.
func startWorker(t *testing.T, e *client.Engine) {
	t.Helper()
	locks, err := coordination.New(t.Context(), e)
	if err == nil {
		err = locks.Close(t.Context())
	}
	if err != nil {
		t.Fatal(err)
	}
}

// checkMovingAddress lets a configured address lead to another cluster, and back. No request meets the change.
func checkMovingAddress(t *testing.T, toOurs, toTheirs dialFunc, ours, theirs *client.Engine, isWorker bool) {
	t.Helper()
	write := func(e *client.Engine, stmts ...engine.Statement) {
		t.Helper()
		if _, err := e.Exec(within(t, time.Minute), stmts); err != nil {
			t.Fatal(err)
		}
	}
	write(ours, engine.Statement{SQL: schema})
	write(theirs, engine.Statement{SQL: schema})
	startWorker(t, theirs)
	time.Sleep(10 * time.Millisecond) // so its name is the older one
	if !isWorker {
		startWorker(t, ours)
	}
	var hasMoved atomic.Bool
	tunnel := &link{addr: tunnelAddr, dial: func(ctx context.Context, network, addr string) (net.Conn, error) {
		switch {
		case addr != tunnelAddr:
			return nil, fmt.Errorf("no route to %s", addr)
		case hasMoved.Load():
			return toTheirs(ctx, network, addr)
		}
		return toOurs(ctx, network, addr)
	}}
	move := func(away bool) {
		hasMoved.Store(away)
		tunnel.setCut(false)
		time.Sleep(time.Second) // the client sees its connections end
	}
	e, err := client.Open(t.Context(), []string{"http://" + tunnelAddr}, client.WithDialContext(tunnel.DialContext))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	if isWorker {
		startWorker(t, e)
	}
	write(e, count("a")...)

	move(true)
	_, err = e.Exec(within(t, 3*time.Second), count("a"))
	wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnavailable)
	if !strings.Contains(fmt.Sprint(err), "another store") {
		t.Errorf("the error is %v", err)
	}
	wantKinds(t, e.Ping(t.Context()), engine.ErrUnavailable)
	move(false)
	write(e, count("a")...)
	total := []string{`SELECT total(n)=2,count(*) FROM t`}
	if got := dump(t, ours, engine.Linearizable, total) + dump(t, theirs, engine.Linearizable, total); got != "[1 1]\n\n[0 0]\n\n" {
		t.Errorf("the clusters have\n%s", got)
	}

	// A restored backup has the store's name, or none if an earlier release has made it.
	names, err := ours.Query(t.Context(), engine.Linearizable, []engine.Statement{{SQL: `SELECT component FROM quorate_migrations WHERE version=0`}})
	if err != nil || names[0].Len() != 1 {
		t.Fatal(names, err)
	}
	for _, restore := range []engine.Statement{
		{SQL: `UPDATE quorate_migrations SET component=? WHERE version=0`, Args: names[0].Values},
		{SQL: `DELETE FROM quorate_migrations WHERE version=0`},
	} {
		write(theirs, restore)
		move(true)
		write(e, count("b")...)
	}
	// The next worker gives such a store a new name.
	startWorker(t, theirs)
	move(true)
	write(e, count("b")...)
}

func TestNewConnectionsLeadToAnotherStoreWhileOldOnesStay(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		start := func() (*rqlitetest.Cluster, *client.Engine) {
			c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(1))
			e := open(t, c)
			if _, err := e.Exec(t.Context(), []engine.Statement{{SQL: schema}}); err != nil {
				t.Fatal(err)
			}
			startWorker(t, e)
			time.Sleep(time.Second)
			return c, e
		}
		ourCluster, ours := start()
		theirCluster, theirs := start()
		var target atomic.Pointer[rqlitetest.Cluster]
		var strayDials atomic.Int64
		target.Store(ourCluster)
		e, err := client.Open(t.Context(), []string{"http://" + tunnelAddr}, client.WithDialContext(func(ctx context.Context, network, addr string) (net.Conn, error) {
			if addr != tunnelAddr {
				return nil, fmt.Errorf("no route to %s", addr)
			}
			c := target.Load()
			if c == theirCluster {
				strayDials.Add(1)
			}
			return c.DialContext(ctx, network, c.Node(0).Addr())
		}))
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()

		target.Store(theirCluster)
		ourCluster.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute}, rqlitetest.Slow(100*time.Millisecond, 0)) // so one connection is too few
		var acknowledged atomic.Int64
		var writers sync.WaitGroup
		for range 8 {
			writers.Go(func() {
				if _, err := e.Exec(within(t, time.Minute), count("a")); err == nil {
					acknowledged.Add(1)
				}
			})
		}
		writers.Wait()
		total := []string{`SELECT CAST(total(n) AS INTEGER) FROM t`}
		got := dump(t, ours, engine.Linearizable, total) + dump(t, theirs, engine.Linearizable, total)
		if want := fmt.Sprintf("[%d]\n\n[0]\n\n", acknowledged.Load()); got != want || acknowledged.Load() == 0 || strayDials.Load() == 0 {
			t.Errorf("after %d connections to the other store, the clusters have\n%s\nwant\n%s", strayDials.Load(), got, want)
		}
	})
}

func TestConfiguredAddressComesToLeadToAnotherStore(t *testing.T) {
	for _, isWorker := range []bool{true, false} {
		for _, shape := range []struct{ nodes, through int }{{1, 0}, {3, 1}} {
			t.Run(fmt.Sprint(isWorker, shape), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					start := func() (dialFunc, *client.Engine) {
						c := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.Nodes(shape.nodes))
						return func(ctx context.Context, network, _ string) (net.Conn, error) {
							return c.DialContext(ctx, network, c.Node(shape.through).Addr())
						}, open(t, c)
					}
					toOurs, ours := start()
					toTheirs, theirs := start()
					checkMovingAddress(t, toOurs, toTheirs, ours, theirs, isWorker)
				})
			})
		}
	}
}

func TestRealConfiguredAddressComesToLeadToAnotherStore(t *testing.T) {
	start := func() (dialFunc, *client.Engine) {
		c, e := realCluster(t)
		dial := testkit.DialOnly(t, c.URLs()...)
		return func(ctx context.Context, network, _ string) (net.Conn, error) {
			return dial(ctx, network, hostOf(c, 0))
		}, e
	}
	toOurs, ours := start()
	toTheirs, theirs := start()
	checkMovingAddress(t, toOurs, toTheirs, ours, theirs, true)
}
