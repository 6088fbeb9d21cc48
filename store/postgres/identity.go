package postgres

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/migration"
	"github.com/quorate/quorate/store/engine"
)

// An address may start to lead to another cluster. If that cluster has the store's identity, it is a restored dump, a
// copy or a subscriber, and the pool moves to it. If it has another store's identity, it is refused. A server without
// an identity must be accepted, because its restore may still be running, or its backup may be from an earlier release.

var errOtherStore = errors.New("the server has the tables of another store than the one that this process has used; if that is intended, restart the process")

// learnIdentity reads or establishes the store's identity, if ctx asks for that and the engine does not know it yet. It
// fails only if the connection is unusable or has reached another server.
func (e *Engine) learnIdentity(ctx context.Context, c *conn) *failure {
	wish := enginectx.IdentityWishOf(ctx)
	if wish == 0 || e.identity.Load() != nil {
		return nil
	}
	names, f := e.readIdentity(c, wish)
	if names != nil {
		e.identity.Store(&names)
	}
	if f != nil && (c.retired || isOtherServer(f)) {
		return f
	}
	return nil // The call may well work where this was refused, as on a full disk.
}

func (e *Engine) readIdentity(c *conn, wish enginectx.IdentityWish) ([]string, *failure) {
	names, err := migration.ReadIdentity(func(st engine.Statement) (engine.Result, error) {
		results, err := e.runPreflight(c, st)
		if err != nil {
			return engine.Result{}, err
		}
		return results[0], nil
	}, wish)
	f, _ := errors.AsType[*failure](err)
	return names, f
}

// verifyStore refuses a new connection if it leads to another cluster that holds a different store.
func (p *pool) verifyStore(ctx context.Context, c *conn) *failure {
	known := p.e.identity.Load()
	p.mu.Lock()
	current := p.primary
	p.mu.Unlock()
	if known == nil || current.id == c.serverID || current.cluster != "" && current.cluster == c.lineage.cluster {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, c.server.cfg.ConnectTimeout)
	defer cancel()
	stop := context.AfterFunc(ctx, func() { _ = c.in.SetDeadline(time.Now()) })
	shown, f := p.e.readIdentity(c, enginectx.LearnIdentity)
	var why error
	switch {
	case !stop():
		why = ctx.Err()
	case f != nil:
		why = fmt.Errorf("read the store's identity: %v", f.err) // not wrapped, or it could look like a caller's error
	case shown == nil:
		p.e.identity.Store(nil) // the server may get a new identity, which its copies would then have
		return nil
	case slices.ContainsFunc(shown, func(name string) bool { return slices.Contains(*known, name) }):
		return nil
	default:
		why = errOtherStore
		p.logRefusal(c, why)
	}
	return &failure{outcome: engine.NotApplied, reason: engine.ErrUnavailable, retry: retryWithBackoff, err: fmt.Errorf("%s: %w", c.server.address(), why)}
}
