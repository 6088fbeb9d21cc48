package testkit

import (
	"context"
	"net"
	"net/url"
	"slices"
	"sync"
	"syscall"
	"testing"
)

// Dialer connects to a test's own servers. Any other address is only recorded and refused, so a
// test contacts no other host even if the guard that it checks is broken.
type Dialer struct {
	own []string

	mu      sync.Mutex
	refused []string
}

// NewDialer returns a dialer for the servers at the given URLs.
func NewDialer(t testing.TB, ownURLs ...string) *Dialer {
	t.Helper()
	d := new(Dialer)
	for _, raw := range ownURLs {
		u, err := url.Parse(raw)
		if err != nil || !net.ParseIP(u.Hostname()).IsLoopback() {
			t.Fatalf("%q is not the URL of a server on loopback", raw)
		}
		d.own = append(d.own, u.Host)
	}
	return d
}

// DialContext is for an engine's WithDialContext.
func (d *Dialer) DialContext(ctx context.Context, network, addr string) (net.Conn, error) {
	if slices.Contains(d.own, addr) {
		return new(net.Dialer).DialContext(ctx, network, addr)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.refused = append(d.refused, addr)
	return nil, &net.OpError{Op: "dial", Net: network, Err: syscall.ECONNREFUSED}
}

// Refused returns the other addresses that were asked for.
func (d *Dialer) Refused() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.refused)
}

// DialOnly returns the dial function of a [Dialer], and fails the test if it refuses an address.
func DialOnly(t testing.TB, ownURLs ...string) func(ctx context.Context, network, addr string) (net.Conn, error) {
	t.Helper()
	d := NewDialer(t, ownURLs...)
	t.Cleanup(func() {
		if refused := d.Refused(); len(refused) > 0 {
			t.Errorf("%d connections to other addresses were asked for, the first to %s", len(refused), refused[0])
		}
	})
	return d.DialContext
}

// DeadAddr returns the host and port of a server of the test's own that closes each connection
// at once. It stands for a database that is down where no dialer can be set.
func DeadAddr(t testing.TB) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			c.Close()
		}
	})
	t.Cleanup(func() {
		l.Close()
		serving.Wait()
	})
	return l.Addr().String()
}
