package client_test

import (
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
)

func TestIdleClientDiscoversNodesThatJoin(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newSite(t, 1)
		e := s.open(t, 1)
		// Each host replaces the one before it, which keeps running with an outdated list, or is gone.
		for old, state := range []hostState{removed, absent, removed, absent} {
			s.restartAs(old+1, healthy)
			time.Sleep(30 * time.Second)
			s.ours.Elect(old + 1)
			s.restartAs(old, state)
		}
		time.Sleep(time.Minute)
		s.wantWorking(t, e)
	})
}

func TestDiscoveryCostsAnIdleClientLittle(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		connections := e.Stats().Connections
		time.Sleep(10*time.Minute + time.Second)
		if log := c.LogOf(rqlitetest.KindAny); len(log) != 30 || requests(c, rqlitetest.KindNodes) != 30 {
			t.Errorf("ten idle minutes took:%s", describe(log))
		}
		c.ResetLog()
		_, err := e.Exec(enginectx.ByIndex.Mark(t.Context()), count("a"))
		check(t, err)
		opened := e.Stats().Connections - connections
		if log := c.LogOf(rqlitetest.KindAny); len(log) != 1 || opened != 0 {
			t.Errorf("%d new connections, and the write took:%s", opened, describe(log))
		}
	})
}

func TestSlowListDelaysNoCall(t *testing.T) {
	inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, e *client.Engine) {
		slow := c.Inject(rqlitetest.Match{Kind: rqlitetest.KindNodes}, rqlitetest.Slow(900*time.Millisecond, 0))
		check(t, slow.WaitHits(within(t, time.Minute), 1))
		_, err := e.Exec(within(t, time.Millisecond), count("a"))
		check(t, err)
	})
}
