package client_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

func TestLeaderRestartsWithAnUntrustedCertificate(t *testing.T) {
	for name, elect := range map[string]func(*rqlitetest.Cluster){
		"another node leads": func(c *rqlitetest.Cluster) { c.Elect(1) },
		"during an election": func(c *rqlitetest.Cluster) { c.LoseLeader(2 * time.Second) },
		"it leads again":     func(*rqlitetest.Cluster) {},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				untrusted := rqlitetest.Start(t, rqlitetest.InMemoryNetwork(), rqlitetest.TLS())
				var hasRestarted atomic.Bool
				dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
					if hasRestarted.Load() && addr == c.Node(0).Addr() {
						return untrusted.DialContext(ctx, network, addr)
					}
					return c.DialContext(ctx, network, addr)
				}
				e, err := client.Open(t.Context(), c.URLs(), client.WithTLS(c.TLSConfig()), client.WithDialContext(dial))
				check(t, err)
				defer e.Close()
				synctest.Wait()
				hasRestarted.Store(true)
				c.Node(0).ResetConns()
				elect(c)
				synctest.Wait()
				_, err = e.Exec(within(t, 5*time.Second), count("a"))
				if err != nil || applied(t, c, "a") != 1 {
					t.Errorf("applied %d times: %v", applied(t, c, "a"), err)
				}
			}, rqlitetest.TLS())
		})
	}
}

func TestFormerLeaderRejectsTheClient(t *testing.T) {
	for _, state := range []hostState{wrongPassword, wrongService} {
		faketime.Test(t, func(t *testing.T) {
			s := newSite(t, 3)
			e := s.open(t, 1)
			s.ours.Elect(1)
			s.restartAs(0, state)
			s.wantWorking(t, e)
			for range 6 {
				_, err := e.Query(within(t, time.Second), engine.Stale, selectOne)
				check(t, err)
			}
		})
	}
}

func TestRejectionByAllNodesFailsAtOnce(t *testing.T) {
	for name, setup := range map[string]struct {
		kinds     rqlitetest.Kind
		nodeHangs bool
		maxDelay  time.Duration // of all calls together
	}{
		"wrong password": {kinds: rqlitetest.KindAny},
		"read-only user": {kinds: rqlitetest.KindExecute},
		"a node hangs":   {kinds: rqlitetest.KindAny, nodeHangs: true, maxDelay: 500 * time.Millisecond},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
				c.Inject(rqlitetest.Match{Kind: setup.kinds}, rqlitetest.Unauthorized())
				if setup.nodeHangs {
					c.Node(2).BlackHole()
				}
				began := time.Now()
				for range 20 {
					_, err := e.Exec(enginectx.ByIndex.Mark(t.Context()), count("a"))
					wantKinds(t, err, engine.ErrNotApplied, engine.ErrUnauthorized)
				}
				took, sent := time.Since(began), requests(c, rqlitetest.KindDB)
				if took > setup.maxDelay || sent > 22 {
					t.Errorf("20 calls took %v and %d requests", took, sent)
				}
			})
		})
	}
}
