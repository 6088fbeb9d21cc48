package conformance

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/storetest"
)

// The store keeps all its promises behind a balancer, which here passes the first connection
// of each engine to a follower.
func TestRqlitetestForwarded(t *testing.T) {
	t.Parallel()
	testkit.LongOnly(t)
	c := rqlitetest.Start(t, rqlitetest.LogLimit(0))
	open := func(t testing.TB) engine.Engine {
		var turn atomic.Int64
		dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
			if addr != "balancer.test:4001" {
				return nil, errors.New("no route to host")
			}
			return c.DialContext(ctx, network, c.Node(int(turn.Add(1))%c.Len()).Addr())
		}
		e, err := client.Open(t.Context(), []string{"http://balancer.test:4001"}, client.WithAttemptTimeout(2*time.Minute),
			client.WithDialContext(dial), client.WithLogger(slog.New(slog.DiscardHandler)))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { e.Close() })
		return e
	}
	storetest.Run(t, storetest.Harness{Open: func(t testing.TB) storetest.Database {
		synchronousAtFullSize(t)
		e := open(t)
		if err := storetest.Reset(t.Context(), e); err != nil {
			t.Fatal(err)
		}
		return storetest.Database{Engine: e, Again: open}
	}})
}
