//go:build extra

package main

import (
	"context"
	"errors"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// start returns a test cluster and a store on it. stop ends when the cluster gets
// its tenth write, which meets the given fault.
func start(t *testing.T, fault rqlitetest.Action) (stop context.Context, c *rqlitetest.Cluster, st *store.Store, s *actor.Store) {
	t.Helper()
	c = rqlitetest.Start(t, rqlitetest.Nodes(1), rqlitetest.InMemoryNetwork())
	st, err := store.Open(t.Context(), client.Cluster(c.URLs(), client.WithDialContext(c.DialContext)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = st.Close() })
	if s, err = actor.New(st); err != nil {
		t.Fatal(err)
	}
	stop, signal := context.WithCancel(t.Context())
	t.Cleanup(signal)
	writes := 0
	c.Inject(rqlitetest.Match{Kind: rqlitetest.KindExecute | rqlitetest.KindRequest, If: func(*rqlitetest.Request) bool {
		if writes++; writes == 10 {
			signal()
		}
		return writes >= 10
	}}, fault)
	return stop, c, st, s
}

// TestDrain: what was accepted before the signal is committed after it.
func TestDrain(t *testing.T) {
	stop, _, st, s := start(t, rqlitetest.Slow(time.Millisecond, 0))
	accepted, err := serve(stop, s)
	if err != nil || accepted < 10 {
		t.Fatalf("accepted %d, %v", accepted, err)
	}
	stored, q := 0, store.ListQuery{Limit: 1000}
	for {
		page, err := st.List(t.Context(), q)
		if err != nil {
			t.Fatal(err)
		}
		stored += len(page.Items)
		if q.Cursor = page.Next; q.Cursor == "" {
			break
		}
	}
	if stored != accepted {
		t.Errorf("accepted %d, stored %d", accepted, stored)
	}
}

// TestDeadline: a database that does not answer cannot hold up the end, and the
// error accounts for what is left.
func TestDeadline(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		stop, c, _, s := start(t, rqlitetest.Hang())
		_, err := serve(stop, s)
		var left *actor.CloseError
		if !errors.As(err, &left) || left.InFlight == 0 || !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("got %v, want that the time was up, with something in flight", err)
		}
		c.ClearFaults()
	})
}
