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

// recallIfNeeded starts a task that ends the delegation of e, if shouldRecall says so. e is a delegated row of m that
// the feed has just read.
func (c *Core) recallIfNeeded(m *mailbox, e *store.InboxEntry) {
	if !c.shouldRecall(m, e) {
		return
	}
	// The task takes m out of its queue, which must not cost m's gate its turn.
	c.passGateTurnToNext(m)
	const maxEvents = 1
	t := c.newTask(m, maxEvents)
	// newTask includes only due events, and e may still be in backoff, so the event is set here.
	t.Events = append(t.Events[:0], Reread(e))
	t.Recall = true
	c.launch(t, housekeeping)
}

// shouldRecall reports whether this process should take back the delegated event e now. Too many events must be
// delegated, and m must be free for a task in a slot that this process owns. e must be the first event of m, wait for a
// retry that this process can run, and not have been offered since it failed.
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
	// startOfferTasks records the NotBefore of each event that it offers, and each failure changes that time. An equal
	// value therefore means that the retry itself is on offer. Recalling it would only undo that offer.
	isOfferedSinceFailure := firstEvent.NotBefore == m.offeredNotBefore
	return awaitsRetry && canRunHere && !isOfferedSinceFailure
}
