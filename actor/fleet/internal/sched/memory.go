package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// Cache is what one task of an execution leaves to the next.
type Cache struct {
	// State is the execution as it was last stored, or nil.
	State *store.Execution
	// Memo is what the executor has found out about that state.
	Memo string
}

// overhead is about what an event or a state takes besides its text.
const overhead = 1000

func (c Cache) size() int {
	if c.State == nil {
		return overhead
	}
	return overhead + len(c.State.Context.Raw()) + len(c.State.Children.Raw()) + len(c.State.History.Raw())
}

func (b body) size() int {
	if b.entry == nil {
		return 0
	}
	return overhead + len(b.entry.Event.Data.Raw()) + len(b.entry.Error)
}

// runnable counts the mailboxes that only wait for a worker. Those at a gate do not count if events
// behind them could overtake: of other groups, or while a limit is reached.
func (d *definition) runnable() int {
	if d.Grouped || d.count[throttled] > 0 {
		return d.count[ready]
	}
	return d.count[ready] + d.count[queued]
}

// active counts the mailboxes that make progress. Those that wait must not keep others out.
func (d *definition) active() int { return d.runnable() + d.workers() + d.storing() }

// storing counts the tasks that have given their workers back.
func (d *definition) storing() int { return d.count[committing] + d.count[yielded] + d.count[resuming] }

// mailboxes counts those that have events.
func (d *definition) mailboxes() (n int) {
	for _, count := range d.count[blocked:] {
		n += count
	}
	return n
}

func (c *Core) room(d *definition) feed.Room {
	busy := d.runnable() >= c.cfg.Ahead
	switch {
	case d.active() >= c.cfg.Active, d.mailboxes() >= c.cfg.Mailboxes, busy && c.bytes >= c.cfg.Bytes:
		return feed.Full
	case busy:
		return feed.Busy
	}
	return feed.Plenty
}

// shed brings memory back within its limits.
func (c *Core) shed() {
	for c.cache.len > c.cfg.Cached || c.cachedBytes > c.cfg.CachedBytes {
		c.drop(c.cache.first)
	}
	for _, d := range c.full {
		d.full = false
		c.feed.Throttle(d.Name)
		if d.mailboxes() >= c.cfg.Mailboxes {
			c.emit(Effect{Action: Overflow, Text: d.Name})
		}
	}
	c.full = c.full[:0]
}
