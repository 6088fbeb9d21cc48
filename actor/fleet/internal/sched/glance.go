package sched

import "time"

// Glanced takes the result of a glance, which is a cheap read of only the inbox's highest sequence number. It returns
// the pause before the next glance. If the database sends no notifications, the feed uses glances to decide when to
// poll.
func (c *Core) Glanced(highestSeq int64) time.Duration {
	c.feed.Glanced(c.now, highestSeq)
	return c.feed.GlancePause(c.now)
}
