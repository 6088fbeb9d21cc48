package client

import (
	"context"
	"errors"
	"net/http"
	"slices"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// An address that was ours may come to lead to another cluster, as when a tunnel drops and a local rqlite takes its port.
// That shows as a new leader, or only as a connection that has ended. So after either, the leader has to show the store's
// identity before it gets a statement. One that shows none has to be believed: its restore may be under way, or its backup
// from an earlier release.

var errOtherStore = errors.New("the cluster has the tables of another store than the one that this process has used; if that is meant, start the process again")

var identityQuestion = []byte(`["SELECT component FROM quorate_migrations WHERE version=0 AND component GLOB '` + migration.IdentityPrefix + `*'"]`)

// namesIn reads the answer to that question. It is refused where the table is missing.
func namesIn(body []byte) (names []string, _ *failure) {
	results, f := readResults(body, 1, maxProbe, true)
	if f != nil {
		if _, isRefused := errors.AsType[*engine.StatementError](f.err); isRefused && f.reason == nil {
			return nil, nil
		}
		return nil, f
	}
	for _, v := range results[0].Values {
		name, _ := v.Text()
		names = append(names, name)
	}
	return names, nil
}

// askIdentity returns a call that asks the leader. It is linearizable, since a node that has just started may lead before
// it has applied its log. The caller releases its body.
func askIdentity(judge func(names []string) *failure) *call {
	cl := &call{op: "query", method: http.MethodPost, path: "/db/query", query: "redirect", linear: true, deadline: true, maxAnswer: maxProbe, body: newBuffer()}
	cl.body.b = append(cl.body.b, identityQuestion...)
	cl.accept = func(body []byte, _ version) *failure {
		names, f := namesIn(body)
		if f != nil {
			return f
		}
		return judge(names)
	}
	return cl
}

func (c *cluster) noteIdentity(names []string) {
	if names == nil {
		c.identity.Store(nil)
	} else {
		c.identity.Store(&names)
	}
}

// learnIdentity reads that of the store which the engine finds when it opens. The engine works without one.
func (c *cluster) learnIdentity(ctx context.Context) {
	leader := c.lead.current()
	if leader == nil {
		return
	}
	r, f := c.probe(ctx, leader, http.MethodPost, "/db/query", "level=weak", identityQuestion)
	if f != nil {
		return
	}
	defer r.buf.release()
	names, _ := namesIn(r.buf.b)
	c.noteIdentity(names)
}

// establishIdentity gives the store one if it has none, and the context of a call asks for that.
func (e *Engine) establishIdentity(ctx context.Context) {
	if migration.IdentityWishOf(ctx) != migration.EstablishIdentity {
		return
	}
	var names []string
	cl := askIdentity(func(shown []string) *failure { names = shown; return nil })
	defer cl.body.release()
	r, failed := e.c.do(ctx, cl)
	if failed != nil {
		return
	}
	r.buf.release()
	if names == nil {
		name := migration.IdentityPrefix + ids.Random()
		if _, err := e.write(ctx, []engine.Statement{migration.RecordIdentity(name)}); err == nil { // the table may be yet to come
			names = []string{name}
		}
	}
	e.c.noteIdentity(names)
}

func (c *cluster) judgeIdentity(n *node, known *[]string, shown []string) *failure {
	if shown == nil {
		if c.identity.CompareAndSwap(known, nil) { // it may get another, which its other nodes would then show
			c.log.Warn("rqlite no longer has the store's identity, as during a restore", "node", n.String())
		}
		return nil
	}
	isOurs := slices.ContainsFunc(shown, func(name string) bool { return slices.Contains(*known, name) })
	wasRefused := n.hasOtherStore.Swap(!isOurs)
	if isOurs {
		return nil
	}
	if !wasRefused {
		c.log.Warn("rqlite node is not used", "node", n.String(), "reason", errOtherStore)
	}
	return &failure{reason: engine.ErrUnavailable, err: errOtherStore, transient: true}
}

// checkIdentity fails unless n, which is believed to lead, may get the application's statements.
func (c *cluster) checkIdentity(ctx context.Context, n *node) *failure {
	known, ended := c.identity.Load(), c.pool.ended.Load()
	hasShown := c.lead.proven.Load() == n && c.shownAt.Load() == ended
	if known == nil || hasShown {
		return nil
	}
	cl := askIdentity(func(shown []string) *failure { return c.judgeIdentity(n, known, shown) })
	defer cl.body.release()
	for {
		r, f, needsStrong := c.converse(ctx, n, cl)
		switch {
		case needsStrong:
		case f != nil:
			refusal := *f // f may be kept as the cluster's trouble
			refusal.outcome = engine.NotApplied
			return &refusal
		default:
			r.buf.release()
			c.shownAt.Store(ended)
			return nil
		}
	}
}
