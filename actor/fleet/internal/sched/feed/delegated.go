package feed

import (
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// delegatedSweeps schedules extra passes of the urgent sweep, to find delegated events. Delegating a row does not give
// it a new sequence number, so a scan that has already passed the row never finds it.
type delegatedSweeps struct {
	expectDelegatedUntil time.Time // until this time, passes follow each other at delegatedSweepInterval
	sweepRequestedAt     time.Time // the time for which a single pass was requested, or zero
	offersInLastSweep    int       // how many offers the urgent sweep's latest pass has read
	// Both sweeps read all delegated rows. These fields describe the latest finished pass of either sweep: the number
	// of its first read, and how many delegated rows it found.
	lastSweepFirstRead int64
	delegatedCount     int
}

const (
	// delegatedSweepInterval is the pause between passes while more delegated events are expected.
	delegatedSweepInterval = 200 * time.Millisecond
	// pausePerOffer lengthens the pause for each offer that the previous pass has read. Stolen events stay delegated
	// while they run, so this limits the rows that a process reads per second, however many of them there are.
	pausePerOffer = 2 * time.Millisecond
)

// IsOffer reports whether e is an offer: an event that is delegated although no process has failed to handle it. If no
// other process takes an offer, its owner eventually handles it.
func IsOffer(e *store.InboxEntry) bool {
	isDelegated := e.Passed
	wasTried := e.Attempts > 0 || !e.RetryAt.IsZero()
	if !isDelegated || wasTried {
		return false
	}
	// The column Error may also hold a note that the event's handler is running, which is not a failure.
	errorText, _ := inboxrow.SplitNote(e.Error)
	return errorText == ""
}

// ExpectDelegated makes the Feed sweep frequently for delegated events during the next Config.Horizon. The scheduler
// calls it when more delegated events are likely to follow.
func (f *Feed) ExpectDelegated(now time.Time) { f.expectDelegatedUntil = now.Add(f.Horizon) }

// SweepDelegated requests one pass of the urgent sweep, to look for delegated events. The pass is due when gap and
// offerPause have both elapsed, one after the other, since the previous pass ended. An earlier request takes
// precedence.
func (f *Feed) SweepDelegated(gap time.Duration) {
	f.requestSweep(f.urgentSweep.lastPassEnded.Add(gap + f.offerPause()))
}

// SweepDelegatedAt requests one pass of the urgent sweep at the given time, to look for delegated events. Passes must
// be at least offerPause apart, so the request may have to be postponed. The result is true if it was not postponed.
func (f *Feed) SweepDelegatedAt(at time.Time) bool {
	earliest := f.urgentSweep.lastPassEnded.Add(f.offerPause())
	isInTime := !earliest.After(at)
	if !isInTime {
		at = earliest
	}
	f.requestSweep(at)
	return isInTime
}

// requestSweep requests a single pass at the given time, unless one is already requested for an earlier time.
func (d *delegatedSweeps) requestSweep(at time.Time) {
	if !d.isSweepRequested() || at.Before(d.sweepRequestedAt) {
		d.sweepRequestedAt = at
	}
}

func (d *delegatedSweeps) isSweepRequested() bool { return !d.sweepRequestedAt.IsZero() }

// ReadCount returns the number of reads that have begun, which is also the number of the latest read.
func (f *Feed) ReadCount() int64 { return f.readCount }

// LastDelegatedListing returns the number of the first read of the latest finished pass of either sweep. That pass has
// listed every row that was delegated before it began, and stayed delegated.
func (f *Feed) LastDelegatedListing() int64 { return f.lastSweepFirstRead }

// DelegatedCount returns the approximate number of delegated events in the whole inbox.
func (f *Feed) DelegatedCount() int { return f.delegatedCount }

// countDelegated counts the delegated rows in a page of the sweep w. After the last page of a pass, it publishes the
// results for DelegatedCount and LastDelegatedListing. It recognizes the last page by the sweep's cursor, so the caller
// must have advanced that cursor.
func (d *delegatedSweeps) countDelegated(w *sweep, rows []store.InboxEntry) {
	for i := range rows {
		if rows[i].Passed {
			w.delegatedRows++
		}
	}
	if !w.isInPass() { // this page was the last
		d.lastSweepFirstRead = max(d.lastSweepFirstRead, w.firstRead)
		d.delegatedCount = w.delegatedRows
	}
}

// offerPause returns the extra pause before the next sweep for delegated events: see pausePerOffer.
func (d *delegatedSweeps) offerPause() time.Duration {
	return time.Duration(d.offersInLastSweep) * pausePerOffer
}

// noteUrgentPage updates the timing of the next pass after a page of the urgent sweep. It counts the pass's offers,
// which lengthen the pause before the next pass. The last page also clears any request for a pass, as fulfilled.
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
