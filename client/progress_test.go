package client_test

import (
	"context"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/quorate/quorate/client"
	"github.com/quorate/quorate/client/rqlitetest"
	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

// narrowConn is a connection of limited bandwidth.
type narrowConn struct {
	net.Conn
	perByte time.Duration
}

func (c narrowConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p[:min(len(p), 1500)])
	time.Sleep(time.Duration(n) * c.perByte)
	return n, err
}

func (c narrowConn) Write(p []byte) (int, error) {
	time.Sleep(time.Duration(len(p)) * c.perByte)
	return c.Conn.Write(p)
}

func TestAttemptLastsWhileItMakesProgress(t *testing.T) {
	testkit.Slow(t)
	large := strings.Repeat("x", 600_000)
	for name, test := range map[string]struct {
		bytesPerSecond int
		timeout        time.Duration
		succeeds       bool
	}{
		"slow link":        {20_000, 0, true},
		"explicit timeout": {20_000, 10 * time.Second, false},
		"trickle":          {2_500, 0, false},
	} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, func(t *testing.T, c *rqlitetest.Cluster, _ *client.Engine) {
				dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
					conn, err := c.DialContext(ctx, network, addr)
					return narrowConn{conn, time.Second / time.Duration(test.bytesPerSecond)}, err
				}
				e, err := client.Open(t.Context(), c.URLs(), client.WithDialContext(dial), client.WithAttemptTimeout(test.timeout))
				if err != nil {
					t.Fatal(err)
				}
				defer time.Sleep(time.Minute) // Closing a narrowConn does not interrupt its sleep.
				defer e.Close()
				if _, err := e.Exec(within(t, 5*time.Minute), insert(large)); (err == nil) != test.succeeds {
					t.Errorf("a large request: %v", err)
				}
				download := []engine.Statement{{SQL: "SELECT hex(zeroblob(300000)) AS large"}}
				if _, err := e.Query(within(t, 5*time.Minute), engine.Weak, download); (err == nil) != test.succeeds {
					t.Errorf("a large response: %v", err)
				}
			}, rqlitetest.Nodes(1))
		})
	}
}
