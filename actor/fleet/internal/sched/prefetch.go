package sched

import "github.com/quorate/quorate/store"

// Prefetch is the load of an execution that is about to get a permit, which would otherwise lie unused
// during the load. It begins after the events of the task that uses it were accepted, so even a missing
// or finished execution counts.
type Prefetch struct {
	Execution string
	// Await is set by the driver.
	Await func() (*store.Execution, error)
}

const maxPrefetches = 256

// prefetch follows a start at a gate. It begins two loads, so that they get ahead of the starts, by up
// to as many as there are permits.
func (c *Core) prefetch(g *gate) {
	ahead := 0
	for _, p := range g.pools {
		if p.Running > 0 && p.short {
			ahead = min(p.held, maxPrefetches/2)
		}
	}
	for m, loads := g.queue.first, 2; m != nil && ahead > 0 && loads > 0; m, ahead = m.next, ahead-1 {
		if m.cache.State != nil || m.shared || c.prefetches[m] != nil {
			continue
		}
		if len(c.prefetches) >= maxPrefetches {
			return
		}
		loads--
		c.prefetches[m] = &Prefetch{Execution: m.id}
		c.emit(Effect{Action: Load, Prefetch: c.prefetches[m]})
	}
}
