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

// recallIfNeeded starts a task that ends the delegation of e, a row that the feed has just read, if shouldRecall says
// so.
func (c *Core) recallIfNeeded(m *mailbox, e *store.InboxEntry) {
	if !c.shouldRecall(m, e) {
		return
	}
	c.passGateTurnToNext(m)
	const maxEvents = 1
	t := c.newTask(m, maxEvents)
	// newTask includes only due events, and this event may still be in backoff.
	t.Events = append(t.Events[:0], Reread(e))
	t.Recall = true
	c.launch(t, housekeeping)
}

// shouldRecall reports whether too many events are delegated, and e is one that its owner can take back. It must be the
// first event of m, be waiting for a retry, and be able to run in this process.
func (c *Core) shouldRecall(m *mailbox, e *store.InboxEntry) bool {
	hasTooManyDelegated := c.feed.DelegatedCount() > c.cfg.RecallAbove
	if !hasTooManyDelegated || c.housekeeping.running >= maxRecalls {
		return false
	}
	ownsSlot := !m.slot.isGuest && m.slot.state == owned
	isMailboxBusy := m.task != nil || m.state == requestingPermit
	if !ownsSlot || isMailboxBusy {
		return false
	}
	firstEvent := m.events.Head()
	if firstEvent == nil || firstEvent.Seq != e.Seq {
		return false
	}
	wasTried := firstEvent.Class == inboxrow.Started && !e.RetryAt.IsZero()
	awaitsRetry := wasTried && !c.hasStarted(e)
	canRunHere := m.slot.def.HasHandler(e.Event.Kind) && m.hold.reason != AwaitsOtherProgram
	// Each failure changes NotBefore, so an equal value shows that the offer is still untried and must stay open.
	isOfferedSinceFailure := firstEvent.NotBefore == m.offeredNotBefore
	return awaitsRetry && canRunHere && !isOfferedSinceFailure
}
