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
	if w.cursor == nil {
		w.firstRead, w.delegatedRows = f.readCount, 0
	}
	r := &Read{sweep: w, query: store.InboxQuery{Delayed: true, Behind: w.cursor, Limit: f.Page}}
	if w == &f.timerSweep {
		if w.cursor == nil {
			w.passUntil, w.earlyRows, w.firstOmittedAt = now.Add(f.Horizon), 0, time.Time{}
			w.passBegan, w.skipsOldRows = now, w.skippingPassesLeft > 0 || f.hasManyDeadRows && !w.lastPassBegan.IsZero()
			w.skippingPassesLeft = max(0, w.skippingPassesLeft-1)
			if w.skipsOldRows {
				w.cursor = &store.InboxEntry{Passed: true}
			}
		}
		r.query.Slots, r.query.Behind, r.query.Until = slotIDs(&f.live), w.cursor, w.passUntil
		if w.skipsOldRows {
			r.query.Until = inboxrow.DelegatedAt
		}
		if w.lastPassBegan.IsZero() {
			r.timedRowsUntil = now // an earlier owner may have tried a timer that is on a later page
		}
		return r
	}
	r.query.Slots, r.query.Until = slotIDs(f.backlogs...), inboxrow.DelegatedAt
	if len(f.backlogs) > 0 {
		r.timedRowsUntil = inboxrow.DelegatedAt // an owner must know that an execution is delegated
		r.addsTriedRows = true
	}
	return r
}

// swept takes a page of a sweep.
func (f *Feed) finishSweepRead(now time.Time, r *Read, res *Result) {
	w := r.sweep
	switch {
	case res.hasMore:
		last := res.rows[len(res.rows)-1]
		w.cursor = &last
	case w.skipsOldRows:
		w.cursor, w.skipsOldRows = &store.InboxEntry{Send: store.Send{At: w.lastPassBegan}}, false
	default:
		w.endPass(now)
	}
	f.countDelegated(w, res.rows)
	if w == &f.timerSweep {
		f.deliverTimerPage(now, res.rows)
		f.deliverRows(res.timedRows, nil, func(s *slot, e *store.InboxEntry) bool { return f.isLive(s) && RowOf(e).Class < inboxrow.Delayed })
		return
	}
	f.noteUrgentPage(res.rows, r.query.Behind == nil, w.cursor == nil)
	var fullDefinitions []string // decided beforehand, so that an execution gets all of its rows or none
	for _, b := range f.backlogs {
		if f.sink.Room(b.definition) == Full {
			fullDefinitions = append(fullDefinitions, b.definition)
		}
	}
	f.deliverRows(res.rows, nil, func(s *slot, e *store.InboxEntry) bool { return f.isLive(s) && e.Passed })
	f.deliverRows(res.timedRows, nil, func(s *slot, e *store.InboxEntry) bool {
		mailbox, isKnown := f.sink.Has(Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		isWanted := s.addedAfterRead < f.readCount && (mailbox || !slices.Contains(fullDefinitions, s.definition)) && !f.mustAwaitScan(e, res.missingTried)
		if isWanted && !isKnown && !f.isLive(s) {
			f.expediteCancelledJob(e)
		}
		return isWanted
	})
}

// sweptAhead delivers a page of delayed events. Beyond Config.MaxEarlyEvents it skips executions that have no
// mailbox. Nothing is covered then, so a scan brings their timers along with any other event.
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
		mailbox, _ := f.sink.Has(Ref{e.Seq, e.DefinitionID, e.ExecutionID})
		if !mailbox && w.firstOmittedAt.IsZero() {
			w.firstOmittedAt, f.timersCoveredUntil = e.At, time.Time{}
		}
		return mailbox
	})
	if w.cursor != nil && !w.skipsOldRows && w.cursor.At.Before(w.lastPassBegan) {
		w.skippingPassesLeft++
	}
	switch {
	case w.firstOmittedAt.IsZero() && w.cursor == nil:
		f.timersCoveredUntil = w.passUntil
	case !w.firstOmittedAt.IsZero() && !w.firstOmittedAt.After(now):
		w.endPass(now) // the next pass is due
	}
}
