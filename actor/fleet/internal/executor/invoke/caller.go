package invoke

import (
	"context"

	"github.com/quorate/quorate/actor"
)

// Some methods of the fleet, such as Erase, must know whether a handler, turn or publisher is calling them, and for
// which execution. This file finds that out from their context.

type publisherKey struct{}

// PublisherContext returns the context for a publisher. [RunningCallOf] finds the call in it, but [CallOf] does not, so
// a publisher cannot use the functions that are meant for handlers.
func (c *Call) PublisherContext() context.Context { return context.WithValue(c.Ctx, publisherKey{}, c) }

// RunningCallOf returns the running call of the handler, turn or publisher that ctx is derived from. It returns nil if
// there is no such call, or if the call has ended.
func RunningCallOf(ctx context.Context) *Call {
	c := CallOf(ctx)
	if c == nil {
		c, _ = ctx.Value(publisherKey{}).(*Call)
	}
	if c == nil || !c.isRunning() {
		return nil
	}
	return c
}

// Execution returns the definition and the id of the call's execution.
func (c *Call) Execution() (definition, id string) { return c.task.Scheduled.Definition, c.task.ID }

// IsRunningJob reports whether the call is that of a job which is running at an id of the store s.
func (c *Call) IsRunningJob(s *actor.Store, definition, id string) bool {
	t := c.task
	isAtID := t.Process.Store == s && t.Scheduled.Definition == definition && t.ID == id
	return isAtID && c.isRunning() && t.Process.Rules(definition).Job
}

// RequireStoredEvent returns nil if the call's event is stored in the inbox. A direct call is stopped with an error
// instead, and its event then goes through the inbox.
func (c *Call) RequireStoredEvent() error { return c.stopIfDirect() }
