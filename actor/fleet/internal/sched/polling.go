package sched

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// A timer or delayed event that was read ahead waits for a poll when it falls due: see feed/heard.go.

// pollPatience is when such a mailbox is reviewed without a poll, since its slot may have fallen behind meanwhile.
const pollPatience = time.Second

// polls has the mailboxes that wait for one.
type polls struct {
	waiting list
	heard   time.Time // the feed's, when they were last reviewed
}

// awaitsPoll reports whether an event that is due could overtake one which has not been delivered.
func (c *Core) awaitsPoll(m *mailbox, it *item) bool {
	wasReadAhead := it.Class == inboxrow.Delayed && it.Value.readAhead
	return wasReadAhead && !m.slot.guest && c.feed.MayMiss(m.slot.id, time.UnixMicro(it.NotBefore))
}

// awaitPoll lets a mailbox wait.
func (c *Core) awaitPoll(m *mailbox) {
	c.enter(m, polling)
	c.deadlines.set(m, c.now.Add(pollPatience))
	c.feed.AwaitPoll()
}

// reviewPolling lets the mailboxes go on whose poll has ended.
func (c *Core) reviewPolling() {
	heard := c.feed.PolledUpTo()
	if heard.Equal(c.polls.heard) {
		return
	}
	c.polls.heard = heard
	for m := c.polls.waiting.first; m != nil; {
		next := m.next
		c.review(m)
		m = next
	}
}
