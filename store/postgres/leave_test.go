package postgres

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/faketime"
	"github.com/quorate/quorate/internal/testing/pgcluster"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

const distance = 20 * time.Millisecond

// distantServer takes one round trip for a request, and eight for a login.
func distantServer(t *testing.T) *fakeServer {
	s := newServer(t)
	s.start = func(map[string]string) []pgproto3.BackendMessage {
		time.Sleep(8 * distance)
		return nil
	}
	s.answer = func(*exchange) ([]pgproto3.BackendMessage, bool) {
		time.Sleep(distance)
		return nil, false
	}
	return s
}

func (s *fakeServer) loginsAndCancels() (logins, cancels int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.sessions, s.cancels
}

// waysToLeave return a context that ends after the given time.
var waysToLeave = map[string]func(context.Context, time.Duration) (context.Context, context.CancelFunc){
	"deadline": context.WithTimeout,
	"cancellation": func(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
		ctx, cancel := context.WithCancel(ctx)
		time.AfterFunc(d, cancel)
		return ctx, cancel
	},
}

func readOne(ctx context.Context, e *Engine) error {
	_, err := e.Query(ctx, engine.Linearizable, []engine.Statement{st("SELECT 1")})
	return err
}

var shortCalls = map[string]func(context.Context, *Engine) error{
	"query": readOne,
	"exec": func(ctx context.Context, e *Engine) error {
		_, err := e.Exec(ctx, []engine.Statement{put("a", 1)})
		return err
	},
}

func TestShortCallsKeepTheirConnectionWhenTheCallerLeaves(t *testing.T) {
	for way, leaveAfter := range waysToLeave {
		for name, call := range shortCalls {
			t.Run(name+" with a "+way, func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					s := distantServer(t)
					e, err := s.open()
					must(t, err)
					defer e.Close()
					for range 10 {
						ctx, cancel := leaveAfter(t.Context(), distance/4)
						_ = call(ctx, e)
						cancel()
						must(t, call(t.Context(), e))
					}
					if logins, cancels := s.loginsAndCancels(); logins != 1 || cancels != 0 {
						t.Errorf("%d logins and %d requests to cancel, want only the first login", logins, cancels)
					}
				})
			})
		}
	}
}

func TestCallIsNotRepeatedAfterItsCallerHasLeft(t *testing.T) {
	faketime.Test(t, func(t *testing.T) {
		s := newServer(t)
		e, err := s.open(WithMaxConns(2))
		must(t, err)
		defer e.Close()
		ctx, cancel := context.WithCancel(t.Context())
		attempts := 0
		err = e.do(ctx, "exec", waitForServer, func(*conn) *failure {
			attempts++
			cancel()
			return &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryOnNewConn}
		})
		testkit.WantErr(t, err, engine.ErrNotApplied, context.Canceled)
		if attempts != 1 {
			t.Errorf("%d attempts, want 1", attempts)
		}
	})
}

func TestAbandonedReadsDoNotSlowTheOthers(t *testing.T) {
	p99 := func(abandonedPerSecond float64) (p99 time.Duration) {
		faketime.Test(t, func(t *testing.T) {
			e, err := distantServer(t).open(WithMaxConns(16))
			must(t, err)
			defer e.Close()
			var mu sync.Mutex
			var latencies []time.Duration
			var running sync.WaitGroup
			for range 8 { // The pool has grown to its usual size.
				running.Go(func() { must(t, readOne(t.Context(), e)) })
			}
			running.Wait()
			arrive := func(seed uint64, perSecond float64, call func()) {
				random := rand.New(rand.NewPCG(seed, 0))
				for range int(10 * perSecond) {
					time.Sleep(time.Duration(random.ExpFloat64() / perSecond * float64(time.Second)))
					running.Go(call)
				}
			}
			running.Go(func() {
				arrive(1, abandonedPerSecond, func() {
					ctx, cancel := context.WithTimeout(t.Context(), distance/4)
					defer cancel()
					_ = readOne(ctx, e)
				})
			})
			arrive(2, 100, func() {
				began := time.Now()
				if err := readOne(t.Context(), e); err != nil {
					t.Error(err)
				}
				mu.Lock()
				defer mu.Unlock()
				latencies = append(latencies, time.Since(began))
			})
			running.Wait()
			slices.Sort(latencies)
			p99 = latencies[len(latencies)*99/100]
		})
		return p99
	}
	if calm, disturbed := p99(0), p99(20); disturbed > calm*3/2 {
		t.Errorf("the p99 rises from %v to %v", calm, disturbed)
	}
}

// stallingLink drops everything that the client sends once it has stalled, also on new connections.
type stallingLink struct {
	dial      func(ctx context.Context, network, addr string) (net.Conn, error)
	isStalled atomic.Bool
}

func (l *stallingLink) option() Option {
	return WithDialContext(func(ctx context.Context, network, addr string) (net.Conn, error) {
		nc, err := l.dial(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return stallingConn{nc, l}, nil
	})
}

type stallingConn struct {
	net.Conn
	link *stallingLink
}

func (c stallingConn) Write(b []byte) (int, error) {
	if c.link.isStalled.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

func openOnStallingLink(t *testing.T) (*Engine, *stallingLink) {
	s := newServer(t)
	link := &stallingLink{dial: func(context.Context, string, string) (net.Conn, error) { return s.dial(), nil }}
	e, err := s.open(link.option())
	must(t, err)
	return e, link
}

func TestCallOnAStalledLinkEndsWithinTheGracePeriod(t *testing.T) {
	for _, timeout := range []time.Duration{time.Millisecond, 70 * time.Millisecond, time.Second} {
		for name, call := range shortCalls {
			t.Run(fmt.Sprint(name, " for ", timeout), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					e, link := openOnStallingLink(t)
					defer e.Close()
					must(t, call(t.Context(), e))
					link.isStalled.Store(true)
					ctx, cancel := context.WithTimeout(t.Context(), timeout)
					defer cancel()
					began := time.Now()
					verdict := map[string]error{"query": engine.ErrNotApplied, "exec": engine.ErrOutcomeUnknown}[name]
					testkit.WantErr(t, call(ctx, e), verdict, context.DeadlineExceeded)
					if late := time.Since(began) - timeout; late != 200*time.Millisecond {
						t.Errorf("the call ended %v after its context", late)
					}
				})
			})
		}
	}
}

func TestCloseOnAStalledLink(t *testing.T) {
	for name, isReachable := range map[string]bool{"new connections are silent": true, "new connections hang": false} {
		for _, owesBroadcast := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", broadcast ", owesBroadcast), func(t *testing.T) {
				faketime.Test(t, func(t *testing.T) {
					e, link := openOnStallingLink(t)
					if owesBroadcast {
						e.pacer.SawBroadcast()
						must(t, shortCalls["exec"](enginectx.BroadcastOnly.Mark(t.Context()), e))
					}
					link.isStalled.Store(true)
					if !isReachable {
						link.dial = func(ctx context.Context, _, _ string) (net.Conn, error) {
							<-ctx.Done()
							return nil, ctx.Err()
						}
					}
					var calls sync.WaitGroup
					for range 3 {
						calls.Go(func() { testkit.WantErr(t, readOne(t.Context(), e), engine.ErrClosed) })
					}
					time.Sleep(time.Millisecond)
					began := time.Now()
					must(t, e.Close())
					// The store may have waited for the grace period already, and both must fit into a second.
					if took := time.Since(began); took > time.Second-interruptGrace {
						t.Errorf("Close took %v", took)
					}
					calls.Wait()
				})
			})
		}
	}
}

func TestLongQueryEndsOnTheServerWhenItsCallerLeaves(t *testing.T) {
	testkit.SlowConcurrent(t)
	for _, isPooled := range []bool{false, true} {
		for _, ending := range []string{"deadline", "close"} {
			t.Run(fmt.Sprint(ending, ", pooled ", isPooled), func(t *testing.T) {
				url := postgrestest.Require(t)
				observer := open(t, url)
				if isPooled {
					url = pgcluster.NewBouncer(t, url).URL
				}
				e := open(t, url)
				sql := fmt.Sprintf("SELECT %d,pg_sleep(60)::text", rand.Int64())
				isRunning := func() bool {
					return number(t, observer, "SELECT count(*) FROM pg_stat_activity WHERE state='active' AND query=?", sql) > 0
				}
				ctx := t.Context()
				if ending == "deadline" {
					var cancel context.CancelFunc
					ctx, cancel = context.WithTimeout(ctx, 30*time.Millisecond)
					defer cancel()
				}
				failed := make(chan error, 1)
				go func() {
					_, err := e.Query(ctx, engine.Linearizable, []engine.Statement{st(sql)})
					failed <- err
				}()
				if ending == "close" {
					for len(failed) == 0 && !isRunning() {
						time.Sleep(5 * time.Millisecond)
					}
					must(t, e.Close())
				}
				if err := <-failed; !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, engine.ErrClosed) {
					t.Errorf("the query returned %v", err)
				}
				for began := time.Now(); isRunning(); time.Sleep(5 * time.Millisecond) {
					if time.Since(began) > 10*time.Second {
						t.Fatal("the query still runs on the server")
					}
				}
			})
		}
	}
}
