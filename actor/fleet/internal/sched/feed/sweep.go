package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// sweep reads timed rows in the order of their due times. It works in passes of one or more pages, and each pass
// normally starts again at the earliest row. A Feed has two sweeps:
//
//   - The timer sweep reads the rows of live slots that fall due within Config.Horizon.
//   - The urgent sweep reads the delegated rows of all slots, and the urgent rows of the slots in backlogs.
//
// Rereading old rows is expensive if the inbox has many dead rows, or if overdue rows fill whole pages, as scheduled
// jobs in backoff do. A pass of the timer sweep then reads the delegated rows, and skips from there to the time at
// which the previous pass began.
type sweep struct {
	cursor        *store.InboxEntry // the row after which the next page starts; nil between passes
	passUntil     time.Time         // the latest due time that the current pass reads
	lastPassEnded time.Time         // the next pass is timed from here
	lastRead      int64             // the number of the sweep's latest read

	firstRead     int64 // the number of the current pass's first read
	delegatedRows int   // how many delegated rows the current pass has found

	earlyRows int // how many rows of the current pass were not due yet
	// firstOmittedAt is the due time of the first row that the current or latest pass did not deliver, because it had
	// reached Config.MaxEarlyEvents. It is zero if no row was omitted.
	firstOmittedAt time.Time

	// passBegan is when the current pass began, and lastPassBegan when the latest finished pass began. A row that was
	// due before lastPassBegan was either delivered by that pass, or is found by the live scan.
	passBegan, lastPassBegan time.Time
	// skipsOldRows is true while the current pass reads the delegated rows, if it will then skip to lastPassBegan.
	skipsOldRows bool
	// skippingPassesLeft is the number of future passes that will skip old rows. Each full page of old rows that a pass
	// rereads adds one, so that on average a pass rereads about one page.
	skippingPassesLeft int
}

// isInPass reports whether a pass has begun, and has another page to read.
func (w *sweep) isInPass() bool { return w.cursor != nil }

// hasFinishedPass reports whether at least one pass of the timer sweep has ended since slots last became live.
func (w *sweep) hasFinishedPass() bool { return !w.lastPassBegan.IsZero() }

// hasOmittedRows reports whether the current or latest pass has left out rows because of Config.MaxEarlyEvents.
func (w *sweep) hasOmittedRows() bool { return !w.firstOmittedAt.IsZero() }

// areDueTimersDelivered reports whether the timer sweep has delivered every delayed row of a live slot that is due.
func (f *Feed) areDueTimersDelivered(now time.Time) bool { return !now.After(f.timersCoveredUntil) }

// nextReadAt returns when the sweep's next page is due. A pass in progress continues at once. A new pass begins
// interval after the previous one ended, or earlier if an omitted row falls due.
func (w *sweep) nextReadAt(now time.Time, interval time.Duration) time.Time {
	if w.isInPass() {
		return now
	}
	next := w.lastPassEnded.Add(interval)
	if w.hasOmittedRows() && w.firstOmittedAt.Before(next) {
		return w.firstOmittedAt
	}
	return next
}

func (w *sweep) endPass(now time.Time) {
	w.cursor = nil
	w.lastPassBegan = w.passBegan
	w.lastPassEnded = now
}

// planSweepRead returns the read for the next page of the sweep w.
func (f *Feed) planSweepRead(now time.Time, w *sweep) *Read {
	w.lastRead = f.readCount
	if !w.isInPass() { // this read begins a new pass
		w.firstRead = f.readCount
		w.delegatedRows = 0
	}
	if w == &f.timerSweep {
		return f.planTimerPage(now)
	}
	return f.planUrgentPage()
}

// planTimerPage returns the read for the next page of the timer sweep.
func (f *Feed) planTimerPage(now time.Time) *Read {
	w := &f.timerSweep
	if !w.isInPass() {
		f.beginTimerPass(now)
	}
	r := &Read{sweep: w}
	r.query = store.InboxQuery{Delayed: true, Slots: slotIDs(&f.live), Behind: w.cursor, Until: w.passUntil, Limit: f.Page}
	if w.skipsOldRows { // before it skips ahead, the pass reads only the delegated rows
		r.query.Until = inboxrow.DelegatedAt
	}
	// This is the first pass since slots became live. Their previous owner may have tried a timer that is on a later
	// page, and a tried event must be delivered before the other events of its execution. timedRowsUntil therefore
	// makes the read fetch all timed rows of the page's executions that are due.
	if !w.hasFinishedPass() {
		r.timedRowsUntil = now
	}
	return r
}

// beginTimerPass resets the timer sweep for a new pass, and decides whether that pass skips old rows.
func (f *Feed) beginTimerPass(now time.Time) {
	w := &f.timerSweep
	w.passBegan = now
	w.passUntil = now.Add(f.Horizon)
	w.earlyRows = 0
	w.firstOmittedAt = time.Time{}
	// Old rows can be skipped only if an earlier pass has read them.
	w.skipsOldRows = f.hasManyDeadRows && w.hasFinishedPass()
	if w.skippingPassesLeft > 0 {
		w.skipsOldRows = true
		w.skippingPassesLeft--
	}
	if w.skipsOldRows {
		w.cursor = &store.InboxEntry{Passed: true} // sorts just before the first delegated row
	}
}

// planUrgentPage returns the read for the next page of the urgent sweep.
func (f *Feed) planUrgentPage() *Read {
	w := &f.urgentSweep
	r := &Read{sweep: w}
	// Urgent and delegated rows have the two earliest due times, so a query up to DelegatedAt selects only those.
	r.query = store.InboxQuery{Delayed: true, Slots: slotIDs(f.backlogs...), Behind: w.cursor, Until: inboxrow.DelegatedAt, Limit: f.Page}
	// Before an owner handles an urgent event, it must know whether the execution has a delegated event, because it
	// then needs the execution's lock. The delegated row may be on another page, so timedRowsUntil makes the read fetch
	// all urgent and delegated rows of the page's executions.
	if len(f.backlogs) > 0 {
		r.timedRowsUntil = inboxrow.DelegatedAt
		// A wake event must not be delivered before the rows whose backoff it ends: see wakes.go.
		r.addsTriedRows = true
	}
	return r
}

// finishSweepRead advances a sweep past the page that it has read, and delivers the page.
func (f *Feed) finishSweepRead(now time.Time, r *Read, res *Result) {
	w := r.sweep
	switch {
	case res.hasMore:
		last := res.rows[len(res.rows)-1]
		w.cursor = &last
	case w.skipsOldRows: // the delegated rows have been read, so the pass now skips ahead
		w.cursor = &store.InboxEntry{Send: store.Send{At: w.lastPassBegan}}
		w.skipsOldRows = false
	default:
		w.endPass(now)
	}
	f.countDelegated(w, res.rows)
	if w == &f.timerSweep {
		f.deliverTimerPage(now, res.rows)
		// Of the executions' other timed rows, only the urgent, tried and delegated ones must come with this page.
		f.deliverRows(res.timedRows, func(s *slot, e *store.InboxEntry) bool {
			return f.isLive(s) && precedesDelayedRows(e)
		})
		return
	}
	isFirstPage := r.query.Behind == nil
	isLastPage := !w.isInPass()
	f.noteUrgentPage(res.rows, isFirstPage, isLastPage)
	f.deliverUrgentPage(res)
}

// precedesDelayedRows reports whether e is an urgent, tried or delegated row, which its execution handles first.
func precedesDelayedRows(e *store.InboxEntry) bool { return RowOf(e).Class < inboxrow.Delayed }

// deliverUrgentPage delivers a page of the urgent sweep. Live slots and guests get the page's delegated rows. Slots in
// backlogs are served from res.timedRows instead, which has all urgent and delegated rows of the page's executions.
func (f *Feed) deliverUrgentPage(res *Result) {
	// Delivering rows can fill a definition up. Room is checked first, so that an execution gets all of its rows or none.
	var fullDefinitions []string
	for _, b := range f.backlogs {
		if f.sink.Room(b.definition) == Full {
			fullDefinitions = append(fullDefinitions, b.definition)
		}
	}
	f.deliverRows(res.rows, func(s *slot, e *store.InboxEntry) bool { return f.isLive(s) && e.Passed })
	f.deliverRows(res.timedRows, func(s *slot, e *store.InboxEntry) bool {
		hasMailbox, isDelivered := f.sink.Has(refOf(e))
		hasRoom := hasMailbox || !slices.Contains(fullDefinitions, s.definition)
		if !f.wasOwnedBeforeRead(s) || !hasRoom {
			return false
		}
		if f.mustAwaitScan(e, res.missingTried) {
			return false
		}
		if isNewInBacklog := !isDelivered && !f.isLive(s); isNewInBacklog {
			f.expediteCancelledJob(e)
		}
		return true
	})
}

// deliverTimerPage delivers a page of the timer sweep, and updates timersCoveredUntil.
func (f *Feed) deliverTimerPage(now time.Time, rows []store.InboxEntry) {
	w := &f.timerSweep
	f.deliverRows(rows, func(s *slot, e *store.InboxEntry) bool {
		if !f.isLive(s) {
			return false
		}
		return f.admitTimerRow(now, e)
	})
	// The cursor is the last row of a full page. If even that row was due before the previous pass began, the whole page
	// was reread, which a later pass makes up for by skipping old rows.
	mayRereadOldRows := w.isInPass() && !w.skipsOldRows
	if mayRereadOldRows && w.cursor.At.Before(w.lastPassBegan) {
		w.skippingPassesLeft++
	}
	isPassComplete := !w.isInPass() && !w.hasOmittedRows()
	isOmittedRowDue := w.hasOmittedRows() && !w.firstOmittedAt.After(now)
	switch {
	case isPassComplete:
		f.timersCoveredUntil = w.passUntil
	case isOmittedRowDue: // only a new pass can deliver that row
		w.endPass(now)
	}
}

// admitTimerRow counts a row of the timer sweep's current pass, and decides whether to deliver or omit it.
//
// To bound memory, a pass that has found more than Config.MaxEarlyEvents rows that are not due yet omits further rows,
// unless their execution already has a mailbox. No time then counts as covered, which makes the live scan read an
// execution's timers together with its other events.
func (f *Feed) admitTimerRow(now time.Time, e *store.InboxEntry) (isAdmitted bool) {
	w := &f.timerSweep
	if e.At.After(now) {
		w.earlyRows++
	}
	if w.earlyRows <= f.MaxEarlyEvents {
		return true
	}
	if hasMailbox, _ := f.sink.Has(refOf(e)); hasMailbox {
		return true
	}
	if !w.hasOmittedRows() {
		w.firstOmittedAt = e.At
		f.timersCoveredUntil = time.Time{}
	}
	return false
}
