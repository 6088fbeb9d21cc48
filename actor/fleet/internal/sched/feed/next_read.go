package feed

import "time"

// NextRead returns the read to perform now. If there is none, it returns when to ask again, at the
// latest. Scans and sweeps that are due take turns. All backlogs share one turn, or a new event
// would wait for a read of each definition that is behind.
func (f *Feed) NextRead(now time.Time) (*Read, time.Time) {
	wake := now.Add(f.Horizon)
	if f.inFlight != nil {
		return nil, wake
	}
	if now.Before(f.retryAt) {
		return nil, f.retryAt
	}
	var nextScan *scan
	var nextSweep *sweep
	oldest := f.readCount + 1
	consider := func(due time.Time, served int64, s *scan, w *sweep) {
		if !due.After(now) && served < oldest {
			oldest, nextScan, nextSweep = served, s, w
		} else if due.After(now) && due.Before(wake) {
			wake = due
		}
	}
	if len(f.live.slots) > 0 {
		consider(f.pollDue(now), f.live.lastRead, &f.live, nil)
	}
	var backlog *scan // that has waited longest for a read
	behind := false
	for _, b := range f.backlogs {
		// Live slots may keep a definition busy for ever, so its backlogs get up to half of its work.
		room := f.sink.Room(b.definition)
		hasTurn := b.readsAtFullSpeed || f.sink.Started(b.definition)-b.tasksAtLastRead >= int64(2*(f.Page-b.rowsShortOfPage)*len(f.backlogs))
		plenty := room == Plenty || room == Busy && hasTurn
		if plenty && (backlog == nil || b.lastRead < backlog.lastRead) {
			backlog = b
		}
		behind = behind || !plenty || b.lastRead > 0
	}
	if backlog != nil {
		consider(backlog.notBefore, f.lastBacklogRead, backlog, nil)
	}
	consider(f.timerSweep.nextReadAt(now, f.Horizon/2), f.timerSweep.lastRead, nil, &f.timerSweep)
	if now.Before(f.expectDelegatedUntil) {
		consider(f.urgentSweep.nextReadAt(now, delegatedSweepInterval+f.offerPause()), f.urgentSweep.lastRead, nil, &f.urgentSweep)
	}
	if !f.sweepRequestedAt.IsZero() {
		consider(f.sweepRequestedAt, f.urgentSweep.lastRead, nil, &f.urgentSweep)
	}
	if behind {
		consider(f.urgentSweep.nextReadAt(now, urgentSweepInterval), f.urgentSweep.lastRead, nil, &f.urgentSweep)
	}
	isIdle := nextScan == nil && nextSweep == nil // so that a backlog is read no slower
	if behind && isIdle && now.Before(f.expectWakesUntil) {
		consider(f.urgentSweep.nextReadAt(now, wakeInterval+f.offerPause()), f.urgentSweep.lastRead, nil, &f.urgentSweep)
	}
	if due, isNeeded := f.expressDue(now); isNeeded {
		consider(due, f.express.lastRead, nil, nil)
	}
	if oldest > f.readCount {
		return nil, wake
	}
	f.readCount++
	switch {
	case nextScan != nil:
		f.inFlight = f.planScanRead(now, nextScan)
	case nextSweep != nil:
		f.inFlight = f.planSweepRead(now, nextSweep)
	default:
		f.inFlight = f.planExpressRead(now)
	}
	f.inFlight.highestSeq, f.inFlight.began = f.highestSeq, now
	return f.inFlight, wake
}
