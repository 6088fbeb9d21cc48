package sched

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// An offer that has failed or was put off stays delegated, and each look reads its row. So that an outage of what handlers
// call does not end the line, owners take such rows back once they are many. One is offered again when it is at the front.

// maxRecalls bounds the errands that may be under way when another recall begins. The next look brings the rest again.
const maxRecalls = 32

// recall begins that for a delegated row that has just been read, if it is such a one.
func (c *Core) recallIfNeeded(m *mailbox, e *store.InboxEntry) {
	d, head := m.slot.def, m.events.Head()
	awaitsRetry := head != nil && head.Seq == e.Seq && head.Class == inboxrow.Started && !e.RetryAt.IsZero() && !c.hasStarted(e)
	mayRunHere := !m.slot.isGuest && d.HasHandler(e.Event.Kind) && m.hold.reason != Delegated
	isWorthIt := c.feed.DelegatedCount() > c.cfg.RecallAbove && c.housekeeping.running < maxRecalls
	if !awaitsRetry || !mayRunHere || !isWorthIt || m.task != nil || m.slot.state != owned {
		return
	}
	isOfferedSinceFailure := head.NotBefore == m.offeredNotBefore
	if isOfferedSinceFailure || m.state == requestingPermit {
		return
	}
	c.swapHeadWithNext(m)
	t := c.newTask(m, 1)
	t.Events, t.Recall = append(t.Events[:0], Reread(e)), true // it need not be due
	c.launch(t, housekeeping)
}
