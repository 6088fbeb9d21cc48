package sched

import (
	"context"
	"math"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// DirectCall is a call that is handled before it is stored, which saves a write. It never enters a mailbox: either its
// task starts at once, or it is sent like any other event.
type DirectCall struct {
	Entry store.InboxEntry
	// Send is set by the driver.
	Send HeldSend
	// DeliveredUpTo is a sequence number up to which no event waits for the execution. The commit must check that no
	// event with a higher number waits either.
	DeliveredUpTo int64
}

// HeldSend is the postponed send of a direct call. The process's later sends to the same execution wait behind it.
type HeldSend interface {
	// Commit stores step, which is built on base, instead of the event. It stores nothing if Release came first.
	Commit(ctx context.Context, base *store.Execution, step *store.Commit) (store.Committed, error)
	// Release sends the event to the inbox, unless a commit was applied or may have been.
	Release()
}

// directCallTimeout is how long a direct call may hold up later sends before its task is cancelled.
const directCallTimeout = time.Second

// StartDirect tries to start a task for a call, and reports whether it did. The call must not overtake an event or wait
// for anything. It therefore starts only if all of these hold: the process owns the slot and is up to date with its
// events, the definition is open, the execution's state is cached, its mailbox has no event that could run now, there
// is a worker and room for a commit, and the call needs neither a permit nor a lock.
func (c *Core) StartDirect(call *DirectCall) bool {
	e := &call.Entry
	s := c.slots[store.Slot(e.DefinitionID, e.ExecutionID)]
	// A slot's number contains only a hash of the definition's name, so s could belong to another definition.
	if s == nil || s.def.Name != e.DefinitionID {
		return false
	}
	d := s.def
	// If the feed lags behind for the slot, the inbox may hold earlier events that the mailbox does not show.
	if !d.isOpen() || !c.feed.IsCurrent(c.now, s.id) {
		return false
	}
	m := s.mailboxes[e.ExecutionID]
	// A mailbox with a task has no cached state, so this also rules out a second task.
	canUseCache := m != nil && m.hasCachedState() && !m.needsLock
	if !canUseCache {
		return false
	}
	m.events.Advance(c.now) // Delayed events that have fallen due take their places in the order.
	if !m.hasOnlyFutureEvents(c.now) {
		return false
	}
	if !c.hasWorker(d) || !c.hasRoomToCommit(d) {
		return false
	}
	needsPermit := d.appliesLimits() && d.Needs(e) != nil
	if needsPermit {
		return false
	}
	e.Seq = math.MaxInt64 // The call comes after all stored events.
	call.DeliveredUpTo = c.feed.DeliveredUpTo(s.id)
	t := &Task{
		Definition: d.Name, Execution: m.id, Slot: s, mailbox: m,
		Class: inboxrow.Plain, Cache: m.cache, Direct: call,
	}
	t.takeInitialRight()
	t.directDeadline = c.now.Add(directCallTimeout)
	d.tasksStarted++
	c.launch(t, preparing)
	return true
}

// hasOnlyFutureEvents reports whether m has no events, or only delayed events that are not due yet.
func (m *mailbox) hasOnlyFutureEvents(now time.Time) bool {
	firstEvent := m.events.Head()
	if firstEvent == nil {
		return true
	}
	// Events that are not due normally come last. A plain event can be behind one if the clock has gone back.
	isForLater := firstEvent.Class == inboxrow.Delayed && !firstEvent.Due(now)
	return isForLater && len(m.events.Plain()) == 0
}
