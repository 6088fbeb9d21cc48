package trouble

import (
	"context"
	"net"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Link is the way of a process to its database. While it is cut, nothing passes: what was sent
// waits, as on a network that loses packets. The zero value is whole.
type Link struct {
	mu    sync.Mutex
	whole chan struct{} // closed when it is whole again; nil while it is
}

// Cut cuts the link for d, or until ctx ends. One cut at a time.
func (l *Link) Cut(ctx context.Context, d time.Duration) {
	l.mu.Lock()
	whole := make(chan struct{})
	l.whole = whole
	l.mu.Unlock()
	retry.Sleep(ctx, d)
	l.mu.Lock()
	l.whole = nil
	l.mu.Unlock()
	close(whole)
}

// pass waits until the link is whole, or gone is closed.
func (l *Link) pass(gone <-chan struct{}) error {
	l.mu.Lock()
	whole := l.whole
	l.mu.Unlock()
	if whole == nil {
		return nil
	}
	select {
	case <-whole:
		return nil
	case <-gone:
		return net.ErrClosed
	}
}

// DialContext opens a connection that passes through the link.
func (l *Link) DialContext(ctx context.Context, network, addr string) (net.Conn, error) {
	if err := l.pass(ctx.Done()); err != nil {
		return nil, ctx.Err()
	}
	c, err := new(net.Dialer).DialContext(ctx, network, addr)
	if err != nil {
		return nil, err
	}
	return &linked{Conn: c, link: l, gone: make(chan struct{})}, nil
}

// linked is a connection through a link.
type linked struct {
	net.Conn
	link *Link
	once sync.Once
	gone chan struct{}
}

func (c *linked) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	if gone := c.link.pass(c.gone); gone != nil {
		return 0, gone
	}
	return n, err
}

func (c *linked) Write(p []byte) (int, error) {
	if err := c.link.pass(c.gone); err != nil {
		return 0, err
	}
	return c.Conn.Write(p)
}

func (c *linked) Close() error {
	c.once.Do(func() { close(c.gone) })
	return c.Conn.Close()
}
