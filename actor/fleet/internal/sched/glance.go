package sched

// Glanced takes the highest sequence number, as a glance has seen it: see feed/glance.go.
func (c *Core) Glanced(last int64) { c.feed.Glanced(c.now, last) }
