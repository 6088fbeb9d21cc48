package sched

import (
	"context"
	"math"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// DirectCall is a call that is handled before it is stored. It never enters a mailbox: either its task starts at once,
// or it is sent like any event.
type DirectCall struct {
	Entry store.InboxEntry
	// Send is set by the driver.
	Send HeldSend
	// DeliveredUpTo is a number up to which no event waits for the execution. The commit has to look at the rest.
	DeliveredUpTo int64
}

// HeldSend is the send of a direct call, behind which the process's later sends to that execution wait.
type HeldSend interface {
	// Commit stores a step, which is built on base, in place of the event, unless Release came first.
	Commit(ctx context.Context, base *store.Execution, step *store.Commit) (store.Committed, error)
	// Release sends the event, unless a commit was applied, or may be.
	Release()
}

// directTime is how long a direct call may hold up later sends before its task is cancelled.
const directCallTimeout = time.Second

// StartDirect starts a task for a call, and reports whether it did: only for an execution whose state is cached,
// that has nothing else to do, and that needs neither a permit nor a lock.
func (c *Core) StartDirect(call *DirectCall) bool {
	e := &call.Entry
	s := c.slots[store.Slot(e.DefinitionID, e.ExecutionID)]
	if s == nil || s.def.Name != e.DefinitionID {
		return false
	}
	if s.def.guests == nil || !c.feed.IsCurrent(c.now, s.id) {
		return false
	}
	d, m := s.def, s.mailboxes[e.ExecutionID]
	cached := m != nil && m.cache.State != nil && !m.needsLock
	if !cached || !m.isQuiet(c.now) {
		return false
	}
	hasRoom := c.hasWorker(d) && c.hasRoomToCommit(d)
	if !hasRoom || d.Needs != nil && d.Needs(e) != nil {
		return false
	}
	e.Seq, call.DeliveredUpTo = math.MaxInt64, c.feed.DeliveredUpTo(s.id) // it comes after all that is stored
	t := &Task{Definition: d.Name, Execution: m.id, Slot: s, Class: inboxrow.Plain, Cache: m.cache, Direct: call, mailbox: m}
	t.right = underSlotLease
	t.directDeadline = c.now.Add(directCallTimeout)
	s.leasedTasks++
	d.tasksStarted++
	c.launch(t, preparing)
	return true
}

// isQuiet reports whether all that the mailbox has is due later.
func (m *mailbox) isQuiet(now time.Time) bool {
	m.events.Advance(now)
	head := m.events.Head()
	if head == nil {
		return true
	}
	return head.Class == inboxrow.Delayed && !head.Due(now) && len(m.events.Plain()) == 0
}
