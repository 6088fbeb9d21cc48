package sched

import (
	"slices"
	"time"
)

// A process that is short of CPU lowers the concurrency of its definitions to ceilings. The run queue does not tell
// whose goroutines it holds, so the scheduler finds that out by experiment:
//
//   - A shortage begins when the run queue has grown and is slow. Each running definition then keeps workers for those
//     of its handlers that must be waiting, and at least one for each core. Unless the lag is dangerous, it also keeps
//     as many as it had while the queue was short, or recurring bursts of other code would wear its ceiling down.
//   - While the queue is short, the lowest ceiling rises. It must not jump, because handlers may wait first and then
//     all compute together.
//   - While the queue is long but does not grow, one definition at a time is probed: only its ceiling rises. If the
//     queue grows, that definition alone loses workers. So a definition whose handlers wait gets its concurrency back,
//     whether other definitions or other code keep the cores busy.
const (
	// timeSlice is how long Go lets a goroutine compute before the next one gets the core.
	timeSlice = 20 * time.Millisecond
	// slowLag is the wait for a core from which the run queue counts as slow.
	slowLag = 250 * time.Millisecond
	// dangerousLag is the wait that handlers must not cause, even if the queue has grown in small steps.
	dangerousLag = time.Second
	// recoverySteps is about how many measurements a ceiling needs to reach the full concurrency.
	recoverySteps = 100
	// pauseInLags is how long a definition is not probed after its probe has failed. At slowLag, it is a minute.
	pauseInLags = 240
	// ceilingLife is how long a ceiling stays after it was last reached, so that it still holds for the next burst.
	ceilingLife = 10 * time.Minute
)

// ceiling bounds the workers and branches of a definition. The zero value bounds nothing.
type ceiling struct {
	workers            int
	reachedAt, probeAt time.Time
}

// shortage is what the ceilings of a process have in common.
type shortage struct {
	limited  []*definition // that have a ceiling
	probed   *definition   // or nil
	baseline int           // the shortest run queue since ceilings were last lowered
	foreign  int           // goroutines in the run queue that were once too many to be handlers
	raisedAt time.Time
}

func (d *definition) isAtCeiling() bool {
	return d.ceiling.workers > 0 && d.workers()+d.branches >= d.ceiling.workers
}

// Negligible returns the length up to which the run queue lowers no ceiling, whatever its lag.
func (c *Core) Negligible() int { return 2 * c.cpu.floor }

// Tolerated returns the length up to which the run queue has not grown.
func (c *Core) Tolerated() int { return c.cpu.baseline + c.Negligible() }

// adjustCeilings reacts to a measurement, and reports whether a shortage has begun.
func (c *Core) adjustCeilings(queued int, lag time.Duration) (began bool) {
	u := &c.cpu
	c.expireCeilings()
	wasShort := len(u.limited) > 0
	u.baseline = min(u.baseline, queued)
	// The queue also holds goroutines that have just woken and will wait again at once. Those add nothing to the lag.
	computing := min(queued, u.cores()*int(lag/timeSlice))
	hasGrown := lag >= slowLag && computing > c.Tolerated()
	u.foreign = max(min(u.foreign, queued), queued-u.handlers)
	suspects := queued - u.foreign
	isDangerous := suspects > c.Negligible() && lag*time.Duration(suspects) >= dangerousLag*time.Duration(queued)
	for _, d := range c.ordered {
		if isDangerous {
			d.harmless = 0
		} else if queued <= u.floor {
			d.harmless = d.handlers
		}
	}
	if !hasGrown && !isDangerous {
		c.raiseCeiling(queued)
		return false
	}
	if u.probed != nil {
		u.probed.ceiling.probeAt = c.now.Add(pauseInLags * lag)
	}
	switch {
	case u.probed != nil && !isDangerous:
		c.lowerCeiling(u.probed, queued)
	case u.handlers > u.floor:
		for _, d := range c.ordered {
			c.lowerCeiling(d, queued)
		}
	}
	u.probed = nil
	u.baseline = queued
	u.raisedAt = c.now
	return !wasShort && len(u.limited) > 0
}

// expireCeilings removes the ceilings that have not been reached for a long time.
func (c *Core) expireCeilings() {
	u := &c.cpu
	for _, d := range u.limited {
		if c.now.Sub(d.ceiling.reachedAt) >= ceilingLife {
			d.ceiling = ceiling{}
		} else if d.isAtCeiling() {
			d.ceiling.reachedAt = c.now
		}
	}
	u.limited = slices.DeleteFunc(u.limited, func(d *definition) bool { return d.ceiling.workers == 0 })
	if u.probed != nil && !u.probed.isAtCeiling() {
		u.probed = nil
	}
}

// lowerCeiling takes a worker from a running definition for each goroutine in the run queue.
func (c *Core) lowerCeiling(d *definition, queued int) {
	if d.handlers == 0 {
		return
	}
	workers := max(c.cpu.cores(), d.handlers-queued, d.harmless)
	if d.ceiling.workers == 0 {
		c.cpu.limited = append(c.cpu.limited, d)
	} else {
		workers = min(workers, d.ceiling.workers)
	}
	d.ceiling.workers = workers
	d.ceiling.reachedAt = c.now
}

// raiseCeiling gives one definition a few more workers, if it is time for that.
func (c *Core) raiseCeiling(queued int) {
	u := &c.cpu
	if c.now.Sub(u.raisedAt) < measureInterval {
		return
	}
	var chosen *definition
	if queued <= u.floor {
		u.probed = nil
		chosen = u.lowest(func(*definition) bool { return true })
	} else {
		if u.probed == nil {
			u.probed = u.lowest(func(d *definition) bool { return !d.ceiling.probeAt.After(c.now) })
		}
		chosen = u.probed
	}
	if chosen == nil {
		return
	}
	fullConcurrency := max(c.cfg.Workers, chosen.ceiling.workers) // Branches can outnumber the workers.
	step := max(u.floor/2, fullConcurrency/recoverySteps+1)
	chosen.ceiling.workers += min(step, chosen.ceiling.workers)
	u.raisedAt = c.now
}

// lowest returns the eligible definition with the lowest ceiling that is reached, or nil.
func (s *shortage) lowest(isEligible func(*definition) bool) (found *definition) {
	for _, d := range s.limited {
		isLower := found == nil || d.ceiling.workers < found.ceiling.workers
		if isLower && d.isAtCeiling() && isEligible(d) {
			found = d
		}
	}
	return found
}
