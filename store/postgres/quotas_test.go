package postgres

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

func TestSingleWritesFillThePoolAndLetBatchesPass(t *testing.T) {
	const calls, each = 160, 200 * time.Millisecond
	for _, conns := range []int{1, 2, 16} {
		faketime.Test(t, func(t *testing.T) {
			s := newServer(t)
			var slow atomic.Bool
			s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
				if slow.Load() && m.executes > 0 && m.find("quorate.path") < 0 {
					time.Sleep(each)
				}
				return nil, false
			}
			e, err := s.open(WithMaxConns(conns))
			if err != nil {
				t.Fatal(err)
			}
			defer e.Close()
			write := func(ctx context.Context) {
				if _, err := e.Exec(ctx, []engine.Statement{put("a", 1)}); err != nil {
					t.Error(err)
				}
			}
			slow.Store(true)
			began := time.Now()
			// Only whole calls count, because on Windows each call also spends 1 ms on checking its connection.
			elapsed := func() time.Duration { return time.Since(began).Truncate(each) }
			var callers sync.WaitGroup
			for range calls {
				callers.Go(func() { write(t.Context()) })
			}
			synctest.Wait()
			write(heldup.With(t.Context(), heldup.Stage{Batch: true}, nil))
			if took := elapsed(); took != 2*each {
				t.Errorf("%d connections: a batch took %v, want the time of one other call and its own", conns, took)
			}
			callers.Wait()
			if took, want := elapsed(), time.Duration(calls/conns+1)*each; took != want {
				t.Errorf("%d connections: all calls took %v, want %v", conns, took, want)
			}
		})
	}
}

func TestAnOwnTransactionWithoutATurnMayBeRepeated(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		e, err := newServer(t).open(WithMaxConns(2))
		if err != nil {
			t.Fatal(err)
		}
		defer e.Close()
		e.quotas.ownTransactions.tryEnter()
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		_, err = e.Exec(ctx, []engine.Statement{{Name: appsql.OwnName, SQL: "DELETE FROM notes"}})
		if !errors.Is(err, heldup.ErrNoTurn) || !errors.Is(err, engine.ErrUnavailable) || ctx.Err() != nil {
			t.Errorf("got %v, and the context has %v", err, ctx.Err())
		}
	})
}

// A wait that the deadline interrupts has a known outcome only if the server acts on the cancel request in time.
func TestALockedWriteOnlyPollsNearItsDeadline(t *testing.T) {
	for left, want := range map[time.Duration]allowance{time.Second: {}, 400 * time.Millisecond: polling} {
		faketime.Test(t, func(t *testing.T) {
			e := &Engine{quotas: newQuotas(16)}
			ctx, cancel := context.WithTimeout(t.Context(), left)
			defer cancel()
			if _, got, f := e.admit(ctx, heldup.Stage{State: heldup.Locked}); got != want || f != nil {
				t.Errorf("with %v left: got %+v and %v, want %+v", left, got, f, want)
			}
		})
	}
}
