package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/feed"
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
	return overhead + len(c.State.Context.Raw()) + len(c.State.Children.Raw())
}

func (b body) size() int {
	if b.entry == nil {
		return 0
	}
	return overhead + len(b.entry.Event.Data.Raw()) + len(b.entry.Error)
}

// active counts the mailboxes that make progress. Those that wait must not keep others out.
func (d *definition) active() int {
	return d.count[ready] + d.count[preparing] + d.count[running] + d.count[committing]
}

func (d *definition) waiting() int { return d.count[blocked] + d.count[quarantined] + d.count[stuck] }

func (c *Core) room(d *definition) feed.Room {
	busy := d.count[ready] >= c.cfg.Ahead
	switch {
	case d.active() >= c.cfg.Active, d.active()+d.waiting() >= c.cfg.Mailboxes, busy && c.bytes >= c.cfg.Bytes:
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
		if d.active()+d.waiting() >= c.cfg.Mailboxes {
			c.emit(Effect{Action: Overflow, Text: d.Name})
		}
	}
	c.full = c.full[:0]
}
