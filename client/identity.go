package client

import (
	"context"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// A store's identity is a random name in quorate_migrations. Each new connection has to show that name before it gets a
// call, because an address can come to lead to another cluster, as when a tunnel drops and a local rqlite takes its
// port.
//
// A node that shows no name is accepted, because a restore may be in progress, or the backup may predate identities.
// The next worker then gives the store a new name. To recognise that case, each name begins with its creation time. An
// unknown name means another store only if it already existed when the client last saw its own.

var errOtherStore = errors.New("the address now leads to another store; if you meant to switch stores, restart the process")

var identityQuery = []byte(`["SELECT component FROM quorate_migrations WHERE version=0 AND component GLOB '` + migration.IdentityPrefix + `*'"]`)

// identity holds the names of our store, and when a node last showed one of them.
type identity struct {
	names    []string
	lastSeen time.Time
}

func identityNameAt(t time.Time) string { return migration.IdentityPrefix + ids.OrderedAt(t) }

// parseIdentityNames returns the store's names from a response to identityQuery. It returns none if the query failed,
// as when the table is missing.
func parseIdentityNames(body []byte) (names []string) {
	results, f := readProbeResults(body, 1)
	if f != nil {
		return nil
	}
	for _, v := range results[0].Values {
		name, _ := v.Text()
		names = append(names, name)
	}
	return names
}

func (c *cluster) noteIdentity(names []string) {
	if names != nil {
		c.identity.Store(&identity{names, time.Now()})
	}
}

// learnIdentity reads the store's identity when the engine opens. It ignores failures, because the engine also works
// without an identity.
func (c *cluster) learnIdentity(ctx context.Context) {
	leader := c.leader.current()
	if leader == nil {
		return
	}
	r, f := c.probe(ctx, leader, http.MethodPost, "/db/query", "level=weak", identityQuery)
	if f != nil {
		return
	}
	defer r.body.release()
	c.noteIdentity(parseIdentityNames(r.body.b))
}

// establishIdentity reads the store's identity, and creates one if there is none. It does nothing unless ctx asks for
// that. The read is linearizable, because a node that has just started may lead before it has applied its log.
func (e *Engine) establishIdentity(ctx context.Context) {
	if enginectx.IdentityWishOf(ctx) != enginectx.EstablishIdentity {
		return
	}
	var names []string
	cl := &call{op: "query", method: http.MethodPost, path: "/db/query", query: "redirect", isLinearizable: true, isBrief: true, sendsDeadline: true, maxResponse: maxProbeResponse, body: newBuffer()}
	defer cl.body.release()
	cl.body.b = append(cl.body.b, identityQuery...)
	cl.decode = func(body []byte, _ version) *failure {
		_, f := readProbeResults(body, 1)
		names = parseIdentityNames(body)
		return f
	}
	r, failed := e.c.do(ctx, cl)
	if failed != nil { // The table may not have been created yet.
		return
	}
	r.body.release()
	if names == nil {
		name := identityNameAt(time.Now())
		if _, err := e.write(ctx, []engine.Statement{migration.RecordIdentity(name)}); err != nil {
			return
		}
		names = []string{name}
	}
	e.c.noteIdentity(names)
}

// compareIdentity fails if the names that n has shown are those of another store. It adopts a name that is newer than
// the last check.
func (c *cluster) compareIdentity(n *node, shown []string) error {
	if shown == nil {
		return nil
	}
	known := c.identity.Load()
	isOurs := slices.ContainsFunc(shown, func(name string) bool { return slices.Contains(known.names, name) })
	isRenamed := !isOurs && slices.Min(shown) > identityNameAt(known.lastSeen)
	isOtherStore := !isOurs && !isRenamed
	wasRefused := n.hasOtherStore.Swap(isOtherStore)
	if isOtherStore {
		if !wasRefused {
			c.log.Warn("rqlite node is not used", "node", n.String(), "reason", errOtherStore)
		}
		return errOtherStore
	}
	if isRenamed {
		c.log.Warn("rqlite store has a new identity; assuming that an older backup was restored, and continuing", "node", n.String())
		shown = slices.Concat(shown, known.names) // a node that lags still shows the old one
	} else {
		shown = known.names
	}
	c.noteIdentity(shown)
	return nil
}

// checkStore fails if a new connection leads to another store.
func (c *cluster) checkStore(ctx context.Context, conn *newConn) error {
	if c.identity.Load() == nil {
		return nil
	}
	_, body, err := conn.send(ctx, http.MethodPost, "/db/query?level=none", identityQuery)
	if err != nil {
		return err
	}
	return c.compareIdentity(conn.node, parseIdentityNames(body))
}
