package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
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
	if w.skippingPassesLeft > 0 { // earlier passes have reread whole pages of old rows
		w.skipsOldRows = true
		w.skippingPassesLeft--
	}
	// A row can be delegated at any time, so even a pass that skips old rows begins with the delegated rows.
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

// finishSweepRead advances a sweep past the page that it has read, updates its counts, and delivers the page.
func (f *Feed) finishSweepRead(now time.Time, r *Read, res *Result) {
	w := r.sweep
	f.advanceSweep(now, w, res)
	f.countDelegated(w, res.rows)
	if w == &f.timerSweep {
		f.finishTimerPage(now, res)
		return
	}
	isFirstPage := r.query.Behind == nil
	isLastPage := !w.isInPass()
	f.noteUrgentPage(res.rows, isFirstPage, isLastPage)
	f.deliverUrgentPage(res)
}

// advanceSweep sets where the sweep w continues after the page in res, or ends its pass if nothing is left to read.
func (f *Feed) advanceSweep(now time.Time, w *sweep, res *Result) {
	switch {
	case res.hasMore:
		last := res.rows[len(res.rows)-1]
		w.cursor = &last
	// A pass that skips old rows has read only the delegated rows so far. It continues with the rows that have fallen
	// due since the previous pass began.
	case w.skipsOldRows:
		w.cursor = &store.InboxEntry{Send: store.Send{At: w.lastPassBegan}}
		w.skipsOldRows = false
	default:
		w.endPass(now)
	}
}

// deliverUrgentPage delivers a page of the urgent sweep, in two steps. The page itself (res.rows) supplies only the
// delegated rows of live slots and of guests. A slot in a backlog must get an execution's urgent and delegated rows
// together, but the page may hold just some of them. Such a slot is therefore served from res.timedRows, which has
// them all. res.timedRows is empty if there was no backlog when the read began.
func (f *Feed) deliverUrgentPage(res *Result) {
	// Delivering can fill a definition up. Room is checked beforehand, so that it cannot run out between two rows of
	// one execution.
	fullDefinitions := f.fullBacklogDefinitions()
	f.deliverGuestsAndWanted(res.rows, func(s *slot, e *store.InboxEntry) bool {
		isDelegated := e.Passed
		return f.isLive(s) && isDelegated
	})
	f.routeRows(res.timedRows, func(s *slot, e *store.InboxEntry) {
		f.deliverAheadOfScan(s, e, fullDefinitions, res.missingTried)
	})
}

// fullBacklogDefinitions returns the definitions that have a backlog, and no room for more events.
func (f *Feed) fullBacklogDefinitions() (definitions []string) {
	for _, b := range f.backlogs {
		if f.sink.Room(b.definition) == Full {
			definitions = append(definitions, b.definition)
		}
	}
	return definitions
}

// deliverAheadOfScan delivers an urgent, delegated or tried row that the urgent sweep has read for the owned slot s,
// unless one of the checks below leaves the row to a later read.
func (f *Feed) deliverAheadOfScan(s *slot, e *store.InboxEntry, fullDefinitions []string, missing missingTried) {
	hasMailbox, isDelivered := f.sink.Has(refOf(e))
	// The previous owner may have handled the row between the read and the handover.
	if !f.wasOwnedBeforeRead(s) {
		return
	}
	// A full definition gets no further mailboxes, but its existing mailboxes still get their urgent events.
	if !hasMailbox && slices.Contains(fullDefinitions, s.definition) {
		return
	}
	// A wake event would have no effect if it arrived before the rows whose backoff it ends.
	if f.mustAwaitScan(e, missing) {
		return
	}
	// If e cancels a job, the job's start may be far back in the backlog, and has to be fetched as well.
	isNewInBacklog := !isDelivered && !f.isLive(s)
	if isNewInBacklog {
		f.expediteCancelledJob(e)
	}
	f.deliverOwnedRow(s, e, mayBeStored)
}

// finishTimerPage delivers a page of the timer sweep to the live slots and to guests, and records the sweep's progress.
// Slots in backlogs get nothing, because a backlog reads its own timed rows.
func (f *Feed) finishTimerPage(now time.Time, res *Result) {
	f.routeRows(res.rows, func(s *slot, e *store.InboxEntry) {
		if f.isLive(s) && f.admitTimerRow(now, e) {
			f.deliverOwnedRow(s, e, mayBeStored)
		}
	})
	f.timerSweep.countRereadPage()
	f.updateTimerCoverage(now)
	// res.timedRows has further due rows of the page's executions. Those that an execution must handle before its
	// delayed rows are delivered with this page. The others follow on their own pages.
	f.deliverGuestsAndWanted(res.timedRows, func(s *slot, e *store.InboxEntry) bool {
		return f.isLive(s) && precedesDelayedRows(e)
	})
}

// precedesDelayedRows reports whether e is an urgent, tried or delegated row, which its execution handles first.
func precedesDelayedRows(e *store.InboxEntry) bool { return record.RowOf(e).Class < inboxrow.Delayed }

// countRereadPage makes one more future pass skip old rows, if the page just read was full and had only old rows. Old
// rows are those that were due before the previous pass began, so that reading them again is wasted work.
func (w *sweep) countRereadPage() {
	// After a full page, the cursor is the page's last row, which has its latest due time.
	mayRereadOldRows := w.isInPass() && !w.skipsOldRows
	if mayRereadOldRows && w.cursor.At.Before(w.lastPassBegan) {
		w.skippingPassesLeft++
	}
}

// updateTimerCoverage is called after each page of the timer sweep. If the pass has ended without omitting a row, all
// delayed rows up to the pass's limit count as delivered. If it has omitted a row that is due by now, the pass is cut
// short, because only a new pass can deliver that row.
func (f *Feed) updateTimerCoverage(now time.Time) {
	w := &f.timerSweep
	isPassComplete := !w.isInPass() && !w.hasOmittedRows()
	isOmittedRowDue := w.hasOmittedRows() && !w.firstOmittedAt.After(now)
	switch {
	case isPassComplete:
		f.timersCoveredUntil = w.passUntil
	case isOmittedRowDue:
		w.endPass(now)
	}
}

// admitTimerRow charges a row of the timer sweep to the pass's budget of early rows, and returns whether to deliver it.
//
// To bound memory, a pass that has found more than Config.MaxEarlyEvents rows that are not due yet omits further rows,
// unless their execution already has a mailbox. The first omission clears timersCoveredUntil. The live scan then reads
// an execution's timers together with its other events, so that no event overtakes an omitted timer.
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
