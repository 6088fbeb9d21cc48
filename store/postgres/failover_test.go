package postgres

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/store/engine"
)

// Connections that fall silent cost one call, and that one ends with its context.
func TestASilentConnectionCostsOneCall(t *testing.T) {
	s := newServer(t)
	e, err := s.open(WithMaxConns(4))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	// As many connections as there can be.
	var all, wg sync.WaitGroup
	all.Add(4)
	for range 4 {
		wg.Go(func() {
			if err := e.do(t.Context(), "exec", waitForServer, func(*conn) *failure { all.Done(); all.Wait(); return nil }); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	over := make(chan struct{})
	defer close(over)
	s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
		if m.session <= 4 {
			<-over
			return nil, true
		}
		return nil, false
	}
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	began := time.Now()
	if _, err := e.Exec(ctx, []engine.Statement{put("a", 1)}); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v, want the context's end", err)
	}
	if took := time.Since(began); took > cleanupTimeout/2 {
		t.Errorf("the call returned %v after it began, for a context of 10 ms", took)
	}
	for range 4 {
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
		if _, err := e.Exec(ctx, []engine.Statement{put("a", 1)}); err != nil {
			t.Errorf("the next call: %v", err)
		}
		cancel()
	}
}

// A transaction is no exception: its end does not wait for a server that is silent.
func TestACommitEndsWithItsContext(t *testing.T) {
	s := newServer(t)
	e, err := s.open()
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	tx, err := e.Begin(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	over := make(chan struct{})
	defer close(over)
	s.answer = func(*exchange) ([]pgproto3.BackendMessage, bool) { <-over; return nil, true }
	ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
	defer cancel()
	if err := tx.Commit(ctx); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v, want the context's end", err)
	}
}

// While a standby takes over, commits wait for it.
func TestCommitsWaitForTheEndOfAFailover(t *testing.T) {
	a, b := newServer(t), newServer(t)
	var down atomic.Bool
	var looks atomic.Int32
	b.start = func(map[string]string) []pgproto3.BackendMessage {
		if looks.Add(1) <= 3 {
			return session("in_hot_standby", "on")
		}
		return nil
	}
	a.answer = func(*exchange) ([]pgproto3.BackendMessage, bool) { return nil, down.Load() }
	dial := func(_ context.Context, _, addr string) (net.Conn, error) {
		switch {
		case strings.HasPrefix(addr, "b:"):
			return b.dial(), nil
		case down.Load():
			return nil, errors.New("refused")
		}
		return a.dial(), nil
	}
	e, err := Open(t.Context(), "postgres://user:secret@a,b/db?sslmode=disable", WithDialContext(dial))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	down.Store(true)
	exec(t, e, put("a", 1))
	if looks.Load() != 4 {
		t.Errorf("the standby was looked at %d times, want until it was the primary", looks.Load())
	}
}

// A host that does not answer is in the way of one call, not of every one.
func TestAHostThatDoesNotAnswerIsPassedOver(t *testing.T) {
	// In real time the first call may end before it has dialled.
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		dial := func(ctx context.Context, _, addr string) (net.Conn, error) {
			if strings.HasPrefix(addr, "b:") {
				return s.dial(), nil
			}
			<-ctx.Done()
			return nil, ctx.Err()
		}
		o, err := newOptions([]Option{WithDialContext(dial)})
		if err != nil {
			t.Fatal(err)
		}
		servers, err := configure("postgres://user:secret@a,b/db?sslmode=disable", o)
		if err != nil {
			t.Fatal(err)
		}
		e := &Engine{opts: o}
		e.pool = newPool(e, servers)
		defer e.Close()
		ctx, cancel := context.WithTimeout(t.Context(), 10*time.Millisecond)
		defer cancel()
		if err := e.Ping(ctx); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("the first call: %v", err)
		}
		if err := e.Ping(t.Context()); err != nil {
			t.Errorf("the second call: %v", err)
		}
	})
}

// A database that stays read-only is no failover.
func TestADatabaseThatCanOnlyBeReadIsToldAtOnce(t *testing.T) {
	s := newServer(t)
	e, err := s.open()
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()
	tries := 0
	s.answer = func(m *exchange) ([]pgproto3.BackendMessage, bool) {
		if m.executes == 0 {
			return nil, false
		}
		tries++
		return []pgproto3.BackendMessage{says("ERROR", "25006"), &pgproto3.ReadyForQuery{TxStatus: 'I'}}, false
	}
	if _, err := e.Exec(t.Context(), []engine.Statement{put("a", 1)}); !errors.Is(err, engine.ErrReadOnly) || tries != 2 {
		t.Errorf("got %v after %d tries, want read-only after a look at another connection", err, tries)
	}
}

// A wrong address is reported at once, not when the caller gives up.
func TestTheFirstFailureIsLoggedAtOnce(t *testing.T) {
	logged := make(chan string, 1)
	log := slog.New(slog.NewTextHandler(writerFunc(func(b []byte) (int, error) { logged <- string(b); return len(b), nil }), nil))
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var line string
	go func() { line = <-logged; cancel() }() // Open would go on for much longer
	refuse := func(context.Context, string, string) (net.Conn, error) { return nil, errors.New("nobody there") }
	_, err := Open(ctx, "postgres://user:secret@a/db?sslmode=disable", WithLogger(log), WithDialContext(refuse))
	if !errors.Is(err, context.Canceled) || !strings.Contains(line, "nobody there") {
		t.Errorf("%v; logged %q", err, line)
	}
}

type writerFunc func([]byte) (int, error)

func (f writerFunc) Write(b []byte) (int, error) { return f(b) }
