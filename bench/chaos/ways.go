package main

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// mails decides whether an operation goes through the store's channel, as one in four does. The oracle
// judges both ways alike.
func (c *caller) mails() bool { return c.rng.IntN(4) == 0 }

// mail reports whether the store took a request. If not, the caller has left or the store closes,
// and nothing was sent: the plain call then gives the future that says so.
func (c *caller) mail(ctx context.Context, request *actor.Request) bool {
	select {
	case c.p.async.Mailbox() <- request:
		c.report.Count("requests through the channel", 1)
		return true
	case <-c.p.async.Done():
		return false
	case <-ctx.Done():
		return false
	}
}

// submitCommit may use the channel only for a commit that stands alone. A plain call could overtake
// a request that the store has taken and not yet queued, which would break a chain.
func (c *caller) submitCommit(ctx context.Context, what *store.Commit, alone bool) *actor.CommitFuture {
	if alone && c.mails() {
		request, future, err := c.p.async.PrepareCommit(ctx, what)
		if err == nil && c.mail(ctx, request) {
			return future
		}
	}
	return c.p.async.Commit(ctx, what)
}

func (c *caller) submitLoad(ctx context.Context, id string) *actor.Future[*store.Execution] {
	if c.mails() {
		request, future, err := c.p.async.PrepareLoad(ctx, id)
		if err == nil && c.mail(ctx, request) {
			return future
		}
	}
	return c.p.async.Load(ctx, id)
}

func (c *caller) submitLoadForEvent(ctx context.Context, id, event string) *actor.Future[store.Loaded] {
	if c.mails() {
		request, future, err := c.p.async.PrepareLoadForEvent(ctx, id, event)
		if err == nil && c.mail(ctx, request) {
			return future
		}
	}
	return c.p.async.LoadForEvent(ctx, id, event)
}
