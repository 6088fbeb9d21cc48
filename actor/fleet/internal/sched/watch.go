package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// A long-running task can consume events that wait behind its own, without ending first. This file tells the task which
// events are waiting, and when that changes.

// PendingEvents is what the process knows about the events of a task's execution.
type PendingEvents struct {
	// Watched is true if the process learns of the execution's new events. Otherwise the other fields are zero.
	Watched bool
	// Due lists the due events in handling order, without wake events and most timers. Next is when another event falls
	// due, or zero.
	Due  []int64
	Next time.Time
	// UpTo is a sequence number up to which no plain event is missing from Due.
	UpTo int64
}

// Watch returns the pending events of a task's execution, and arranges for one NotifyWatcher effect when they may have
// changed. If the task's mailbox does not receive the execution's events, Watch returns the zero value and arranges
// nothing.
func (c *Core) Watch(t *Task) PendingEvents {
	if !t.receivesEvents() {
		return PendingEvents{}
	}
	t.isWatching = true
	pending := PendingEvents{Watched: true, UpTo: c.feed.DeliveredUpTo(t.Slot.id)}
	events := &t.mailbox.events
	events.Advance(c.now)       // This moves the delayed events that have fallen due to their places in the order.
	events.unpack(events.Len()) // All yields only unpacked events.
	for it := range events.All {
		// A timer whose row is not in memory cannot be recognized, and is listed like any other event.
		isKnownTimer := it.Value.hasRow() && isTimerRow(it.Value.entry)
		switch {
		case it.Class == inboxrow.Wake, isKnownTimer:
			continue
		case it.Class == inboxrow.Delayed && !it.Due(c.now):
			// Delayed events that are not due come last, the earliest first, so no due event follows.
			pending.Next = time.UnixMicro(it.NotBefore)
			return pending
		default:
			pending.Due = append(pending.Due, it.Seq)
		}
	}
	return pending
}

// EventsConsumed tells the scheduler that t has removed the events seqs from the inbox, which waited behind its own
// events. They are removed from its mailbox too.
func (c *Core) EventsConsumed(t *Task, seqs []int64) {
	// If the task's mailbox no longer receives events, another mailbox has them. That mailbox's task will find them
	// gone when it reads their rows again under the execution's lock.
	if t.receivesEvents() {
		c.removeGoneEvents(t.mailbox, seqs)
	}
}

// receivesEvents reports whether new events of the task's execution are delivered to the task's mailbox. They are not
// if another process owns the slot, if the mailbox was emptied while the task ran, or if the task has ended.
func (t *Task) receivesEvents() bool { return !t.Guest && !t.eventsCleared && t.right != revoked }

// notifyWatcher tells t that its pending events may have changed, if it has called Watch since it was last told. t may
// be nil.
func (c *Core) notifyWatcher(t *Task) {
	if t != nil && t.isWatching {
		t.isWatching = false
		c.emit(Effect{Action: NotifyWatcher, Task: t})
	}
}
