package invoke

import "context"

// This file lets the fleet's own methods find out that the application's code calls them, and for which execution.

type publisherKey struct{}

// Delivery returns the context for a publisher. [Behind] finds the call in it, but it offers nothing that a handler's does.
func (c *Call) PublisherContext() context.Context { return context.WithValue(c.Ctx, publisherKey{}, c) }

// Behind returns the call of the handler, turn or publisher that ctx is derived from, or nil if there is none that still runs.
func Behind(ctx context.Context) *Call {
	c := CallOf(ctx)
	if c == nil {
		c, _ = ctx.Value(publisherKey{}).(*Call)
	}
	if c == nil || c.task.Call() != c {
		return nil
	}
	return c
}

// Execution returns the definition and the id for which it runs.
func (c *Call) Execution() (definition, id string) { return c.task.Scheduled.Definition, c.task.ID }

// RequireStoredEvent stops a direct call with an error, after which that goes through the inbox. Other calls get nil.
func (c *Call) RequireStoredEvent() error { return c.stopIfDirect() }
