package sched

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// The line. With few workers and slow handlers, a process's own queue is a poor guess at what the fleet should do next.
// So all processes serve one line, by the means of work stealing (steal.go):
//
//   - An owner offers the front of its queue (front.go).
//   - Each process files the offers of all among its own mailboxes, by their age (place.go). Priorities, definitions and
//     groups take turns as always, and now each of them has the same first mailbox everywhere.
//   - A worker or permit that comes free first waits for a look at the offers. A process with an idle worker looks at
//     intervals, which go by how long handlers take. So the reads for each event do not grow with the fleet.
//   - The execution's lock decides who gets an offer. The loser has its turn again.
//
// Each process decides by itself whether a definition is in line. It does no harm if they disagree, or if one is of a
// release that has no line: to such a process, these offers are like those of stealing.
const (
	// fewWorkers is up to how many a process's own order is too coarse.
	maxSharedQueueWorkers = 16
	// A claim holds a worker for five round trips. So handlers have to take lineRun, and lineTrips round trips.
	minSharedRunTime    = time.Second
	minSharedRoundTrips = 40
	// maxDelegated bounds the rows of a look. They include all stolen events that run, and some in backoff: see recall.go.
	maxDelegated = 1000

	// lookPatience is how long a worker waits for a look.
	offerPollTimeout = 500 * time.Millisecond
	// An idle process looks so many times while a typical handler runs, within bounds, for lineLinger after it has last
	// seen work in the line.
	offerPollsPerRun                           = 16
	minOfferPollInterval, maxOfferPollInterval = 100 * time.Millisecond, time.Second
	idlePollingPeriod                          = time.Minute
)

// line is the Core's part in it.
type sharedQueueState struct {
	meanRunTime    movingMean // of all handlers that share the process's workers
	offersAreStale bool       // a mailbox of the line has changed its state since the last offers

	pollDeadline     time.Time  // workers wait for a look until then
	idlePollingUntil time.Time  // idle workers look until then
	lastListing      int64      // the feed's, when the guests were last pruned
	guests           []*mailbox // guests that the feed has delivered to the line
}

// tempo is the moving mean of how long handlers take, or 0 before the first.
type movingMean time.Duration

// longestSample keeps one long handler from outweighing many quick ones.
const maxRunTimeSample = 30 * time.Second

func (mean *movingMean) add(took time.Duration) {
	sample := movingMean(max(1, min(took, maxRunTimeSample)))
	if *mean == 0 {
		*mean = sample
	}
	*mean += (sample - *mean) / 8
}

// typicalRun returns how long the workers are held that a definition waits for, or 0 if those are many.
func (c *Core) typicalRunTime(d *definition) time.Duration {
	switch {
	case c.cfg.Workers <= maxSharedQueueWorkers:
		return time.Duration(max(d.meanRunTime, c.sharedQueue.meanRunTime))
	case c.maxConcurrent(d) <= maxSharedQueueWorkers:
		return time.Duration(d.meanRunTime)
	}
	return 0
}

// places returns how many handlers of a definition the process can run at once.
func (c *Core) maxConcurrent(d *definition) int {
	n := c.cfg.Workers
	for _, bound := range [...]int{d.Workers, d.totalLimit} {
		if bound > 0 {
			n = min(n, bound)
		}
	}
	return n
}

func (c *Core) usesSharedQueue(d *definition) bool {
	run := c.typicalRunTime(d)
	return run >= minSharedRunTime && d.hasPeers() && run >= minSharedRoundTrips*c.feed.RoundTrip() && c.feed.DelegatedCount() <= maxDelegated
}

// noteRun follows a task whose handlers have returned. It still has its permits.
func (c *Core) recordRunTime(t *Task) {
	d, took := t.Slot.def, c.now.Sub(t.began)
	d.meanRunTime.add(took)
	if !d.OwnWorkers {
		c.sharedQueue.meanRunTime.add(took)
	}
	d.totalLimit = 0
	for _, l := range t.loans {
		if l.isTotalConcurrency() && (d.totalLimit == 0 || l.maxRunning < d.totalLimit) {
			d.totalLimit = l.maxRunning
		}
	}
	if took >= slowRunTime && c.usesSharedQueue(d) {
		c.pollOffers()
	}
}

// isCommonBound reports whether a pool bounds the running handlers of all groups.
func (p *pool) isTotalConcurrency() bool { return !p.IsRate() && p.Group == "" }

// noteStall lets handlers count that have not returned yet, if they hold all the workers that a definition waits for.
func (c *Core) recordUnfinishedRunTime(d *definition) {
	if c.maxConcurrent(d) > maxSharedQueueWorkers {
		return
	}
	holders, mean := c.sortedDefinitions, &c.sharedQueue.meanRunTime
	if d.isFull() {
		holders, mean = []*definition{d}, &d.meanRunTime
	} else if c.busyWorkers < c.cfg.Workers {
		return
	}
	shortest := maxRunTimeSample
	for _, holder := range holders {
		if holder.OwnWorkers {
			continue
		}
		if holder.busyWorkers() > holder.inState[running] {
			return
		}
		for m := holder.withTask.first; m != nil; m = m.next {
			if m.state == running {
				shortest = min(shortest, c.now.Sub(m.task.began))
			}
		}
	}
	*mean = max(*mean, movingMean(shortest))
}

// look reads the offers. Nothing of the line starts meanwhile, unless the last look is too recent for another.
func (c *Core) pollOffers() {
	c.sharedQueue.idlePollingUntil = c.now.Add(idlePollingPeriod)
	if !c.isPollingOffers() && c.feed.SweepDelegatedAt(c.now) {
		c.sharedQueue.pollDeadline = c.now.Add(offerPollTimeout)
	}
}

func (c *Core) isPollingOffers() bool { return c.now.Before(c.sharedQueue.pollDeadline) }

// mayStart reports whether a definition can start a mailbox now.
func (c *Core) mayStart(d *definition) bool {
	return c.hasWorker(d) && c.hasRoomToCommit(d) && !(c.isPollingOffers() && c.usesSharedQueue(d))
}

func (c *Core) offerPollInterval(d *definition) time.Duration {
	return min(max(c.typicalRunTime(d)/offerPollsPerRun, minOfferPollInterval), maxOfferPollInterval)
}

// lookWhileIdle keeps a look planned while a worker of the line is idle. New events are polled for as often, also by a busy
// process, since only their owner can offer them.
func (c *Core) planIdleOfferPolls() {
	if !c.now.Before(c.sharedQueue.idlePollingUntil) {
		return
	}
	shortest := maxOfferPollInterval
	for _, d := range c.sortedDefinitions {
		if !c.usesSharedQueue(d) {
			continue
		}
		shortest = min(shortest, c.offerPollInterval(d))
		if c.hasSpareWorker(d) {
			c.feed.SweepDelegated(c.offerPollInterval(d))
		}
	}
	c.feed.PollEvery(shortest, c.sharedQueue.idlePollingUntil)
}

// isTaken reports whether a delegated row tells that a handler has begun. That may have crashed since.
func (c *Core) hasStarted(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	return e.Crashes > 0 || inboxrow.SaysRunning(note, c.now)
}

// isVouchedFor reports whether a row has a note that says so, and that lapses after a crash.
func (c *Core) hasLiveRunningNote(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	return strings.Contains(note, inboxrow.UntilMark) && inboxrow.SaysRunning(note, c.now)
}

// fileGuest takes a delegated event of another process's slot into the line, if it can begin now. Otherwise a later
// look finds it again. The owner sees to an offer whose thief has died. A retry may be of a kind that the owner does not
// know, so it is left alone only while its note lasts.
func (c *Core) enqueueGuest(d *definition, e *store.InboxEntry) {
	isRetry := e.Attempts > 0 || !e.RetryAt.IsZero()
	runsElsewhere := feed.IsOffer(e) && c.hasStarted(e) || isRetry && c.hasLiveRunningNote(e)
	if runsElsewhere || !feed.RowOf(e).Due(c.now) {
		return
	}
	c.deliver(d.guests, e, false)
	m := d.guests.mailboxes[e.ExecutionID]
	if m.listedByRead == 0 {
		c.sharedQueue.guests = append(c.sharedQueue.guests, m)
	}
	m.listedByRead = c.feed.ReadCount()
	if feed.IsOffer(e) {
		c.sharedQueue.idlePollingUntil = c.now.Add(idlePollingPeriod)
	}
}

// noteTaken holds a mailbox whose first event runs elsewhere, or ends that hold, as its row has just shown. The hold is not
// renewed, since only a try for the lock finds out that the other process has died.
func (c *Core) updateElsewhereHold(m *mailbox, e *store.InboxEntry) {
	if m.task != nil || m.events.Head().Seq != e.Seq {
		return
	}
	held := NoHold
	if m.hold.seq == e.Seq {
		held = m.hold.reason
	}
	switch hasStarted := c.hasStarted(e); {
	case held == RunningElsewhere && !hasStarted:
		m.hold = hold{}
	case held != RunningElsewhere && held != Delegated && hasStarted && c.usesSharedQueue(m.slot.def):
		c.swapHeadWithNext(m)
		m.setHold(c.now, RunningElsewhere, e.Seq)
	}
}

// reviewListing ends a look once the feed has listed all delegated events, and drops the guests that were not among them.
func (c *Core) finishOfferPoll() {
	listing := c.feed.LastDelegatedListing()
	if listing == c.sharedQueue.lastListing {
		return
	}
	c.sharedQueue.lastListing, c.sharedQueue.pollDeadline = listing, time.Time{}
	c.sharedQueue.guests = slices.DeleteFunc(c.sharedQueue.guests, func(m *mailbox) bool {
		if m.state != unscheduled && m.task == nil && m.listedByRead < listing {
			c.swapHeadWithNext(m)
			c.dropMailbox(m)
		}
		return m.state == unscheduled
	})
}

// settleClaim returns why the event of a claim has to wait. A claim that came to nothing does not count as a turn.
func (c *Core) holdAfterSharedTask(t *Task, hold HoldReason) HoldReason {
	if t.began.IsZero() {
		c.returnTurn(t.Slot.def, t.level)
	}
	if hold == Locked {
		return RunningElsewhere
	}
	return hold
}
