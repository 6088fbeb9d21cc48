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

// nextReadAt returns when the sweep's next page is due. A pass in progress continues at once. A new pass begins
// interval after the previous one ended, or earlier if an omitted row falls due.
func (w *sweep) nextReadAt(now time.Time, interval time.Duration) time.Time {
	if w.cursor != nil {
		return now
	}
	next := w.lastPassEnded.Add(interval)
	if !w.firstOmittedAt.IsZero() && w.firstOmittedAt.Before(next) {
		return w.firstOmittedAt
	}
	return next
}

func (w *sweep) endPass(now time.Time) {
	w.cursor, w.lastPassEnded, w.lastPassBegan = nil, now, w.passBegan
}

// planSweepRead returns the read for the next page of the sweep w.
func (f *Feed) planSweepRead(now time.Time, w *sweep) *Read {
	w.lastRead = f.readCount
	if w.cursor == nil { // a new pass begins
		w.firstRead, w.delegatedRows = f.readCount, 0
	}
	if w == &f.timerSweep {
		return f.planTimerPage(now)
	}
	return f.planUrgentPage()
}

// planTimerPage returns the read for the next page of the timer sweep.
func (f *Feed) planTimerPage(now time.Time) *Read {
	w := &f.timerSweep
	if w.cursor == nil {
		f.beginTimerPass(now)
	}
	r := &Read{sweep: w}
	r.query = store.InboxQuery{Delayed: true, Slots: slotIDs(&f.live), Behind: w.cursor, Until: w.passUntil, Limit: f.Page}
	if w.skipsOldRows {
		r.query.Until = inboxrow.DelegatedAt
	}
	// This is the first pass since slots became live. Their previous owner may have tried a timer that is on a later
	// page, and a tried event must be delivered before the other events of its execution. timedRowsUntil therefore
	// makes the read fetch all timed rows of the page's executions that are due.
	if w.lastPassBegan.IsZero() {
		r.timedRowsUntil = now
	}
	return r
}

// beginTimerPass resets the timer sweep for a new pass, and decides whether that pass skips old rows.
func (f *Feed) beginTimerPass(now time.Time) {
	w := &f.timerSweep
	w.passBegan, w.passUntil = now, now.Add(f.Horizon)
	w.earlyRows, w.firstOmittedAt = 0, time.Time{}
	hasFinishedPass := !w.lastPassBegan.IsZero()
	w.skipsOldRows = w.skippingPassesLeft > 0 || f.hasManyDeadRows && hasFinishedPass
	w.skippingPassesLeft = max(0, w.skippingPassesLeft-1)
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
		w.cursor, w.skipsOldRows = &store.InboxEntry{Send: store.Send{At: w.lastPassBegan}}, false
	default:
		w.endPass(now)
	}
	f.countDelegated(w, res.rows)
	if w == &f.timerSweep {
		f.deliverTimerPage(now, res.rows)
		// Of the executions' other timed rows, only the urgent, tried and delegated ones must come with this page.
		f.deliverRows(res.timedRows, nil, func(s *slot, e *store.InboxEntry) bool {
			return f.isLive(s) && RowOf(e).Class < inboxrow.Delayed
		})
		return
	}
	// The query of a pass's first page has no cursor, and the sweep has none left after its last page.
	f.noteUrgentPage(res.rows, r.query.Behind == nil, w.cursor == nil)
	f.deliverUrgentPage(res)
}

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
	f.deliverRows(res.rows, nil, func(s *slot, e *store.InboxEntry) bool { return f.isLive(s) && e.Passed })
	f.deliverRows(res.timedRows, nil, func(s *slot, e *store.InboxEntry) bool {
		hasMailbox, isDelivered := f.sink.Has(Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		wasOwnedBeforeRead := s.addedAfterRead < f.readCount
		hasRoom := hasMailbox || !slices.Contains(fullDefinitions, s.definition)
		isWanted := wasOwnedBeforeRead && hasRoom && !f.mustAwaitScan(e, res.missingTried)
		if isWanted && !isDelivered && !f.isLive(s) {
			f.expediteCancelledJob(e)
		}
		return isWanted
	})
}

// deliverTimerPage delivers a page of the timer sweep, and updates timersCoveredUntil.
//
// To bound memory, a pass that has found more than Config.MaxEarlyEvents rows that are not due yet omits further rows,
// unless their execution already has a mailbox. No time then counts as covered, which makes the live scan read an
// execution's timers together with its other events.
func (f *Feed) deliverTimerPage(now time.Time, rows []store.InboxEntry) {
	w := &f.timerSweep
	f.deliverRows(rows, nil, func(s *slot, e *store.InboxEntry) bool {
		if !f.isLive(s) {
			return false
		}
		if e.At.After(now) {
			w.earlyRows++
		}
		if w.earlyRows <= f.MaxEarlyEvents {
			return true
		}
		hasMailbox, _ := f.sink.Has(Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		if !hasMailbox && w.firstOmittedAt.IsZero() {
			w.firstOmittedAt, f.timersCoveredUntil = e.At, time.Time{}
		}
		return hasMailbox
	})
	// The page was full, and even its last row was due before the previous pass began.
	isFullOfOldRows := w.cursor != nil && !w.skipsOldRows && w.cursor.At.Before(w.lastPassBegan)
	if isFullOfOldRows {
		w.skippingPassesLeft++
	}
	hasOmittedRows := !w.firstOmittedAt.IsZero()
	switch {
	case !hasOmittedRows && w.cursor == nil: // the pass is complete
		f.timersCoveredUntil = w.passUntil
	case hasOmittedRows && !w.firstOmittedAt.After(now): // an omitted row has fallen due, and needs a new pass
		w.endPass(now)
	}
}
