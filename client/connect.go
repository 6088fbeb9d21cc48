package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/store/engine"
)

// minAttempt is the least time that one attempt to connect gets.
const minAttempt = time.Second

// Open connects to an rqlite cluster. It returns when a node has answered and one leads, so a
// worker may start beside its cluster: by default it tries 30 times, 1 s apart
// ([WithConnectAttempts], [WithConnectInterval]), as long as ctx allows. The first failure is
// logged at once. Ctx bounds the opening only.
//
// Each URL is the HTTP address of a node, such as http://10.0.0.1:4001, or a comma-separated
// list of them: http://user:password@host1:4001,host2:4001. The scheme is http or https and
// carries over to the elements of a list that have none. A path is put before rqlite's own
// paths. Credentials in URLs are percent-encoded, and all that are given must be the same. One
// URL suffices, as the other nodes are found by it, if the user may read /nodes (permission
// "status"); more URLs help when that node is down.
//
// A URL or an option that cannot be used is an [*engine.InvalidError]. Wrong credentials
// ([engine.ErrUnauthorized]), a TLS failure ([engine.ErrInsecure]) and a server that is not
// rqlite ([engine.ErrProtocol]) end the opening at once. When the attempts are used up, or ctx
// ends, the error is [engine.ErrUnavailable] and wraps the last failure. No error holds a
// password.
func Open(ctx context.Context, urls []string, opts ...Option) (*Engine, error) {
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	nodes, err := newEndpoints(urls, o)
	if err != nil {
		return nil, err
	}
	c := newCluster(nodes, o)
	e := &Engine{c: c, rows: defaultRows, schema: &schemaNotes{refreshing: make(chan struct{}, 1)}}
	if err = c.connect(ctx, o.connectAttempts, o.connectInterval); err == nil && o.tuneNodes {
		err = e.keepTuned(ctx)
	}
	if err != nil {
		e.Close()
		return nil, err
	}
	c.awaitListed(ctx)
	for _, n := range nodes.ours() {
		if n.version().before(rollbackSince) {
			e.rows = 1
		}
	}
	e.readSchema(ctx)
	c.learnIdentity(ctx)
	return e, nil
}

// connect finds the leader and the other nodes.
func (c *cluster) connect(ctx context.Context, attempts int, interval time.Duration) error {
	var last error
	for attempt := 1; ; attempt++ {
		began := time.Now()
		err := c.connectOnce(ctx, max(interval, minAttempt))
		if err == nil {
			return nil
		}
		if !errors.Is(err, engine.ErrUnavailable) {
			return err
		}
		if ctx.Err() == nil || last == nil {
			last = err
		}
		if attempt == attempts {
			return connectError(fmt.Errorf("gave up after %d attempts: %w", attempts, causeOf(last)))
		}
		if ctx.Err() == nil && attempt == 1 {
			c.log.Warn("rqlite cannot be reached yet, trying again", "error", causeOf(err), "attempts", attempts)
		}
		if ctx.Err() != nil || !c.sleep(ctx, interval-time.Since(began)) {
			return connectError(fmt.Errorf("gave up in attempt %d: %w; last failure: %w", attempt, ctx.Err(), causeOf(last)))
		}
	}
}

func connectError(err error) error {
	return &engine.Error{Op: "connect", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: err}
}

// causeOf takes the cause out of an error of connectOnce, which would repeat the operation and
// the reason.
func causeOf(err error) error {
	if e, ok := errors.AsType[*engine.Error](err); ok && e.Err != nil {
		return e.Err
	}
	return err
}

// connectOnce asks all nodes at once, and then the leader whether it really
// leads.
func (c *cluster) connectOnce(ctx context.Context, limit time.Duration) error {
	if !c.begin() {
		return closedFailure().toError("connect", false)
	}
	defer c.end()
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	f := c.askAll(ctx, c.nodes.ours(), c.askWhoLeads)
	if f.leader == nil {
		return f.why.toError("connect", false)
	}
	c.lead.replace(nil, f.leader)
	if err := c.ping(ctx, "connect", limit); err != nil {
		return err
	}
	// Without the permission for it, the configured nodes are all there is.
	if why := c.refresh(ctx, f.leader); why != nil && !c.nodes.fixed {
		c.log.Warn("rqlite nodes cannot be listed, only the configured ones are used", "error", why.err)
	}
	return nil
}

// Cluster returns a source for store.Open and actor.Open, which connects to an
// rqlite cluster as [Open] does.
func Cluster(urls []string, opts ...Option) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) {
		e, err := Open(ctx, urls, opts...)
		if err != nil {
			return nil, err // not a nil *Engine in an interface
		}
		return e, nil
	}
}
