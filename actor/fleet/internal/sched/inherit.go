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
	inheritAfter = 500 * time.Millisecond
	inheritBatch = 100
)

// inheritance is what a mailbox knows of the priority of its run.
type inheritance struct {
	isAsked  bool // the priority is known, or the mailbox is among the heirs
	priority record.Priority
}

// heirs are the mailboxes that have yet to learn it.
type heirs struct {
	waiting []heir
	reading []*mailbox
}

type heir struct {
	*mailbox
	readAt time.Time
}

// noteHeir takes a mailbox that was just reviewed. head may be nil.
func (c *Core) noteHeir(m *mailbox, head *item) {
	if m.slot.def.Workflow && m.isInQueue() && !head.Value.tellsPriority && !m.inherited.isAsked {
		m.inherited.isAsked = true
		c.heirs.waiting = append(c.heirs.waiting, heir{m, c.now.Add(inheritAfter)})
	}
}

// readPriorities begins the next read if one is due. Otherwise it returns when that is, or zero.
func (c *Core) readPriorities() (next time.Time) {
	h := &c.heirs
	if len(h.reading) > 0 {
		return time.Time{}
	}
	var ids []string
	for len(h.waiting) > 0 && len(ids) < inheritBatch {
		switch first := h.waiting[0]; {
		case !first.isInQueue():
			first.inherited.isAsked = false
		case len(ids) == 0 && first.readAt.After(c.now):
			return first.readAt
		default:
			h.reading = append(h.reading, first.mailbox)
			ids = append(ids, first.id)
		}
		h.waiting[0] = heir{}
		h.waiting = h.waiting[1:]
	}
	if len(ids) > 0 {
		c.emit(Effect{Action: ReadPriorities, Executions: ids})
	}
	return time.Time{}
}

// PrioritiesRead takes the result of ReadPriorities, in the order of its executions.
func (c *Core) PrioritiesRead(priorities []record.Priority) {
	for i, m := range c.heirs.reading {
		if !m.inherited.isAsked { // the id may have begun another run
			continue
		}
		m.inherited.priority = priorities[i]
		if m.isInQueue() {
			c.review(m)
		}
	}
	c.heirs.reading = nil
}
