package feed

import "time"

// NextRead returns the read to perform now, or nil if none is due or one is in flight. It also returns the latest time
// at which to call it again.
//
// The live scan, the backlogs, the two sweeps and the express reads take turns: of those that are due, the one whose
// last read is oldest goes first. All backlogs share one turn. Otherwise a new event would wait for one read of each
// definition that is behind.
func (f *Feed) NextRead(now time.Time) (*Read, time.Time) {
	// lastRead starts above the number of any read so far, so that the first candidate that is due is chosen.
	choice := readChoice{now: now, lastRead: f.readCount + 1, wake: now.Add(f.Horizon)}
	if f.inFlight != nil {
		return nil, choice.wake
	}
	if now.Before(f.retryAt) {
		return nil, f.retryAt
	}
	if f.hasLiveSlots() {
		choice.consider(reader{scan: &f.live}, f.pollDue(now), f.live.lastRead)
	}
	backlog, isBehind := f.nextBacklog()
	if backlog != nil {
		choice.consider(reader{scan: backlog}, backlog.notBefore, f.lastBacklogRead)
	}
	choice.considerSweep(&f.timerSweep, f.timerSweep.nextReadAt(now, f.Horizon/2))
	f.considerUrgentSweep(&choice, isBehind)
	if due, isNeeded := f.expressDue(now); isNeeded {
		choice.consider(reader{isExpress: true}, due, f.express.lastRead)
	}
	if !choice.isMade {
		return nil, choice.wake
	}

	f.readCount++
	switch {
	case choice.scan != nil:
		f.inFlight = f.planScanRead(now, choice.scan)
	case choice.sweep != nil:
		f.inFlight = f.planSweepRead(now, choice.sweep)
	case choice.isExpress:
		f.inFlight = f.planExpressRead(now)
	}
	f.inFlight.highestSeq = f.highestSeq
	f.inFlight.began = now
	return f.inFlight, choice.wake
}

// reader is a candidate for the next read. Exactly one of its fields is set.
type reader struct {
	scan      *scan
	sweep     *sweep
	isExpress bool
}

// readChoice is the best candidate for the next read among those that have been considered so far.
type readChoice struct {
	now      time.Time
	isMade   bool      // at least one candidate is due
	reader             // the chosen candidate
	lastRead int64     // the number of the chosen candidate's latest read
	wake     time.Time // the earliest time at which a candidate that is not due yet becomes due
}

// consider chooses a candidate if it is due and has waited longer for a read than the current choice. A candidate that
// is not due yet can only make c.wake earlier.
func (c *readChoice) consider(candidate reader, due time.Time, lastRead int64) {
	isDue := !due.After(c.now)
	hasWaitedLonger := lastRead < c.lastRead
	switch {
	case isDue && hasWaitedLonger:
		c.isMade = true
		c.reader = candidate
		c.lastRead = lastRead
	case !isDue && due.Before(c.wake):
		c.wake = due
	}
}

func (c *readChoice) considerSweep(w *sweep, due time.Time) {
	c.consider(reader{sweep: w}, due, w.lastRead)
}

// nextBacklog returns the backlog that has waited longest among those that may be read now, or nil. isBehind is true if
// any backlog is waiting for room, or has needed more than one page.
func (f *Feed) nextBacklog() (next *scan, isBehind bool) {
	for _, b := range f.backlogs {
		mayRead := f.mayReadBacklog(b)
		hasWaitedLongest := next == nil || b.lastRead < next.lastRead
		if mayRead && hasWaitedLongest {
			next = b
		}
		if !mayRead || b.needsSeveralPages() {
			isBehind = true
		}
	}
	return next, isBehind
}

// mayReadBacklog reports whether the backlog b may read another page: always if its definition has Plenty of room, and
// never if it is Supplied or Full.
//
// The live slots of a definition could keep it Busy forever, which would starve its backlogs. A Busy definition
// therefore gets another page once it has started enough tasks that the backlogs supply at most half of its work. A
// backlog with readsAtFullSpeed does not wait for those tasks.
func (f *Feed) mayReadBacklog(b *scan) bool {
	room := f.sink.Room(b.definition)
	// Every backlog may read a page in the same period. For those pages to be at most half of the work, the definition
	// must start two tasks for each of their rows.
	rowsPerPage := f.Page - b.rowsShortOfPage
	tasksPerPage := int64(2 * rowsPerPage * len(f.backlogs))
	isPageDue := b.readsAtFullSpeed || f.sink.Started(b.definition)-b.tasksAtLastRead >= tasksPerPage
	if room == Busy {
		return isPageDue
	}
	return room == Plenty
}

// considerUrgentSweep adds the urgent sweep to choice, once for each reason that it has to run. Each reason has its own
// due time, and the earliest takes effect. isBehind is true if a backlog is waiting for room, or has needed more than
// one page.
func (f *Feed) considerUrgentSweep(choice *readChoice, isBehind bool) {
	urgent, now := &f.urgentSweep, choice.now
	// The scheduler expects more delegated events, which no scan would find.
	if now.Before(f.expectDelegatedUntil) {
		choice.considerSweep(urgent, urgent.nextReadAt(now, delegatedSweepInterval+f.offerPause()))
	}
	// The scheduler has requested a single sweep, for example because a worker has become free for an offer.
	if f.isSweepRequested() {
		choice.considerSweep(urgent, f.sweepRequestedAt)
	}
	if !isBehind {
		return
	}
	// Urgent events, such as requests to cancel, must not wait until a backlog reaches them.
	choice.considerSweep(urgent, urgent.nextReadAt(now, urgentSweepInterval))
	// The frequent sweeps for wake events run only if nothing else is due, so that they do not slow a backlog down.
	if !choice.isMade && f.expectsWakes(now) {
		choice.considerSweep(urgent, urgent.nextReadAt(now, wakeInterval+f.offerPause()))
	}
}
