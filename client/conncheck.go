package client

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"time"
)

// An address can come to lead to another cluster, but an open connection cannot. So the client checks the identity of
// what a connection leads to once, before net/http gets the connection. The evidence is the store's name (identity.go)
// and the cluster's members (identity_members.go).

// nodeKey is the context key under which a request tells the dial function its node.
type nodeKey struct{}

func withNode(ctx context.Context, n *node) context.Context {
	return context.WithValue(ctx, nodeKey{}, n)
}

// dialChecked opens a connection for a request, and fails if it leads to another cluster.
func (c *cluster) dialChecked(ctx context.Context, _, addr string) (net.Conn, error) {
	conn := &newConn{pool: c.pool, node: ctx.Value(nodeKey{}).(*node), addr: addr}
	began := time.Now()
	if err := conn.open(ctx); err != nil {
		return nil, err
	}
	ctx, cancel := c.pool.dialContext(ctx)
	defer cancel()
	err := c.checkStore(ctx, conn)
	if err == nil {
		err = c.checkMembers(ctx, conn, time.Since(began))
	}
	if err == nil {
		err = conn.open(ctx)
	}
	if err != nil {
		conn.close()
		return nil, &dialError{err: err, insecure: isTLSAlert(err)}
	}
	c.pool.markChecked(conn.conn, addr)
	return conn.conn, nil
}

// newConn is a connection that net/http does not manage, so that the checks can send requests on it.
type newConn struct {
	pool *pool
	node *node
	addr string   // host and port
	conn net.Conn // nil while it is closed
}

// open connects, unless the connection is open. A proxy may close the connection after each request, and then only its
// address can be checked.
func (c *newConn) open(ctx context.Context) (err error) {
	if c.conn != nil {
		return nil
	}
	dial := c.pool.dialPlain
	if c.node.url.Scheme == "https" {
		dial = c.pool.dialTLS
	}
	c.conn, err = dial(ctx, "tcp", c.addr)
	return err
}

func (c *newConn) close() {
	if c.conn != nil {
		c.conn.Close()
		c.conn = nil
	}
}

// send sends one request, and returns the response and its body.
func (c *newConn) send(ctx context.Context, method, target string, body []byte) (*http.Response, []byte, error) {
	req, err := http.NewRequest(method, c.node.String()+target, bytes.NewReader(body))
	if err != nil {
		return nil, nil, err
	}
	req.Header = c.node.postHeader
	if err := c.open(ctx); err != nil {
		return nil, nil, err
	}
	c.pool.stats.probes.Add(1)
	conn := c.conn
	stop := context.AfterFunc(ctx, func() { conn.Close() })
	resp, respBody, err := roundTripOn(conn, req)
	if !stop() {
		err = ctx.Err()
	}
	if err != nil {
		return nil, nil, err
	}
	if resp.Close {
		c.close()
	}
	return resp, respBody, nil
}

func roundTripOn(conn net.Conn, req *http.Request) (*http.Response, []byte, error) {
	if err := req.Write(conn); err != nil {
		return nil, nil, err
	}
	resp, err := http.ReadResponse(bufio.NewReader(conn), req)
	if err != nil {
		return nil, nil, err
	}
	defer resp.Body.Close() // This reads the rest of a body that is too long.
	body, err := io.ReadAll(io.LimitReader(resp.Body, maxProbeResponse))
	return resp, body, err
}
