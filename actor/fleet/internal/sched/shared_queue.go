package sched

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// With few workers and slow handlers, a process's own queue is a poor guess at what the fleet should run next: one
// process may start a new job while a much older one waits in another. In that case all processes serve one shared
// queue, which is built on work stealing (steal.go):
//
//   - Each owner offers the front of its queues (shared_queue_offers.go).
//   - Each process sorts the offers of all others in among its own mailboxes, by age (queue_order.go). Priorities,
//     definitions and groups take turns as usual, and each of them now has the same first mailbox in every process.
//   - When a worker or permit becomes free, the process polls for offers before it starts anything. A process with an
//     idle worker polls at intervals that depend on how long handlers take, so the reads per event do not grow with the
//     fleet. An idle worker finds an event within a second, or within 5 s after a quiet minute.
//   - The execution's lock decides which process gets an offer. A process that loses gets its turn back.
//
// Each process decides by itself whether a definition uses the shared queue. It does no harm if processes disagree, or
// if one runs a release without the shared queue, because such a process treats these offers like those of work
// stealing. Publishers' messages are neither shared nor stolen.

const (
	// maxSharedQueueWorkers is the highest number of concurrent handlers per process at which the shared queue is used.
	// With more, a process's own order is good enough. The bound may come from the process's workers, a definition's
	// concurrency, or its concurrency limit.
	maxSharedQueueWorkers = 16
	// Taking an event from the shared queue occupies a worker for five round trips. That pays only if handlers take at
	// least minSharedRunTime, and at least minSharedRoundTrips round trips.
	minSharedRunTime    = time.Second
	minSharedRoundTrips = 40
	// maxDelegated is the number of delegated events above which the shared queue is suspended, because each poll for
	// offers reads them all. They include all stolen events that are running, and some in backoff: see recall.go.
	maxDelegated = 1000

	// offerPollTimeout is how long a free worker waits for a poll for offers.
	offerPollTimeout = 500 * time.Millisecond
	// An idle process polls offerPollsPerRun times during a typical handler's run, within the two bounds. It stops
	// idlePollingPeriod after it last saw work in the shared queue.
	offerPollsPerRun                           = 16
	minOfferPollInterval, maxOfferPollInterval = 100 * time.Millisecond, time.Second
	idlePollingPeriod                          = time.Minute
)

// sharedQueueState is the Core's state for the shared queue.
type sharedQueueState struct {
	meanRunTime    movingMean // covers all handlers that share the process's workers
	offersAreStale bool       // a mailbox of the shared queue has changed its state since offerFronts

	pollDeadline     time.Time  // free workers wait for a poll for offers until this time at most
	idlePollingUntil time.Time  // idle workers poll for offers until this time
	lastListing      int64      // the feed's LastDelegatedListing when guests was last pruned
	guests           []*mailbox // the guest mailboxes in the shared queue
}

// movingMean is an exponential moving mean of handlers' run times. It is 0 before the first sample.
type movingMean time.Duration

// maxRunTimeSample caps each sample, so that one long handler does not outweigh many quick ones.
const maxRunTimeSample = 30 * time.Second

func (mean movingMean) hasSamples() bool { return mean != 0 }

// add moves the mean an eighth of the way towards a new sample.
func (mean *movingMean) add(took time.Duration) {
	// A sample is at least a nanosecond, because a mean of 0 stands for no samples.
	sample := movingMean(max(time.Nanosecond, min(took, maxRunTimeSample)))
	if !mean.hasSamples() {
		*mean = sample
	}
	*mean += (sample - *mean) / 8
}

// typicalRunTime returns how long a handler typically occupies one of the workers that d waits for. It returns 0 if
// there are more than maxSharedQueueWorkers of them.
func (c *Core) typicalRunTime(d *definition) time.Duration {
	switch {
	case c.cfg.Workers <= maxSharedQueueWorkers:
		return time.Duration(max(d.meanRunTime, c.sharedQueue.meanRunTime))
	case c.maxConcurrent(d) <= maxSharedQueueWorkers:
		return time.Duration(d.meanRunTime)
	}
	return 0
}

// maxConcurrent returns how many handlers of d the process can run at once, given its workers, the definition's
// concurrency and the definition's total concurrency limit.
func (c *Core) maxConcurrent(d *definition) int {
	most := c.cfg.Workers
	if d.hasWorkerLimit() {
		most = min(most, d.Workers)
	}
	if d.hasTotalLimit() {
		most = min(most, d.totalLimit)
	}
	return most
}

// hasTotalLimit reports whether a total concurrency limit applied to the definition's last task whose handlers
// returned.
func (d *definition) hasTotalLimit() bool { return d.totalLimit > 0 }

// usesSharedQueue reports whether this process currently serves d from the shared queue. The constants above explain
// the conditions.
func (c *Core) usesSharedQueue(d *definition) bool {
	runTime := c.typicalRunTime(d)
	if runTime < minSharedRunTime || !d.hasPeers() {
		return false
	}
	isWorthRoundTrips := runTime >= minSharedRoundTrips*c.feed.RoundTrip()
	hasTooManyDelegated := c.feed.DelegatedCount() > maxDelegated
	return isWorthRoundTrips && !hasTooManyDelegated
}

// recordRunTime updates the mean run times and totalLimit when the handlers of t have returned. It must be called while
// t still has its permits. In the shared queue, it also polls for offers, because a worker is about to become free.
func (c *Core) recordRunTime(t *Task) {
	d := t.Slot.def
	took := c.now.Sub(t.began)
	d.meanRunTime.add(took)
	if !d.OwnWorkers {
		c.sharedQueue.meanRunTime.add(took)
	}
	d.totalLimit = lowestTotalLimit(t.loans)
	if took >= slowRunTime && c.usesSharedQueue(d) {
		c.pollOffers()
	}
}

// lowestTotalLimit returns the lowest total concurrency limit among the loans, or 0 if there is none.
func lowestTotalLimit(loans []loan) (lowest int) {
	for _, l := range loans {
		if !l.isTotalConcurrency() {
			continue
		}
		if isFirst := lowest == 0; isFirst || l.maxRunning < lowest {
			lowest = l.maxRunning
		}
	}
	return lowest
}

// recordUnfinishedRunTime raises the mean run time if all the workers that d waits for are occupied by handlers that
// have already run for longer. Otherwise the process would not notice that its handlers are slow until the first one
// returns.
func (c *Core) recordUnfinishedRunTime(d *definition) {
	if c.maxConcurrent(d) > maxSharedQueueWorkers {
		return
	}
	switch {
	// The definition waits for its own handlers.
	case d.isFull():
		c.raiseMeanToUnfinished(&d.meanRunTime, []*definition{d})
	// The definition waits for the process's workers, which the handlers of all definitions occupy.
	case c.busyWorkers >= c.cfg.Workers:
		c.raiseMeanToUnfinished(&c.sharedQueue.meanRunTime, c.sortedDefinitions)
	}
}

// raiseMeanToUnfinished raises mean to the time for which the newest running handler of the definitions has run.
// Definitions with their own workers do not count.
func (c *Core) raiseMeanToUnfinished(mean *movingMean, definitions []*definition) {
	shortest := maxRunTimeSample
	for _, d := range definitions {
		if d.OwnWorkers {
			continue
		}
		// A task that has not begun its handler may turn out to be quick.
		hasUnbegunTask := d.busyWorkers() > d.inState[running]
		if hasUnbegunTask {
			return
		}
		for m := d.withTask.first; m != nil; m = m.next {
			if m.state == running {
				shortest = min(shortest, c.now.Sub(m.task.began))
			}
		}
	}
	*mean = max(*mean, movingMean(shortest))
}

// pollOffers asks the feed to read the delegated events now. No mailbox of the shared queue starts until that read ends
// or times out, because it may find an older event. If the feed must postpone the read, mailboxes do not wait for it.
func (c *Core) pollOffers() {
	c.sharedQueue.idlePollingUntil = c.now.Add(idlePollingPeriod)
	if c.isPollingOffers() {
		return
	}
	readsAtOnce := c.feed.SweepDelegatedAt(c.now)
	if readsAtOnce {
		c.sharedQueue.pollDeadline = c.now.Add(offerPollTimeout)
	}
}

// isPollingOffers reports whether the shared queue is waiting for a poll for offers.
func (c *Core) isPollingOffers() bool { return c.now.Before(c.sharedQueue.pollDeadline) }

// offerPollInterval returns how often an idle worker of d polls for offers.
func (c *Core) offerPollInterval(d *definition) time.Duration {
	return min(max(c.typicalRunTime(d)/offerPollsPerRun, minOfferPollInterval), maxOfferPollInterval)
}

// planIdleOfferPolls keeps a poll for offers planned while a definition in the shared queue has a spare worker. Even a
// busy process polls for new events at the same interval, because only their owner can offer them.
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

// hasStarted reports whether a delegated row shows that some process has started its handler. That process may have
// crashed since.
func (c *Core) hasStarted(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	// A process raises the crash score before it calls the handler of an offer.
	return e.Crashes > 0 || inboxrow.SaysRunning(note, c.now)
}

// hasLiveRunningNote reports whether the row has a note that its handler is running, and that note has an expiry time
// that has not passed. Unlike hasStarted, it becomes false some time after a crash.
func (c *Core) hasLiveRunningNote(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	return strings.Contains(note, inboxrow.UntilMark) && inboxrow.SaysRunning(note, c.now)
}

// enqueueGuest puts a delegated event of another process's slot into the shared queue, if the event can start now.
// Otherwise a later poll finds it again.
func (c *Core) enqueueGuest(d *definition, e *store.InboxEntry) {
	if c.seemsToRunElsewhere(e) || !feed.RowOf(e).Due(c.now) {
		return
	}
	c.deliver(d.guests, e, notStale)
	m := d.guests.mailboxes[e.ExecutionID]
	isNewGuest := m.listedByRead == 0
	if isNewGuest {
		c.sharedQueue.guests = append(c.sharedQueue.guests, m)
	}
	m.listedByRead = c.feed.ReadCount()
	if feed.IsOffer(e) {
		c.sharedQueue.idlePollingUntil = c.now.Add(idlePollingPeriod)
	}
}

// seemsToRunElsewhere reports whether a guest should leave the delegated event e to a process that has started it.
func (c *Core) seemsToRunElsewhere(e *store.InboxEntry) bool {
	// An offer that has been started is always left, because its owner takes over if the process that stole it dies.
	if feed.IsOffer(e) {
		return c.hasStarted(e)
	}
	// The owner may have no handler for a retry, so a retry is left only while its running note is live.
	isRetry := e.Attempts > 0 || !e.RetryAt.IsZero()
	return isRetry && c.hasLiveRunningNote(e)
}

// updateElsewhereHold holds m if the row e, which has just been read, shows that m's first event is running in another
// process. It ends that hold if the row no longer shows this. It never extends the hold, because only an attempt to
// take the execution's lock can reveal that the other process has died.
func (c *Core) updateElsewhereHold(m *mailbox, e *store.InboxEntry) {
	if m.task != nil || m.events.Head().Seq != e.Seq {
		return
	}
	reason := m.holdReasonFor(e.Seq)
	hasStarted := c.hasStarted(e)
	switch {
	case reason == RunningElsewhere:
		if !hasStarted {
			m.hold = hold{}
		}
	case reason == AwaitsOtherProgram: // The event keeps waiting for a program that can handle it.
	case hasStarted && c.usesSharedQueue(m.slot.def):
		c.passGateTurnToNext(m)
		m.setHold(c.now, RunningElsewhere, e.Seq)
	}
}

// holdReasonFor returns the reason of the mailbox's hold if that hold is for the event seq, and otherwise NoHold.
func (m *mailbox) holdReasonFor(seq int64) HoldReason {
	if m.hold.seq != seq {
		return NoHold
	}
	return m.hold.reason
}

// finishOfferPoll ends the wait for a poll for offers, once the feed has completed another listing of all delegated
// events. It then drops the guest mailboxes that the listing has made obsolete.
func (c *Core) finishOfferPoll() {
	listing := c.feed.LastDelegatedListing()
	if listing == c.sharedQueue.lastListing {
		return
	}
	c.sharedQueue.lastListing = listing
	c.sharedQueue.pollDeadline = time.Time{} // Free workers stop waiting.
	c.dropUnlistedGuests(listing)
}

// dropUnlistedGuests drops each guest mailbox that has no task, and that enqueueGuest has not seen since the read with
// the number firstRead. That read began a complete listing, so the mailbox's event is gone or cannot start now. Dropped
// mailboxes leave sharedQueue.guests, including those that were dropped elsewhere.
func (c *Core) dropUnlistedGuests(firstRead int64) {
	isDropped := func(m *mailbox) bool { return m.state == unscheduled }
	c.sharedQueue.guests = slices.DeleteFunc(c.sharedQueue.guests, func(m *mailbox) bool {
		isWaiting := !isDropped(m) && m.task == nil
		wasListed := m.listedByRead >= firstRead
		if isWaiting && !wasListed {
			c.passGateTurnToNext(m)
			c.dropMailbox(m)
		}
		return isDropped(m)
	})
}

// holdAfterSharedTask returns the hold for the event of a finished task from the shared queue. A lost lock means that
// another process is running the event. If the task never began its handler, its definition also gets its turn back.
func (c *Core) holdAfterSharedTask(t *Task, reported HoldReason) HoldReason {
	hasBegunHandler := !t.began.IsZero()
	if !hasBegunHandler {
		c.returnTurn(t.Slot.def, t.level)
	}
	if reported == Locked {
		return RunningElsewhere
	}
	return reported
}
