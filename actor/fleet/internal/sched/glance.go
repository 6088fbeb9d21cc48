package sched

import "time"

// Glanced takes the inbox's highest sequence number, as a cheap read has seen it, and returns the pause before the next
// such read. If the database sends no notifications, the feed uses these glances to decide when to poll.
func (c *Core) Glanced(highestSeq int64) time.Duration {
	c.feed.Glanced(c.now, highestSeq)
	return c.feed.GlancePause(c.now)
}
