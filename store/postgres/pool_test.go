package postgres

import (
	"context"
	"errors"
	"log/slog"
	"net"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// lateContext ends a little after its deadline, as any context may.
type lateContext struct{ context.Context }

func (c lateContext) Deadline() (time.Time, bool) {
	end, ok := c.Context.Deadline()
	return end.Add(-time.Millisecond), ok
}

func TestADeadlineDuringADialIsNoFaultOfTheServer(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		var log strings.Builder
		_, err := Open(lateContext{ctx}, "postgres://user:secret@localhost/db", WithLogger(slog.New(slog.NewTextHandler(&log, nil))),
			WithDialContext(func(ctx context.Context, _, _ string) (net.Conn, error) {
				end, _ := ctx.Deadline()
				time.Sleep(time.Until(end))
				return nil, os.ErrDeadlineExceeded
			}))
		if !errors.Is(err, context.DeadlineExceeded) || errors.Is(err, engine.ErrUnavailable) || log.Len() > 0 {
			t.Errorf("error %v, log %q; want the context's error alone", err, log.String())
		}
	})
}

func TestCallsRecoverAlthoughTheirDeadlinesAreShorterThanALogin(t *testing.T) {
	const deadline, login = 250 * time.Millisecond, 400 * time.Millisecond
	for _, maxConns := range []int{1, 4} {
		faketime.Test(t, func(t *testing.T) {
			s := newServer(t)
			s.start = func(map[string]string) []pgproto3.BackendMessage {
				time.Sleep(login)
				return nil
			}
			e, err := s.open(WithMaxConns(maxConns))
			must(t, err)
			defer e.Close()
			call := func() error {
				ctx, cancel := context.WithTimeout(t.Context(), deadline)
				defer cancel()
				_, err := e.Exec(ctx, []engine.Statement{put("a", 1)})
				return err
			}

			e.pool.dropIdle() // A stall has the same effect, because it interrupts the calls.
			if err := call(); !errors.Is(err, context.DeadlineExceeded) {
				t.Fatalf("the first call returned %v, but had no time for a login", err)
			}
			time.Sleep(login / 4)
			_ = call() // It overlaps with the login in the background.
			time.Sleep(2 * login)
			if err := call(); err != nil {
				t.Errorf("with %d connections, calls still fail: %v", maxConns, err)
			}
			if open, slots := e.pool.connCount(), len(e.pool.slots); open != 1 || slots != 0 {
				t.Errorf("the idle pool has %d connections, and %d slots in use", open, slots)
			}
		})
	}
}

func TestRenewalAvoidsALoginOnlyWhileTheProcessIsShortOfCPU(t *testing.T) {
	for name, c := range map[string]struct {
		isRenewal, isCrowded bool
		limit, busyFor       time.Duration
		wantWait             time.Duration
		wantOpen             int
	}{
		"a connection comes free": {true, true, time.Minute, time.Second, time.Second, 1},
		"none comes free":         {true, true, time.Minute, time.Minute, maxRenewalWait, 2},
		"a short lease":           {true, true, 3 * time.Second, time.Minute, time.Second, 2},
		"another call":            {false, true, time.Minute, time.Second, 0, 2},
		"enough CPU":              {true, false, time.Minute, time.Second, 0, 2},
	} {
		t.Run(name, func(t *testing.T) {
			if c.isCrowded {
				testkit.CrowdCores(t)
			}
			faketime.Test(t, func(t *testing.T) {
				e, err := newServer(t).open(WithMaxConns(4))
				must(t, err)
				defer e.Close()
				get := func(ctx context.Context) *conn {
					conn, f := e.pool.get(ctx)
					if f != nil {
						t.Fatal(f)
					}
					return conn
				}
				busy := get(t.Context())
				var query sync.WaitGroup
				defer query.Wait()
				query.Go(func() {
					time.Sleep(c.busyFor)
					e.pool.put(busy)
				})
				began := time.Now()
				ctx, cancel := context.WithTimeout(t.Context(), c.limit)
				defer cancel()
				if c.isRenewal {
					ctx = enginectx.Renewal.Mark(ctx)
				}
				defer e.pool.put(get(ctx))
				waited := time.Since(began).Truncate(10 * time.Millisecond) // On Windows, checking a connection takes 1 ms.
				if open := e.pool.connCount(); waited != c.wantWait || open != c.wantOpen {
					t.Errorf("the call waited %s, and %d connections are open; want %s and %d", waited, open, c.wantWait, c.wantOpen)
				}
			})
		})
	}
}
