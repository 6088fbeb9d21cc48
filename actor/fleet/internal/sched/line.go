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
	fewWorkers = 16
	// A claim holds a worker for five round trips. So handlers have to take lineRun, and lineTrips round trips.
	lineRun   = time.Second
	lineTrips = 40
	// maxDelegated bounds the rows of a look. They include all stolen events that run, and some in backoff: see recall.go.
	maxDelegated = 1000

	// lookPatience is how long a worker waits for a look.
	lookPatience = 500 * time.Millisecond
	// An idle process looks so many times while a typical handler runs, within bounds, for lineLinger after it has last
	// seen work in the line.
	looksPerRun                      = 16
	minLookInterval, maxLookInterval = 100 * time.Millisecond, time.Second
	lineLinger                       = time.Minute
)

// line is the Core's part in it.
type line struct {
	tempo   tempo // of all handlers that share the process's workers
	stirred bool  // a mailbox of the line has changed its state since the last offers

	lookUntil time.Time  // workers wait for a look until then
	idleUntil time.Time  // idle workers look until then
	listing   int64      // the feed's, when the guests were last pruned
	listed    []*mailbox // guests that the feed has delivered to the line
}

// tempo is the moving mean of how long handlers take, or 0 before the first.
type tempo time.Duration

// longestSample keeps one long handler from outweighing many quick ones.
const longestSample = 30 * time.Second

func (t *tempo) add(took time.Duration) {
	sample := tempo(max(1, min(took, longestSample)))
	if *t == 0 {
		*t = sample
	}
	*t += (sample - *t) / 8
}

// typicalRun returns how long the workers are held that a definition waits for, or 0 if those are many.
func (c *Core) typicalRun(d *definition) time.Duration {
	switch {
	case c.cfg.Workers <= fewWorkers:
		return time.Duration(max(d.tempo, c.line.tempo))
	case c.places(d) <= fewWorkers:
		return time.Duration(d.tempo)
	}
	return 0
}

// places returns how many handlers of a definition the process can run at once.
func (c *Core) places(d *definition) int {
	n := c.cfg.Workers
	for _, bound := range [...]int{d.Workers, d.permits} {
		if bound > 0 {
			n = min(n, bound)
		}
	}
	return n
}

func (c *Core) inLine(d *definition) bool {
	run := c.typicalRun(d)
	return run >= lineRun && d.hasPeers() && run >= lineTrips*c.feed.RoundTrip() && c.feed.DelegatedCount() <= maxDelegated
}

// noteRun follows a task whose handlers have returned. It still has its permits.
func (c *Core) noteRun(t *Task) {
	d, took := t.Slot.def, c.now.Sub(t.began)
	d.tempo.add(took)
	if !d.OwnWorkers {
		c.line.tempo.add(took)
	}
	d.permits = 0
	for _, l := range t.loans {
		if l.isCommonBound() && (d.permits == 0 || l.running < d.permits) {
			d.permits = l.running
		}
	}
	if took >= slowRun && c.inLine(d) {
		c.look()
	}
}

// isCommonBound reports whether a pool bounds the running handlers of all groups.
func (p *pool) isCommonBound() bool { return !p.IsRate() && p.Group == "" }

// noteStall lets handlers count that have not returned yet, if they hold all the workers that a definition waits for.
func (c *Core) noteStall(d *definition) {
	if c.places(d) > fewWorkers {
		return
	}
	holders, their := c.ordered, &c.line.tempo
	if d.isFull() {
		holders, their = []*definition{d}, &d.tempo
	} else if c.workers < c.cfg.Workers {
		return
	}
	shortest := longestSample
	for _, holder := range holders {
		if holder.OwnWorkers {
			continue
		}
		if holder.workers() > holder.count[running] {
			return
		}
		for m := holder.busy.first; m != nil; m = m.next {
			if m.state == running {
				shortest = min(shortest, c.now.Sub(m.task.began))
			}
		}
	}
	*their = max(*their, tempo(shortest))
}

// look reads the offers. Nothing of the line starts meanwhile, unless the last look is too recent for another.
func (c *Core) look() {
	c.line.idleUntil = c.now.Add(lineLinger)
	if !c.isLooking() && c.feed.SweepDelegatedAt(c.now) {
		c.line.lookUntil = c.now.Add(lookPatience)
	}
}

func (c *Core) isLooking() bool { return c.now.Before(c.line.lookUntil) }

// mayStart reports whether a definition can start a mailbox now.
func (c *Core) mayStart(d *definition) bool {
	return c.hasWorker(d) && c.hasRoomToCommit(d) && !(c.isLooking() && c.inLine(d))
}

func (c *Core) lookInterval(d *definition) time.Duration {
	return min(max(c.typicalRun(d)/looksPerRun, minLookInterval), maxLookInterval)
}

// lookWhileIdle keeps a look planned while a worker of the line is idle. New events are polled for as often, also by a busy
// process, since only their owner can offer them.
func (c *Core) lookWhileIdle() {
	if !c.now.Before(c.line.idleUntil) {
		return
	}
	shortest := maxLookInterval
	for _, d := range c.ordered {
		if !c.inLine(d) {
			continue
		}
		shortest = min(shortest, c.lookInterval(d))
		if c.isIdle(d) {
			c.feed.SweepDelegated(c.lookInterval(d))
		}
	}
	c.feed.PollEvery(shortest, c.line.idleUntil)
}

// isTaken reports whether a delegated row tells that a handler has begun. That may have crashed since.
func (c *Core) isTaken(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	return e.Crashes > 0 || inboxrow.SaysRunning(note, c.now)
}

// isVouchedFor reports whether a row has a note that says so, and that lapses after a crash.
func (c *Core) isVouchedFor(e *store.InboxEntry) bool {
	_, note := inboxrow.SplitNote(e.Error)
	return strings.Contains(note, inboxrow.UntilMark) && inboxrow.SaysRunning(note, c.now)
}

// fileGuest takes a delegated event of another process's slot into the line, if it can begin now. Otherwise a later
// look finds it again. The owner sees to an offer whose thief has died. A retry may be of a kind that the owner does not
// know, so it is left alone only while its note lasts.
func (c *Core) fileGuest(d *definition, e *store.InboxEntry) {
	isRetry := e.Attempts > 0 || !e.RetryAt.IsZero()
	runsElsewhere := feed.IsOffer(e) && c.isTaken(e) || isRetry && c.isVouchedFor(e)
	if runsElsewhere || !feed.RowOf(e).Due(c.now) {
		return
	}
	c.put(d.guests, e, false)
	m := d.guests.mailboxes[e.ExecutionID]
	if m.listedBy == 0 {
		c.line.listed = append(c.line.listed, m)
	}
	m.listedBy = c.feed.ReadCount()
	if feed.IsOffer(e) {
		c.line.idleUntil = c.now.Add(lineLinger)
	}
}

// noteTaken holds a mailbox whose first event runs elsewhere, or ends that hold, as its row has just shown. The hold is not
// renewed, since only a try for the lock finds out that the other process has died.
func (c *Core) noteTaken(m *mailbox, e *store.InboxEntry) {
	if m.task != nil || m.events.Head().Seq != e.Seq {
		return
	}
	held := NoHold
	if m.hold.seq == e.Seq {
		held = m.hold.reason
	}
	switch isTaken := c.isTaken(e); {
	case held == RunningElsewhere && !isTaken:
		m.hold = hold{}
	case held != RunningElsewhere && held != Delegated && isTaken && c.inLine(m.slot.def):
		c.giveWay(m)
		m.setHold(c.now, RunningElsewhere, e.Seq)
	}
}

// reviewListing ends a look once the feed has listed all delegated events, and drops the guests that were not among them.
func (c *Core) reviewListing() {
	listing := c.feed.LastDelegatedListing()
	if listing == c.line.listing {
		return
	}
	c.line.listing, c.line.lookUntil = listing, time.Time{}
	c.line.listed = slices.DeleteFunc(c.line.listed, func(m *mailbox) bool {
		if m.state != closed && m.task == nil && m.listedBy < listing {
			c.giveWay(m)
			c.drop(m)
		}
		return m.state == closed
	})
}

// settleClaim returns why the event of a claim has to wait. A claim that came to nothing does not count as a turn.
func (c *Core) settleClaim(t *Task, hold HoldReason) HoldReason {
	if t.began.IsZero() {
		c.returnTurn(t.Slot.def, t.level)
	}
	if hold == Locked {
		return RunningElsewhere
	}
	return hold
}
