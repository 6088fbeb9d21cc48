package client

import (
	"crypto/tls"
	"net"
	"sync"
	"sync/atomic"
	"time"
)

// alertWait limits how long a failed write waits for the server's TLS alert. Normally the reader sees the alert, or the
// closed connection, at once.
const alertWait = time.Second

// tlsConn is a TLS connection whose failed writes return the server's reason for closing it.
//
// With TLS 1.3 the client has finished its handshake before the server has seen
// the client's certificate (RFC 8446, figure 1). A server that refuses it sends an
// alert and closes, so the first write may fail, with a broken pipe, while the
// alert waits to be read.
type tlsConn struct {
	*tls.Conn

	// hasReadData says that the server has sent data, and so has accepted the client.
	hasReadData atomic.Bool

	once       sync.Once
	readFailed chan struct{} // closed when a read has failed
	alert      error         // the TLS alert that failed the read, or nil; valid once readFailed is closed
}

func newTLSConn(c *tls.Conn) *tlsConn {
	return &tlsConn{Conn: c, readFailed: make(chan struct{})}
}

func (c *tlsConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if n > 0 && !c.hasReadData.Load() {
		c.hasReadData.Store(true)
	}
	if err != nil {
		c.once.Do(func() {
			if isTLSAlert(err) {
				c.alert = err
			}
			close(c.readFailed)
		})
	}
	return n, err
}

// Write writes b. If the write fails before the server has sent any data, it waits for the server's alert and returns
// that instead. The alert is read by the goroutine that http.Transport starts for every connection.
func (c *tlsConn) Write(b []byte) (int, error) {
	n, err := c.Conn.Write(b)
	if err == nil || c.hasReadData.Load() {
		return n, err
	}
	timer := time.NewTimer(alertWait)
	defer timer.Stop()
	select {
	case <-c.readFailed:
		if c.alert != nil {
			err = c.alert
		}
	case <-timer.C:
	}
	return n, err
}

var _ net.Conn = (*tlsConn)(nil)
