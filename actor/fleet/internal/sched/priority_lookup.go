package sched

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// A run keeps the priority of its start, but those who send it a message or mend it do not know that priority. So if such
// an event has to wait, the priority is read from the stored run. The mailbox keeps its place meanwhile, and a fleet
// that keeps up reads nothing.

const (
	// inheritAfter is how long a mailbox has to wait to be worth that read.
	priorityLookupDelay = 500 * time.Millisecond
	maxPriorityLookups  = 100
)

// inheritance is what a mailbox knows of the priority of its run.
type runPriority struct {
	isRequested bool // the priority is known, or the mailbox is among the heirs
	priority    record.Priority
}

// heirs are the mailboxes that have yet to learn it.
type priorityLookups struct {
	waiting []priorityLookup
	reading []*mailbox
}

type priorityLookup struct {
	*mailbox
	readAt time.Time
}

// noteHeir takes a mailbox that was just reviewed. head may be nil.
func (c *Core) planPriorityLookup(m *mailbox, head *item) {
	if m.slot.def.Workflow && m.isInQueue() && !head.Value.definesPriority && !m.runPriority.isRequested {
		m.runPriority.isRequested = true
		c.priorityLookups.waiting = append(c.priorityLookups.waiting, priorityLookup{m, c.now.Add(priorityLookupDelay)})
	}
}

// readPriorities begins the next read if one is due. Otherwise it returns when that is, or zero.
func (c *Core) readPriorities() (next time.Time) {
	lookups := &c.priorityLookups
	if len(lookups.reading) > 0 {
		return time.Time{}
	}
	var ids []string
	for len(lookups.waiting) > 0 && len(ids) < maxPriorityLookups {
		switch first := lookups.waiting[0]; {
		case !first.isInQueue():
			first.runPriority.isRequested = false
		case len(ids) == 0 && first.readAt.After(c.now):
			return first.readAt
		default:
			lookups.reading = append(lookups.reading, first.mailbox)
			ids = append(ids, first.id)
		}
		lookups.waiting[0] = priorityLookup{}
		lookups.waiting = lookups.waiting[1:]
	}
	if len(ids) > 0 {
		c.emit(Effect{Action: ReadPriorities, Executions: ids})
	}
	return time.Time{}
}

// PrioritiesRead takes the result of ReadPriorities, in the order of its executions.
func (c *Core) PrioritiesRead(priorities []record.Priority) {
	for i, m := range c.priorityLookups.reading {
		if !m.runPriority.isRequested { // the id may have begun another run
			continue
		}
		m.runPriority.priority = priorities[i]
		if m.isInQueue() {
			c.updateState(m)
		}
	}
	c.priorityLookups.reading = nil
}
