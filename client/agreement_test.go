package client_test

import (
	"context"
	"fmt"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func wantDisagreement(t *testing.T, e *client.Engine, err error) {
	t.Helper()
	if err == nil {
		e.Close()
	}
	if testkit.WantErr(t, err, engine.ErrInvalid); !strings.Contains(fmt.Sprint(err), "different clusters") {
		t.Errorf("the error does not name the cause: %v", err)
	}
}

func TestOpenRefusesNodesOfDifferentClusters(t *testing.T) {
	withoutIndex := rqlitetest.Edit(func(r *rqlitetest.Response) {
		r.Body = []byte(strings.Replace(string(r.Body), "raft_index", "other", 1))
	})
	for name, prepare := range map[string]func(*site){
		"ours answer first":   func(s *site) { s.theirs.SetLatency(0, 50*time.Millisecond) },
		"theirs answer first": func(s *site) { s.ours.SetLatency(0, 50*time.Millisecond) },
		"servers that return no index": func(s *site) {
			s.ours.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery}, withoutIndex)
			s.theirs.Inject(rqlitetest.Match{Kind: rqlitetest.KindQuery}, withoutIndex)
		},
	} {
		t.Run(name, func(t *testing.T) {
			faketime.Test(t, func(t *testing.T) {
				s := newSite(t, 3)
				s.restartAs(2, reused)
				prepare(s)
				e, err := client.Open(t.Context(), s.ours.URLs()[:3], client.WithDialContext(s.dial))
				wantDisagreement(t, e, err)
			})
		})
	}
}

func TestOpenAcceptsNodesOfOneCluster(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
		c.Node(2).BlackHole()
		dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
			return c.DialContext(ctx, network, strings.Replace(addr, "alias.test:4001", c.Node(0).Addr(), 1))
		}
		began := time.Now()
		e, err := client.Open(t.Context(), append(c.URLs(), "http://alias.test:4001"), client.WithDialContext(dial))
		check(t, err)
		defer e.Close()
		if took := time.Since(began); took > time.Second {
			t.Errorf("a silent node has delayed Open by %v", took)
		}
	})
}

func TestRealOpenRefusesNodesOfDifferentClusters(t *testing.T) {
	ours, _ := realCluster(t)
	theirs, _ := realCluster(t)
	e, err := client.Open(t.Context(), append(ours.URLs()[:2], theirs.URLs()[2]))
	wantDisagreement(t, e, err)
}
