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
	if len(f.live.slots) > 0 {
		choice.consider(f.pollDue(now), f.live.lastRead, &f.live, nil)
	}
	backlog, isBehind := f.nextBacklog()
	if backlog != nil {
		choice.consider(backlog.notBefore, f.lastBacklogRead, backlog, nil)
	}
	choice.consider(f.timerSweep.nextReadAt(now, f.Horizon/2), f.timerSweep.lastRead, nil, &f.timerSweep)
	f.considerUrgentSweep(&choice, isBehind)
	if due, isNeeded := f.expressDue(now); isNeeded {
		choice.consider(due, f.express.lastRead, nil, nil)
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
	default:
		f.inFlight = f.planExpressRead(now)
	}
	f.inFlight.highestSeq, f.inFlight.began = f.highestSeq, now
	return f.inFlight, choice.wake
}

// readChoice is the best candidate for the next read among those that have been considered so far.
type readChoice struct {
	now    time.Time
	isMade bool // at least one candidate is due
	// The chosen candidate is a scan or a sweep. If both are nil, it is an express read.
	scan     *scan
	sweep    *sweep
	lastRead int64     // the number of the chosen candidate's latest read
	wake     time.Time // the earliest time at which a candidate that is not due yet becomes due
}

// consider chooses a candidate if it is due and has waited longer for a read than the current choice.
func (c *readChoice) consider(due time.Time, lastRead int64, s *scan, w *sweep) {
	isDue := !due.After(c.now)
	switch {
	case isDue && lastRead < c.lastRead:
		c.isMade, c.lastRead = true, lastRead
		c.scan, c.sweep = s, w
	case !isDue && due.Before(c.wake):
		c.wake = due
	}
}

// nextBacklog returns the backlog that has waited longest among those that may be read now, or nil. isBehind is true if
// any backlog is waiting for room, or has needed more than one page.
func (f *Feed) nextBacklog() (next *scan, isBehind bool) {
	for _, b := range f.backlogs {
		mayRead := f.mayReadBacklog(b)
		if mayRead && (next == nil || b.lastRead < next.lastRead) {
			next = b
		}
		if !mayRead || b.lastRead > 0 {
			isBehind = true
		}
	}
	return next, isBehind
}

// mayReadBacklog reports whether the definition of the backlog b has room for another page.
//
// The live slots of a definition could keep it Busy forever, which would starve its backlogs. A Busy definition therefore
// gets another page once it has started enough tasks that the backlogs supply at most half of its work.
func (f *Feed) mayReadBacklog(b *scan) bool {
	room := f.sink.Room(b.definition)
	// A page has about Page - rowsShortOfPage rows. The definition must start twice as many tasks, for each of the
	// Feed's backlogs, before b is read again.
	tasksPerPage := int64(2 * (f.Page - b.rowsShortOfPage) * len(f.backlogs))
	isPageDue := b.readsAtFullSpeed || f.sink.Started(b.definition)-b.tasksAtLastRead >= tasksPerPage
	return room == Plenty || room == Busy && isPageDue
}

// considerUrgentSweep adds the urgent sweep to choice, once for each reason that it has to run. Each reason has its own
// due time, and the earliest takes effect. isBehind is true if a backlog is waiting for room, or has needed more than
// one page.
func (f *Feed) considerUrgentSweep(choice *readChoice, isBehind bool) {
	w, now := &f.urgentSweep, choice.now
	// The scheduler expects more delegated events, which no scan would find.
	if now.Before(f.expectDelegatedUntil) {
		choice.consider(w.nextReadAt(now, delegatedSweepInterval+f.offerPause()), w.lastRead, nil, w)
	}
	// The scheduler has requested a single sweep, for example because a worker has become free for an offer.
	if !f.sweepRequestedAt.IsZero() {
		choice.consider(f.sweepRequestedAt, w.lastRead, nil, w)
	}
	// Urgent events, such as requests to cancel, must not wait until a backlog reaches them.
	if isBehind {
		choice.consider(w.nextReadAt(now, urgentSweepInterval), w.lastRead, nil, w)
	}
	// The frequent sweeps for wake events run only if nothing else is due, so that they do not slow a backlog down.
	if isBehind && !choice.isMade && now.Before(f.expectWakesUntil) {
		choice.consider(w.nextReadAt(now, wakeInterval+f.offerPause()), w.lastRead, nil, w)
	}
}
