package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// Timers and delayed events are read before they are due. When one falls due, another process may have sent its
// execution an earlier event that no poll has found yet. To keep the order, the mailbox waits for the next poll, which
// the feed brings forward to within 16 ms.

// pollWaitTimeout is when a waiting mailbox is updated even without a poll. Its slot may have fallen behind meanwhile,
// and polls do not cover such a slot.
const pollWaitTimeout = time.Second

// pollWaiters holds the mailboxes in the state awaitingPoll.
type pollWaiters struct {
	waiting    list
	polledUpTo time.Time // the feed's PolledUpTo when the mailboxes were last updated
}

// mustAwaitPoll reports whether a due event of m could overtake an earlier event that the feed has not delivered yet.
// That applies only to a timer or delayed event that was delivered before it was due, and only until a poll has covered
// its due time. A guest mailbox never waits, because polls cover only the slots that this process owns.
func (c *Core) mustAwaitPoll(m *mailbox, it *item) bool {
	wasReadAhead := it.Class == inboxrow.Delayed && it.Value.readAhead
	if !wasReadAhead || m.slot.isGuest {
		return false
	}
	return c.feed.MayMiss(m.slot.id, time.UnixMicro(it.NotBefore))
}

// awaitPoll makes m wait for the next poll, for at most pollWaitTimeout, and asks the feed to bring that poll forward.
// releasePollWaiters ends the wait.
func (c *Core) awaitPoll(m *mailbox) {
	c.setState(m, awaitingPoll)
	c.deadlines.set(m, c.now.Add(pollWaitTimeout))
	c.feed.AwaitPoll()
}

// releasePollWaiters updates the mailboxes that wait for a poll, if a poll has ended since the last call.
func (c *Core) releasePollWaiters() {
	polledUpTo := c.feed.PolledUpTo()
	if polledUpTo.Equal(c.pollWaiters.polledUpTo) {
		return
	}
	c.pollWaiters.polledUpTo = polledUpTo
	for m := c.pollWaiters.waiting.first; m != nil; {
		next := m.next // updateState may take m out of the list.
		c.updateState(m)
		m = next
	}
}
