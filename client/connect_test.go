package client_test

import (
	"context"
	"fmt"
	"net"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// moveApart puts one round trip between any two nodes, and between the nodes and a client with the returned option.
func moveApart(c *rqlitetest.Cluster, roundTrip time.Duration) client.Option {
	asksAnotherNode := func(r *rqlitetest.Request) bool {
		return r.Kind == rqlitetest.KindNodes || !r.Node.IsLeader() || r.Has("linearizable_timeout")
	}
	c.Inject(rqlitetest.Match{If: asksAnotherNode}, rqlitetest.Slow(roundTrip, roundTrip))
	c.Inject(rqlitetest.Match{}, rqlitetest.Slow(roundTrip/2, roundTrip/2))
	c.SetLatency(roundTrip, 0)
	return client.WithDialContext(func(ctx context.Context, network, addr string) (net.Conn, error) {
		select {
		case <-time.After(2 * roundTrip): // the handshakes of TCP and TLS
			return c.DialContext(ctx, network, addr)
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	})
}

func TestOneAttemptOpensADistantClusterAndFindsAllNodes(t *testing.T) {
	testkit.Slow(t)
	for _, roundTrip := range []time.Duration{60 * time.Millisecond, 150 * time.Millisecond, 220 * time.Millisecond} {
		for configured, role := range []string{"leader", "follower"} {
			t.Run(fmt.Sprint(roundTrip, " to a ", role), func(t *testing.T) {
				inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
					e, err := client.Open(t.Context(), []string{c.URL(configured)}, moveApart(c, roundTrip), client.WithConnectAttempts(1))
					if err != nil {
						t.Fatal(err)
					}
					defer e.Close()
					time.Sleep(time.Minute)
					c.Node(configured).Pause()
					if _, err := e.Query(within(t, 9*time.Second), engine.Linearizable, selectOne); err != nil {
						t.Errorf("without the configured node: %v", err)
					}
				})
			})
		}
	}
}
