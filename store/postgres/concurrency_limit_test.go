package postgres

import (
	"context"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

func TestAShareFollowsTheCensus(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newConcurrencyLimit(16)
		for range 40 {
			go s.acquire(t.Context())
		}
		synctest.Wait()
		for _, step := range []struct {
			sessionCount
			size    int
			listens bool
		}{
			{sessionCount{sessions: 50, free: 40}, 3, true},
			{sessionCount{sessions: 20, free: 70}, 16, true},
			{sessionCount{sessions: 50, free: 40}, 16, true},
			{sessionCount{sessions: 70, free: 20}, 3, true},
			{sessionCount{sessions: 20, free: 0}, 1, false},
			{sessionCount{sessions: 20, free: 1}, 1, false},
			{sessionCount{sessions: 70, free: 20}, 3, true},
		} {
			for range 20 {
				s.resize(step.sessionCount, s.size)
			}
			if listens := s.listening.Err() == nil; s.size != step.size || listens != step.listens {
				t.Errorf("%+v: size %d, listens %t", step, s.size, listens)
			}
		}
	})
}

func TestSlowCallsDelayOthersByOneTurnAtMost(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newConcurrencyLimit(16)
		for range 40 {
			go s.enter(t.Context())
		}
		synctest.Wait()
		for _, want := range []time.Duration{permitTimeout, 0} {
			began := time.Now()
			s.enter(t.Context())()
			if got := time.Since(began); got != want {
				t.Errorf("waited %v, want %v", got, want)
			}
			time.Sleep(2 * permitTimeout)
		}
	})
}

func TestOpenTransactionsHoldNoTurnAndIdleConnectionsClose(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e, err := newServer(t).open()
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		began := time.Now()
		txs := make([]engine.Tx, 8)
		for i := range txs {
			if txs[i], err = e.Begin(t.Context()); err != nil {
				t.Fatal(err)
			}
		}
		for _, tx := range txs {
			tx.Rollback()
		}
		if waited := time.Since(began); waited >= permitTimeout || e.pool.connCount() != len(txs) {
			t.Errorf("%d connections after %v", e.pool.connCount(), waited)
		}
		time.Sleep(maxIdle + time.Second)
		if n := e.pool.connCount(); n != 1 {
			t.Errorf("%d idle connections stay, want 1", n)
		}
	})
}

func TestARefusedPoolMakesDoWithItsConnections(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		var logins atomic.Int32
		s.start = func(map[string]string) []pgproto3.BackendMessage {
			if logins.Load() > 1 {
				return []pgproto3.BackendMessage{says("FATAL", "53300")}
			}
			return nil
		}
		s.answer = func(*exchange) ([]pgproto3.BackendMessage, bool) {
			time.Sleep(time.Millisecond)
			return nil, false
		}
		e, err := s.open(WithMaxConns(4), WithDialContext(func(context.Context, string, string) (net.Conn, error) {
			logins.Add(1)
			return s.dial(), nil
		}))
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		var callers sync.WaitGroup
		for range 4 {
			callers.Go(func() {
				for range 50 {
					ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
					if _, err := e.Exec(ctx, []engine.Statement{put("a", 1)}); err != nil {
						t.Error(err)
					}
					cancel()
				}
			})
		}
		callers.Wait()
		if n := logins.Load(); n < 2 || n > 4 {
			t.Errorf("%d logins, want 2 to 4", n)
		}
	})
}
