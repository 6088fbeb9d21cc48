package sched

import "time"

// Glanced takes the highest sequence number, as a glance has seen it, and returns the pause before the next glance:
// see feed/glance.go.
func (c *Core) Glanced(last int64) time.Duration {
	c.feed.Glanced(c.now, last)
	return c.feed.GlancePause(c.now)
}
