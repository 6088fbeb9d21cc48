package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// A task that runs for long may take events that wait behind its own.

// PendingEvents is what a process knows of the events of a task's execution.
type PendingEvents struct {
	// Watched tells that it learns of new ones. Otherwise the rest is zero.
	Watched bool
	// Due are in handling order, without wake events and most timers. Next is when another falls due, or zero.
	Due  []int64
	Next time.Time
	// UpTo is a number up to which no plain event is missing.
	UpTo int64
}

// Watch returns the outlook of a task. One Ring follows when that may have changed.
func (c *Core) Watch(t *Task) PendingEvents {
	if !t.receivesEvents() {
		return PendingEvents{}
	}
	t.isWatching = true
	pending, q := PendingEvents{Watched: true, UpTo: c.feed.DeliveredUpTo(t.Slot.id)}, &t.mailbox.events
	q.Advance(c.now)
	q.unpack(q.Len())
	for it := range q.All {
		switch e := it.Value.entry; {
		case it.Class == inboxrow.Wake, e != nil && e.Name != "":
		case it.Class == inboxrow.Delayed && !it.Due(c.now):
			pending.Next = time.UnixMicro(it.NotBefore)
			return pending
		default:
			pending.Due = append(pending.Due, it.Seq)
		}
	}
	return pending
}

// EventsConsumed tells that a task has removed events that waited behind its own.
func (c *Core) EventsConsumed(t *Task, seqs []int64) {
	if t.receivesEvents() { // otherwise whoever has it reads the rows again, under the execution's lock
		c.removeGoneEvents(t.mailbox, seqs)
	}
}

// hasMailbox reports whether the events of the task's execution come to its mailbox.
func (t *Task) receivesEvents() bool { return !t.Guest && !t.eventsCleared && t.right != revoked }

// ring tells a task that watches that its outlook has changed. t may be nil.
func (c *Core) notifyWatcher(t *Task) {
	if t != nil && t.isWatching {
		t.isWatching = false
		c.emit(Effect{Action: NotifyWatcher, Task: t})
	}
}
