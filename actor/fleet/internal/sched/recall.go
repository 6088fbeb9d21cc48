package sched

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// An offered event stays delegated when its handler fails or postpones it, and every poll for offers reads all
// delegated rows. If a service that handlers call is down, these rows pile up, and above maxDelegated the processes
// stop sharing their queue. To prevent that, owners take back delegated events that are waiting for a retry, once more
// than Config.RecallAbove events are delegated. A recalled event is offered again when it reaches the front of its
// owner's queue.

// maxRecalls is the number of running housekeeping tasks at which no further recall starts. The next poll for offers
// delivers the skipped rows again.
const maxRecalls = 32

// recallIfNeeded starts a task that ends the delegation of e, a row that the feed has just read. It does so only if too
// many events are delegated, and e is the mailbox's first event, is waiting for a retry, and can run in this process.
func (c *Core) recallIfNeeded(m *mailbox, e *store.InboxEntry) {
	d, head := m.slot.def, m.events.Head()
	awaitsRetry := head != nil && head.Seq == e.Seq && head.Class == inboxrow.Started && !e.RetryAt.IsZero() && !c.hasStarted(e)
	mayRunHere := !m.slot.isGuest && d.HasHandler(e.Event.Kind) && m.hold.reason != Delegated
	isWorthIt := c.feed.DelegatedCount() > c.cfg.RecallAbove && c.housekeeping.running < maxRecalls
	if !awaitsRetry || !mayRunHere || !isWorthIt || m.task != nil || m.slot.state != owned {
		return
	}
	// Each failure changes NotBefore, so an equal value shows that the offer is still untried and must stay open.
	isOfferedSinceFailure := head.NotBefore == m.offeredNotBefore
	if isOfferedSinceFailure || m.state == requestingPermit {
		return
	}
	c.swapHeadWithNext(m)
	t := c.newTask(m, 1)
	// newTask includes only due events, and this event may still be in backoff.
	t.Events, t.Recall = append(t.Events[:0], Reread(e)), true
	c.launch(t, housekeeping)
}
