package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// A timer or delayed event that was read ahead waits for a poll when it falls due: see feed/heard.go.

// pollPatience is when such a mailbox is reviewed without a poll, since its slot may have fallen behind meanwhile.
const pollWaitTimeout = time.Second

// polls has the mailboxes that wait for one.
type pollWaiters struct {
	waiting    list
	polledUpTo time.Time // the feed's, when they were last reviewed
}

// awaitsPoll reports whether an event that is due could overtake one which has not been delivered.
func (c *Core) mustAwaitPoll(m *mailbox, it *item) bool {
	wasReadAhead := it.Class == inboxrow.Delayed && it.Value.readAhead
	return wasReadAhead && !m.slot.isGuest && c.feed.MayMiss(m.slot.id, time.UnixMicro(it.NotBefore))
}

// awaitPoll lets a mailbox wait.
func (c *Core) awaitPoll(m *mailbox) {
	c.setState(m, awaitingPoll)
	c.deadlines.set(m, c.now.Add(pollWaitTimeout))
	c.feed.AwaitPoll()
}

// reviewPolling lets the mailboxes go on whose poll has ended.
func (c *Core) releasePollWaiters() {
	polledUpTo := c.feed.PolledUpTo()
	if polledUpTo.Equal(c.pollWaiters.polledUpTo) {
		return
	}
	c.pollWaiters.polledUpTo = polledUpTo
	for m := c.pollWaiters.waiting.first; m != nil; {
		next := m.next
		c.updateState(m)
		m = next
	}
}
