// Package delay lengthens the round trips of network connections.
package delay

import (
	"bytes"
	"context"
	"net"
	"time"

	"github.com/quorate/quorate/internal/base/retry"
)

// Dialer returns a function that opens connections whose round trips take at least rtt longer. For
// zero it returns nil, which makes the engines and net/http use their own dialers.
func Dialer(rtt time.Duration) func(ctx context.Context, network, addr string) (net.Conn, error) {
	if rtt == 0 {
		return nil
	}
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return Wrap(c, rtt), nil
	}
}

// Wrap returns a connection that delivers each write after rtt. Writers do not wait for that, so a
// request in many pieces is delayed once, as on a long link. Close discards what is under way.
func Wrap(c net.Conn, rtt time.Duration) net.Conn {
	d := &conn{Conn: c, rtt: rtt, queue: make(chan packet, 256)}
	d.life, d.end = context.WithCancelCause(context.Background())
	go d.deliver()
	return d
}

type conn struct {
	net.Conn
	rtt   time.Duration
	queue chan packet
	life  context.Context
	end   context.CancelCauseFunc
}

type packet struct {
	data []byte
	due  time.Time
}

func (c *conn) Write(p []byte) (int, error) {
	if c.life.Err() == nil {
		select {
		case c.queue <- packet{bytes.Clone(p), time.Now().Add(c.rtt)}:
			return len(p), nil
		case <-c.life.Done():
		}
	}
	return 0, context.Cause(c.life)
}

func (c *conn) deliver() {
	for {
		select {
		case <-c.life.Done():
			return
		case p := <-c.queue:
			if !retry.Sleep(c.life, time.Until(p.due)) {
				return
			}
			if _, err := c.Conn.Write(p.data); err != nil {
				c.end(err)
				_ = c.Conn.Close() // or a reader would wait for the answer
				return
			}
		}
	}
}

func (c *conn) Close() error {
	c.end(net.ErrClosed)
	return c.Conn.Close()
}
