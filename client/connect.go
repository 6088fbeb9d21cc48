package client

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/store/engine"
)

// minConnectTimeout is the shortest timeout for one round of Open's search for a leader.
const minConnectTimeout = time.Second

// minConnectStepTimeout is the least time for each further step of an attempt, once a node has named a leader. Reaching that leader
// can take a dozen round trips, which do not fit into minConnectTimeout if the cluster is far away.
const minConnectStepTimeout = 5 * time.Second

// Open connects to an rqlite cluster, and waits until the cluster has a leader. A program can therefore start at the same
// time as its cluster. By default Open makes 30 attempts, 1 s apart (see [WithConnectAttempts] and [WithConnectInterval]),
// and logs the first failure. The context limits only the call to Open, not the life of the engine.
//
// Each URL is the HTTP or HTTPS address of a node, such as http://10.0.0.1:4001, or a
// comma-separated list such as http://user:password@host1:4001,host2:4001. An address without a
// scheme uses the scheme of the address before it, or else http. With credentials, http is assumed only for
// localhost and loopback addresses. A path is used as a prefix for rqlite's own
// paths. Credentials must be percent-encoded, and be the same in all URLs that have them.
//
// One URL is enough if the user has rqlite's permission "status", which lets the client discover the other nodes. With the
// URLs of all nodes, Open is faster, and also works while one node is down.
//
// Open fails immediately for an invalid URL or option, or URLs of different clusters ([*engine.InvalidError]), wrong credentials
// ([engine.ErrUnauthorized]), a TLS failure ([engine.ErrInsecure]), or a server that is not rqlite ([engine.ErrProtocol]).
// If it runs out of attempts or ctx ends, the error matches [engine.ErrUnavailable] and wraps the last failure.
func Open(ctx context.Context, urls []string, opts ...Option) (*Engine, error) {
	o, err := newOptions(opts)
	if err != nil {
		return nil, err
	}
	nodes, err := newNodeSet(urls, o)
	if err != nil {
		return nil, err
	}
	c := newCluster(nodes, o)
	e := &Engine{c: c, rowsPerStatement: defaultRows, schema: &schemaCache{refreshing: make(chan struct{}, 1)}}
	*hidden.Of(&e.readCosts) = nature.ReadCosts{AreRateLimited: c.rateLimit != nil}
	if err = c.connect(ctx, o.connectAttempts, o.connectInterval); err == nil && o.tuneNodes {
		err = e.keepTuned(ctx)
	}
	if err != nil {
		e.Close()
		return nil, err
	}
	c.awaitVetting(ctx)
	for _, n := range nodes.ours() {
		if n.version().lacksReturning() {
			e.rowsPerStatement = 1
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
		err := c.connectOnce(ctx, max(interval, minConnectTimeout))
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

// causeOf unwraps an [*engine.Error], so that wrapping it in another does not repeat the operation and the reason.
func causeOf(err error) error {
	if e, ok := errors.AsType[*engine.Error](err); ok && e.Err != nil {
		return e.Err
	}
	return err
}

// connectOnce asks all nodes for the leader, confirms the leader with a ping, and starts the discovery of other nodes.
func (c *cluster) connectOnce(ctx context.Context, limit time.Duration) error {
	if !c.beginWork() {
		return closedFailure().toError("connect", false /* write */)
	}
	defer c.endWork()
	began := time.Now()
	lookup := c.findFirstLeader(ctx, limit)
	if lookup.leader == nil {
		return lookup.failure.toError("connect", false /* write */)
	}
	c.leader.replace(nil, lookup.leader)
	if err := c.ping(ctx, "connect", max(limit, minConnectStepTimeout)); err != nil {
		return err
	}
	// A node that takes much longer than the leader has taken is probably down.
	if err := c.checkAgreement(ctx, lookup.from, max(contactWait, 2*time.Since(began))); err != nil {
		return err
	}
	c.startDiscovery(ctx, lookup.leader)
	return nil
}

// findFirstLeader asks all nodes for the leader. It gives up if none has named one within limit.
func (c *cluster) findFirstLeader(ctx context.Context, limit time.Duration) lookupResult {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timeout := time.AfterFunc(limit, func() { cancel(context.DeadlineExceeded) })
	defer timeout.Stop()
	return c.lookUpAtAll(ctx, c.nodes.ours(), func(ctx context.Context, n *node) lookupResult {
		f := c.probeLeader(ctx, n)
		isRedirect := f != nil && f.redirect != ""
		if isRedirect && timeout.Stop() {
			// A node has named the leader in time. Reaching that leader takes more round trips, so it gets a new timeout.
			timeout.Reset(max(limit, minConnectStepTimeout))
		}
		return c.followProbe(ctx, n, f)
	})
}

// Cluster returns a source to pass to actor.Open, fleet.Open or store.Open. The source connects to an rqlite cluster by
// calling [Open] with these arguments.
func Cluster(urls []string, opts ...Option) engine.Source {
	return func(ctx context.Context) (engine.Engine, error) {
		e, err := Open(ctx, urls, opts...)
		if err != nil {
			return nil, err // not a nil *Engine in an interface
		}
		return e, nil
	}
}
