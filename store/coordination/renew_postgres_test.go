package coordination

import (
	"context"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
	"github.com/quorate/quorate/store/postgres"
	"github.com/quorate/quorate/store/postgres/postgrestest"
)

// forgetfulLink can drop what is sent on its existing connections, as a NAT does that has forgotten them.
type forgetfulLink struct {
	dialed, forgotten atomic.Int64
	dropped           atomic.Int64
}

type forgettableConn struct {
	net.Conn
	link   *forgetfulLink
	number int64
}

func (l *forgetfulLink) dial(ctx context.Context, network, addr string) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(ctx, network, addr)
	if err != nil {
		return nil, err
	}
	return forgettableConn{conn, l, l.dialed.Add(1)}, nil
}

func (l *forgetfulLink) forget() { l.forgotten.Store(l.dialed.Load()) }

func (c forgettableConn) Write(b []byte) (int, error) {
	if c.number <= c.link.forgotten.Load() {
		c.link.dropped.Add(1)
		return len(b), nil
	}
	return c.Conn.Write(b)
}

// lockOnPostgres returns a lock whose engine has a single connection so far.
func lockOnPostgres(t *testing.T, link *forgetfulLink, opts LockOptions) (*Lock, engine.Engine) {
	testkit.Slow(t)
	quiet := slog.New(slog.DiscardHandler)
	eng, err := postgres.Open(t.Context(), postgrestest.Schema(t), postgres.WithDialContext(link.dial), postgres.WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = eng.Close() })
	p, err := New(t.Context(), eng, WithLogger(quiet))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = p.Close(t.Context()) })
	lock, err := p.Lock("job", opts)
	if err != nil {
		t.Fatal(err)
	}
	return lock, eng
}

func TestTryAcquireDoesNotWaitForASlowQueryWhileShortOfCPU(t *testing.T) {
	var link forgetfulLink
	lock, eng := lockOnPostgres(t, &link, LockOptions{})
	link.forget() // To the pool, a query without an answer is a slow one.
	slow, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	for range link.dialed.Load() {
		running.Go(func() { _, _ = eng.Query(slow, engine.Linearizable, []engine.Statement{{SQL: "SELECT 1"}}) })
	}
	for link.dropped.Load() < link.forgotten.Load() {
		time.Sleep(time.Millisecond)
	}
	testkit.CrowdCores(t)
	ctx, cancel := context.WithTimeout(t.Context(), 1500*time.Millisecond)
	defer cancel()
	if _, err := lock.TryAcquire(ctx); err != nil {
		t.Error(err)
	}
}

func TestLeaseSurvivesASilentConnectionWhileShortOfCPU(t *testing.T) {
	const lease = 6 * time.Second
	var link forgetfulLink
	lock, _ := lockOnPostgres(t, &link, LockOptions{Lease: lease, KeepAlive: true})
	held, err := lock.Acquire(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	link.forget()
	first := held.Until()
	time.Sleep(lease / 4) // The crowd is needed only for the renewals.
	testkit.CrowdCores(t)
	for held.Valid() && held.Until().Equal(first) {
		time.Sleep(10 * time.Millisecond)
	}
	if !held.Valid() || link.dropped.Load() == 0 {
		t.Errorf("after %d requests without an answer, the lease is valid: %t", link.dropped.Load(), held.Valid())
	}
}
