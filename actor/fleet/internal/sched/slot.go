package sched

import "time"

// Slot is one period of ownership of a slot. It is owned, then draining, and then released. Taking the same slot again
// creates a new Slot, and the results of a revoked task are ignored, so a late answer cannot affect the mailboxes of a
// later period.
type Slot struct {
	id          int64
	def         *definition
	isGuest     bool // this is no real slot, but definition.guests
	state       slotState
	mailboxes   map[string]*mailbox
	leasedTasks int // the number of tasks that run under the slot's lease

	ownedSince time.Time
	// startsLeftToRecord is the number of handlers with a recorded start that must still return before the slot stops
	// recording starts: see crash_isolation.go.
	startsLeftToRecord int
}

type slotState uint8

const (
	owned    slotState = iota // the feed reads its events
	draining                  // starts nothing, and waits until its tasks end or are handed over
	released
)

// AddSlot begins the ownership of a slot, and makes the feed read its events. With more than 64 processes, a slot is
// split between several owners, and ownsExecution selects the executions of this process's part. wasAbandoned is true
// if the previous owner did not release the slot, and so may have crashed.
func (c *Core) AddSlot(definition string, id int64, ownsExecution func(id string) bool, wasAbandoned bool) *Slot {
	s := &Slot{id: id, def: c.definitions[definition], mailboxes: make(map[string]*mailbox), ownedSince: c.now}
	if wasAbandoned {
		// One of the slot's events may have crashed the previous owner, and may crash this process too. Recording the
		// first starts helps to find that event: see crash_isolation.go.
		s.startsLeftToRecord = c.cfg.StartsToRecord
		// Without this pause, a suspect that happens to run in isolation would get the blame for such a crash.
		c.pauseIsolation()
	}
	c.slots[id] = s
	s.def.ownedSlots++
	c.feed.AddSlot(c.now, definition, id, ownsExecution)
	return s
}

// drainTime is how long a task of a draining slot may take to end by itself before it is handed over. A handover costs
// writes.
const drainTime = 100 * time.Millisecond

// DrainSlot begins to give up a slot, unless that has begun already. The slot's waiting events are left to the next
// owner. releaseIfDrained emits ReleaseSlot once each task has ended, or has been handed over to run under its
// execution's lock.
func (c *Core) DrainSlot(s *Slot) {
	if s.state != owned {
		return
	}
	s.state = draining
	delete(c.slots, s.id)
	s.def.ownedSlots--
	c.feed.RemoveSlot(s.id)
	c.clearSlot(s)
	c.updateTasks(s.def, func(t *Task) {
		if t.Slot == s {
			// A task that is still running after drainTime is handed over. If that has not succeeded by the end of the
			// grace period, the task is cancelled. Even a short Config.Grace must leave time for the handover.
			grace := max(c.cfg.Grace, drainTime+AbandonAfter)
			t.handOverAt = c.now.Add(drainTime)
			t.evictAt = c.now.Add(grace)
		}
	})
	c.releaseIfDrained(s)
}

// LoseSlot reports that the lease of a slot is lost. Another process may own the slot already, so the handlers that run
// under the lease are cancelled at once.
func (c *Core) LoseSlot(s *Slot) {
	c.DrainSlot(s) // This does nothing if the slot is draining already.
	c.updateTasks(s.def, func(t *Task) {
		if t.Slot == s && t.right == underSlotLease {
			t.evictAt = c.now // Cancel the task now.
		}
	})
}

// OpenDefinition lets the process handle delegated events of a definition as a guest.
func (c *Core) OpenDefinition(definition string) {
	d := c.definitions[definition]
	d.guests = &Slot{def: d, isGuest: true, mailboxes: make(map[string]*mailbox)}
}

// CloseDefinition undoes OpenDefinition, and lets the definition's running handlers finish. The driver drains the
// definition's slots separately.
func (c *Core) CloseDefinition(definition string) {
	d := c.definitions[definition]
	if !d.isOpen() {
		return
	}
	d.guests.state = released // This makes endTask drop the mailboxes that still have a task.
	c.clearSlot(d.guests)
	d.guests = nil
	c.updateTasks(d, func(*Task) {}) // A task that waits for a worker or for CPU must be refused.
}

// StopDefinition is CloseDefinition for a process that shuts down. The running handlers get Config.Grace to finish.
func (c *Core) StopDefinition(definition string) {
	c.CloseDefinition(definition)
	d := c.definitions[definition]
	d.isStopped = true
	c.updateTasks(d, c.setStopDeadline)
}

// setStopDeadline plans to cancel t after Config.Grace, unless it already has such a deadline.
func (c *Core) setStopDeadline(t *Task) {
	if t.stopAt.IsZero() {
		t.stopAt = c.now.Add(c.cfg.Grace)
	}
}

// clearSlot removes the events and cached states of a slot from memory. A mailbox with a task stays until the task
// ends, but loses its events. That task is marked, so that it begins no further handler and Finish ignores most of its
// result.
func (c *Core) clearSlot(s *Slot) {
	for _, m := range s.mailboxes {
		if m.task == nil {
			c.dropMailbox(m)
		} else {
			c.clearEvents(m)
			m.task.eventsCleared = true
			c.notifyWatcher(m.task)
		}
	}
}

// updateTasks calls change for each task of d, and makes the next Flush supervise those tasks.
func (c *Core) updateTasks(d *definition, change func(*Task)) {
	for m := d.withTask.first; m != nil; m = m.next {
		change(m.task)
		c.deadlines.set(m, c.now) // Flush calls updateState for a due mailbox, which supervises its task.
	}
}

// releaseIfDrained releases a draining slot once no task depends on its lease.
func (c *Core) releaseIfDrained(s *Slot) {
	if s.state == draining && s.leasedTasks == 0 {
		s.state = released
		c.emit(Effect{Action: ReleaseSlot, Slot: s})
	}
}
