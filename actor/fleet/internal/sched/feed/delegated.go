package feed

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// delegation paces the extra sweeps for delegated events. Delegating a row gives it no new number, so
// no scan finds it.
type delegatedSweeps struct {
	expectDelegatedUntil time.Time // more delegated events until then
	sweepRequestedAt     time.Time // one sweep then, unless it is zero
	offersInLastSweep    int       // that the last sweep read
	// Of the last pass of either sweep: its first read, and how many delegated rows it has found.
	lastSweepFirstRead int64
	delegatedCount     int
}

const (
	delegatedSweepInterval = 200 * time.Millisecond
	// pausePerOffer bounds the rows that a process reads, however many stolen events are running.
	pausePerOffer = 2 * time.Millisecond
)

// IsOffer reports whether an event is delegated although no process has failed to handle it. Its owner
// will see to it if nobody else does.
func IsOffer(e *store.InboxEntry) bool {
	if !e.Passed || e.Attempts > 0 || !e.RetryAt.IsZero() {
		return false
	}
	text, _ := inboxrow.SplitNote(e.Error)
	return text == ""
}

// ExpectDelegated polls often for delegated events for a while: where there was one, others follow.
func (f *Feed) ExpectDelegated(now time.Time) { f.expectDelegatedUntil = now.Add(f.Horizon) }

// SweepDelegated polls for delegated events once, at least gap after the last time.
func (f *Feed) SweepDelegated(gap time.Duration) {
	if at := f.urgentSweep.lastPassEnded.Add(gap + f.offerPause()); f.sweepRequestedAt.IsZero() || at.Before(f.sweepRequestedAt) {
		f.sweepRequestedAt = at
	}
}

// SweepDelegatedAt polls for delegated events once, at a time. It reports false if that has to be later, since the last
// sweep was long and recent.
func (f *Feed) SweepDelegatedAt(at time.Time) bool {
	earliest := f.urgentSweep.lastPassEnded.Add(f.offerPause())
	isInTime := !earliest.After(at)
	if !isInTime {
		at = earliest
	}
	if f.sweepRequestedAt.IsZero() || at.Before(f.sweepRequestedAt) {
		f.sweepRequestedAt = at
	}
	return isInTime
}

// ReadCount returns the number of the latest read.
func (f *Feed) ReadCount() int64 { return f.readCount }

// LastDelegatedListing returns the number of a read. All events that were delegated since before it, and still are, were delivered
// by it or by a later one.
func (f *Feed) LastDelegatedListing() int64 { return f.lastSweepFirstRead }

// DelegatedCount returns about how many events are delegated in the whole inbox.
func (f *Feed) DelegatedCount() int { return f.delegatedCount }

// countDelegated takes a page of either sweep, after the sweep has moved on.
func (d *delegatedSweeps) countDelegated(w *sweep, rows []store.InboxEntry) {
	for i := range rows {
		if rows[i].Passed {
			w.delegatedRows++
		}
	}
	if w.cursor == nil {
		d.lastSweepFirstRead, d.delegatedCount = max(d.lastSweepFirstRead, w.firstRead), w.delegatedRows
	}
}

func (d *delegatedSweeps) offerPause() time.Duration {
	return time.Duration(d.offersInLastSweep) * pausePerOffer
}

// sweptDelegated takes a page of the urgent sweep.
func (d *delegatedSweeps) noteUrgentPage(rows []store.InboxEntry, isFirstPage, isLastPage bool) {
	if isFirstPage {
		d.offersInLastSweep = 0
	}
	if isLastPage {
		d.sweepRequestedAt = time.Time{}
	}
	for i := range rows {
		if IsOffer(&rows[i]) {
			d.offersInLastSweep++
		}
	}
}
