package sched

import "time"

// Slot is one tenure of a slot. Taking the slot again makes a new Slot, so what answers late for an
// earlier tenure cannot touch the mailboxes of a later one.
type Slot struct {
	id          int64
	def         *definition
	isGuest     bool // it holds the delegated events of all slots that others own
	state       slotState
	mailboxes   map[string]*mailbox
	leasedTasks int // that run under its lease

	ownedSince         time.Time
	startsLeftToRecord int // recorded handlers that have to return before recording ends
}

type slotState uint8

const (
	owned    slotState = iota // the feed knows whether it is live or catching up
	draining                  // it starts nothing, and waits until its tasks end or are handed over
	released
)

// AddSlot begins a tenure, of those executions of a slot that has selects.
// abandoned tells that the last owner did not release the slot.
func (c *Core) AddSlot(definition string, id int64, has func(execution string) bool, abandoned bool) *Slot {
	s := &Slot{id: id, def: c.definitions[definition], mailboxes: make(map[string]*mailbox), ownedSince: c.now}
	if abandoned {
		s.startsLeftToRecord = c.cfg.StartsToRecord
		c.pauseIsolation()
	}
	c.slots[id] = s
	s.def.ownedSlots++
	c.feed.AddSlot(c.now, definition, id, has)
	return s
}

// drainTime is how long a task may take to end by itself before it is handed over, which costs writes.
const drainTime = 100 * time.Millisecond

// DrainSlot gives a slot up. Release follows as soon as its handlers have ended or run under locks of
// their own.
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
			t.handOverAt, t.evictAt = c.now.Add(drainTime), c.now.Add(max(c.cfg.Grace, drainTime+AbandonAfter))
		}
	})
	c.releaseIfDrained(s)
}

// LoseSlot tells that the lease of a slot is lost. Handlers that run under it are cancelled.
func (c *Core) LoseSlot(s *Slot) {
	c.DrainSlot(s)
	c.updateTasks(s.def, func(t *Task) {
		if t.Slot == s && t.right == underSlotLease {
			t.evictAt = c.now
		}
	})
}

// OpenDefinition lets the process handle delegated events of a definition.
func (c *Core) OpenDefinition(definition string) {
	d := c.definitions[definition]
	d.guests = &Slot{def: d, isGuest: true, mailboxes: make(map[string]*mailbox)}
}

// StopDefinition ends what Open began, and gives the definition's handlers the grace to finish. Its slots are
// drained one by one.
func (c *Core) StopDefinition(definition string) {
	d := c.definitions[definition]
	d.guests.state = released
	c.clearSlot(d.guests)
	d.guests = nil
	c.updateTasks(d, c.setStopDeadline)
}

func (c *Core) setStopDeadline(t *Task) {
	if t.stopAt.IsZero() {
		t.stopAt = c.now.Add(c.cfg.Grace)
	}
}

// vacate forgets the events and states of a slot. Only mailboxes with a task stay.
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

// eachTask changes the tasks of a definition, and has Flush supervise them.
func (c *Core) updateTasks(d *definition, change func(*Task)) {
	for m := d.withTask.first; m != nil; m = m.next {
		change(m.task)
		c.deadlines.set(m, c.now)
	}
}

func (c *Core) releaseIfDrained(s *Slot) {
	if s.state == draining && s.leasedTasks == 0 {
		s.state = released
		c.emit(Effect{Action: ReleaseSlot, Slot: s})
	}
}
