package sched

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
)

// A run keeps the priority with which it was started, but whoever sends it a message or mends it does not know that
// priority. If such an event has to wait, the scheduler therefore reads the priority from the stored run. The mailbox
// stays in its queue meanwhile. A fleet that keeps up with its work makes no such reads.

const (
	// priorityLookupDelay is how long a mailbox must wait before its priority is worth a read.
	priorityLookupDelay = 500 * time.Millisecond
	// maxPriorityLookups is the maximum number of runs in one read.
	maxPriorityLookups = 100
)

// runPriority is what a mailbox knows about the priority of its run.
type runPriority struct {
	isRequested bool // the priority is known, or its lookup is planned or in flight
	priority    record.Priority
}

// priorityLookups holds the mailboxes whose run's priority must still be read.
type priorityLookups struct {
	waiting []priorityLookup // the planned lookups, oldest first
	reading []*mailbox       // the mailboxes of the read in flight
}

// priorityLookup is a planned lookup, which is due at readAt.
type priorityLookup struct {
	*mailbox
	readAt time.Time
}

// planPriorityLookup plans to read the priority of a workflow run whose mailbox m waits in a queue. It plans nothing if
// the first event already shows the priority, or if the priority was requested before. firstEvent may be nil if m is in
// no queue.
func (c *Core) planPriorityLookup(m *mailbox, firstEvent *item) {
	isWaitingRun := m.slot.def.Workflow && m.isInQueue()
	if !isWaitingRun {
		return
	}
	if firstEvent.Value.definesPriority || m.runPriority.isRequested {
		return
	}
	m.runPriority.isRequested = true
	lookup := priorityLookup{mailbox: m, readAt: c.now.Add(priorityLookupDelay)}
	c.priorityLookups.waiting = append(c.priorityLookups.waiting, lookup)
}

// startDuePriorityRead emits ReadPriorities if the oldest planned lookup is due and no read is in flight. Later lookups
// join that read even if they are not due, up to maxPriorityLookups in all. If the read only has to wait for the oldest
// lookup to fall due, the result is that time. Otherwise it is zero.
func (c *Core) startDuePriorityRead() (nextDueAt time.Time) {
	lookups := &c.priorityLookups
	if len(lookups.reading) > 0 { // a read is in flight
		return time.Time{}
	}
	var ids []string
	for len(lookups.waiting) > 0 && len(ids) < maxPriorityLookups {
		oldest := lookups.waiting[0]
		joinsRead := len(ids) > 0
		switch {
		// The mailbox has stopped waiting, so its lookup is dropped. A new one is planned if it has to wait again.
		case !oldest.isInQueue():
			oldest.runPriority.isRequested = false
		case !joinsRead && oldest.readAt.After(c.now):
			return oldest.readAt
		default:
			lookups.reading = append(lookups.reading, oldest.mailbox)
			ids = append(ids, oldest.id)
		}
		lookups.waiting[0] = priorityLookup{} // The array must not keep the mailbox in memory.
		lookups.waiting = lookups.waiting[1:]
	}
	if len(ids) > 0 {
		c.emit(Effect{Action: ReadPriorities, Executions: ids})
	}
	return time.Time{}
}

// PrioritiesRead takes the result of ReadPriorities: one priority for each of Effect.Executions, in the same order.
func (c *Core) PrioritiesRead(priorities []record.Priority) {
	for i, m := range c.priorityLookups.reading {
		// refreshEventPriority clears the request if the id may have begun another run, to which this result does not
		// apply.
		if !m.runPriority.isRequested {
			continue
		}
		m.runPriority.priority = priorities[i]
		if m.isInQueue() {
			c.updateState(m) // This moves m to the queue of its priority.
		}
	}
	c.priorityLookups.reading = nil
}
