package client

import (
	"context"
	"net/http"
	"time"
)

// pingTimeout bounds a Ping, so that a health check gets a response in time.
const pingTimeout = 1500 * time.Millisecond

// Ping checks that the cluster has a leader with a quorum, by running a trivial linearizable query.
// It takes at most 1.5 s. Its error matches [engine.ErrUnavailable], [engine.ErrUnauthorized],
// [engine.ErrInsecure], [engine.ErrProtocol] or [engine.ErrClosed]. If nodes respond but none
// leads, the error also matches [engine.ErrNoLeader].
func (e *Engine) Ping(ctx context.Context) error {
	return e.c.ping(ctx, "ping", pingTimeout)
}

func (c *cluster) ping(ctx context.Context, op string, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	cl := newEmptyRead(op)
	defer cl.body.release()
	r, err := c.do(ctx, cl)
	if err != nil {
		return err
	}
	r.body.release()
	return nil
}

// newEmptyRead returns a linearizable read of no table. The caller releases its body.
func newEmptyRead(op string) *call {
	cl := &call{
		op: op, method: http.MethodPost, path: "/db/query", query: "redirect",
		isLinearizable: true, sendsDeadline: true, skipsRateLimit: true, skipsProof: true, isBrief: true, body: newBuffer(),
	}
	cl.body.b = append(cl.body.b, trivialQuery...)
	cl.decode = func(body []byte, _ version) *failure {
		_, f := readProbeResults(body, 1)
		return f
	}
	return cl
}
