package feed

import (
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// scan reads the rows of a set of slots in the order of their sequence numbers. It works in passes of one or more
// pages. Each pass starts after deliveredUpTo, so it rereads any range in which a row could still appear.
//
// A Feed has one live scan for all slots that have caught up. Its other scans are backlogs, each of one definition.
type scan struct {
	definition      string // empty for the live scan
	slots           []*slot
	notBefore       time.Time     // a backlog's first read waits until this time
	tasksAtLastRead int64         // Sink.Started of a backlog's definition, at the backlog's latest read
	rowsShortOfPage int           // by how many rows large events made the latest page shorter than Config.Page
	lastRead        int64         // the number of the scan's latest read, or neverRead
	overdueCursor   overdueCursor // used only by backlogs
	// readsAtFullSpeed is true for a backlog that was split off because of a flood. It is read even while its
	// definition is Busy, as the live scan would have been, because its timers wait until it has caught up.
	readsAtFullSpeed bool

	deliveredUpTo int64 // all rows up to this sequence number have been delivered, and no more can appear
	position      int64 // the next page starts after this sequence number; equals deliveredUpTo between passes
	// The first page of a pass sets passLimit to the highest known sequence number, and passWatermark to the watermark.
	// Later pages withhold rows above passLimit, because such a row may have been sent after a row that an earlier page
	// could not see yet. The pass advances deliveredUpTo no further than passWatermark.
	passLimit, passWatermark int64
}

// neverRead is lower than the number of any read.
const neverRead = 0

func (s *scan) add(slot *slot) {
	slot.scan = s
	slot.index = len(s.slots)
	s.slots = append(s.slots, slot)
}

// remove removes a slot by moving the last slot into its place. It must take constant time, because a worker that stops
// removes thousands of slots.
func (s *scan) remove(slot *slot) {
	last := len(s.slots) - 1
	moved := s.slots[last]
	s.slots[slot.index] = moved
	moved.index = slot.index
	s.slots = slices.Delete(s.slots, last, last+1)
}

// isNew reports whether s is a backlog of newly gained slots that has not been read yet.
func (s *scan) isNew() bool { return s.lastRead == neverRead && s.deliveredUpTo == 0 }

// needsSeveralPages reports whether the backlog s still exists after a read, so that one page was not enough for it.
func (s *scan) needsSeveralPages() bool { return s.lastRead != neverRead }

// rewind abandons the current pass, and makes the next pass read at least the rows above the sequence number to.
func (s *scan) rewind(to int64) {
	s.deliveredUpTo = min(s.deliveredUpTo, to)
	s.position = s.deliveredUpTo
}

// anySlot stands for the rows that every process must read: delegated rows, and rows that other services have inserted.
const anySlot = -1

// slotIDs returns the ids of the scans' slots for a query, preceded by anySlot.
func slotIDs(scans ...*scan) []int64 {
	ids := []int64{anySlot}
	for _, s := range scans {
		for _, slot := range s.slots {
			ids = append(ids, slot.id)
		}
	}
	return ids
}

// backlogsSharingPage returns the other backlogs that the next page of s also serves. New backlogs share their first
// page, which is usually also their last. With a separate read for each definition, a process far from the database
// would stall for seconds whenever it gains slots.
func (f *Feed) backlogsSharingPage(now time.Time, s *scan) (others []*scan) {
	if s == &f.live || !s.isNew() {
		return nil
	}
	for _, b := range f.backlogs {
		if b != s && f.isReadyForFirstPage(now, b) {
			others = append(others, b)
		}
	}
	return others
}

// isReadyForFirstPage reports whether b is a new backlog that has stopped waiting for more slots, and has room.
func (f *Feed) isReadyForFirstPage(now time.Time, b *scan) bool {
	isDue := !b.notBefore.After(now)
	return b.isNew() && isDue && f.sink.Room(b.definition) == Plenty
}

// planScanRead returns the read for the next page of the scan s, with the timed rows and probes that the page needs.
func (f *Feed) planScanRead(now time.Time, s *scan) (r *Read) {
	isLive := s == &f.live
	if isLive {
		r = f.planPoll(now)
	} else {
		r = f.planBacklogPage(now, s)
	}
	// Unless the timer sweep has delivered all due timers of these slots, the page's events could overtake them.
	// timedRowsUntil then makes the read fetch the timers of the page's executions too.
	if !isLive || !f.areDueTimersDelivered(now) {
		r.timedRowsUntil = now.Add(f.Horizon)
	}
	f.planProbes(now, r)
	return r
}

// planNextPage returns a read of the rows that follow the position of the scan s, except for those that fall due after
// until. It records that read as the scan's latest.
func (f *Feed) planNextPage(s *scan, until time.Time) *Read {
	s.lastRead = f.readCount
	return &Read{
		scan:          s,
		query:         store.InboxQuery{Slots: slotIDs(s), After: s.position, Until: until, Limit: f.Page},
		overdueCursor: s.overdueCursor,
		isFirstPage:   s.position == s.deliveredUpTo,
	}
}

// planPoll returns the read for the next page of the live scan. If that page is the first of a pass, planPoll also
// begins the pass, and may reduce the read to a peek, which reads only the highest sequence number.
func (f *Feed) planPoll(now time.Time) *Read {
	r := f.planNextPage(&f.live, now.Add(f.Horizon))
	if !r.isFirstPage {
		return r
	}
	if f.isIdle(now) {
		r.mayBeStale = true // It begins no pass, because it cannot show that all earlier events were delivered.
		return r
	}
	// A busy sender would mostly read its own events back, so it only peeks, unless rows are known to be missing.
	areRowsMissing := f.demand > pollSoon || f.hasNextPage || f.hasHeldSends()
	r.isPeek = !areRowsMissing && f.isBusySender(now)
	// The new pass satisfies all requests for a poll so far, including those of held sends.
	f.demand = noPoll
	f.held = f.held[:0]
	f.beginPass(now)
	return r
}

// planBacklogPage returns the read for the next page of a backlog, which other new backlogs may share. For each of them
// it records the read and the definition's count of started tasks, from which nextBacklog decides whose turn is next.
func (f *Feed) planBacklogPage(now time.Time, backlog *scan) *Read {
	backlog.tasksAtLastRead = f.sink.Started(backlog.definition)
	f.lastBacklogRead = f.readCount
	// Once the watermark has passed a backlog's position, the backlog starts a new pass, by going back to
	// deliveredUpTo. The current pass is bound to an older watermark, so it could not advance deliveredUpTo over the
	// rows that it has read.
	if backlog.position <= f.watermarkSeq {
		backlog.position = backlog.deliveredUpTo
	}
	sharers := f.backlogsSharingPage(now, backlog)
	// Urgent and delegated rows have the two earliest due times, so this limit leaves out only the delayed rows.
	r := f.planNextPage(backlog, inboxrow.DelegatedAt)
	if len(sharers) > 0 {
		r.sharingBacklogs = sharers
		r.query.Slots = slotIDs(append(sharers, backlog)...)
	}
	for _, b := range sharers {
		b.lastRead = f.readCount
		b.tasksAtLastRead = f.sink.Started(b.definition)
	}
	return r
}

// finishScanRead applies a page to the scan that it was read for, and to the backlogs that shared it.
func (f *Feed) finishScanRead(now time.Time, r *Read, res *Result) {
	f.rowsSinceWriterProbe += len(res.rows) // many rows make a probe due, so that they are not reread for long
	f.applyPage(now, r.scan, r, res)
	for _, s := range r.sharingBacklogs {
		hasRows := slices.ContainsFunc(res.rows, func(e store.InboxEntry) bool { return e.DefinitionID == s.definition })
		if res.hasMore && !hasRows {
			// Other definitions have filled the page. This backlog stays new, so that it shares another page without
			// them.
			s.lastRead = neverRead
			continue
		}
		f.applyPage(now, s, r, res)
	}
}

// applyPage advances the scan s over a page, and delivers the page's rows that belong to s. A backlog that has reached
// the end of its pass has caught up, and is merged into the live scan.
func (f *Feed) applyPage(now time.Time, s *scan, r *Read, res *Result) {
	page := f.advanceScan(s, r, res)
	f.deliverScanPage(s, page, res)
	if page.endsPass {
		s.position = s.deliveredUpTo // the next pass rereads the range in which rows could still appear
	}
	switch {
	case s == &f.live:
		f.finishPoll(now, page, r, res)
	case page.endsPass && len(s.slots) > 0: // its slots may have been removed during the read
		f.mergeIntoLive(now, s)
	}
}

// scanPage is a page as one scan uses it.
type scanPage struct {
	rows          []store.InboxEntry // the rows up to the scan's passLimit
	lastSeq       int64              // the sequence number of the last row that was read, or 0
	withholdsRows bool               // the page also had rows above passLimit, which are left to the next pass
	endsPass      bool
}

// advanceScan moves the scan s past the page in res, and returns the part of the page that the current pass may
// deliver. Rows above s.passLimit are withheld, and end the pass.
func (f *Feed) advanceScan(s *scan, r *Read, res *Result) scanPage {
	page := scanPage{rows: res.rows}
	if len(res.rows) > 0 {
		page.lastSeq = res.rows[len(res.rows)-1].Seq
	}
	f.highestSeq = max(f.highestSeq, page.lastSeq)
	if r.isFirstPage {
		f.setPassLimits(s, r, res, page.lastSeq)
	}
	page.withholdsRows = page.lastSeq > s.passLimit
	if page.withholdsRows {
		firstWithheld := slices.IndexFunc(res.rows, func(e store.InboxEntry) bool { return e.Seq > s.passLimit })
		page.rows = res.rows[:firstWithheld]
	}
	page.endsPass = page.withholdsRows || !res.hasMore

	// Large events shorten a page. mayReadBacklog then lets the next page follow after fewer tasks.
	s.rowsShortOfPage = 0
	if res.hasMore {
		s.rowsShortOfPage = f.Page - len(res.rows)
	}
	// A finished pass has covered all numbers up to its limit, even if the last of them belong to other slots.
	reached := page.lastSeq
	if page.endsPass {
		reached = s.passLimit
	}
	// A row can still appear above the watermark, so the next pass must read that range again.
	s.deliveredUpTo = max(s.deliveredUpTo, min(reached, s.passWatermark))
	s.position = max(s.deliveredUpTo, reached)
	return page
}

// setPassLimits fixes how far a new pass of the scan s may deliver rows, and how far it may advance deliveredUpTo. r is
// the read of the pass's first page, and lastSeq the number of that page's last row.
func (f *Feed) setPassLimits(s *scan, r *Read, res *Result, lastSeq int64) {
	// The limit is the highest number known to have been assigned by the time the first page was read. A row above it
	// may have been sent after a row that the first page could not see yet.
	s.passLimit = max(r.highestSeq, lastSeq)
	if res.probeBefore != nil {
		s.passLimit = max(s.passLimit, res.probeBefore.Last)
	}
	s.passWatermark = f.watermarkSeq
	if !f.Concurrent { // rows become visible in order, so no watermark is needed
		s.passWatermark = math.MaxInt64
	}
}

// deliverScanPage delivers the rows of page that belong to the scan s, together with the overdue and timed rows that
// were read with the page, and any guests among them. It also keeps a backlog's overdueCursor in step with the overdue
// rows that it delivers.
func (f *Feed) deliverScanPage(s *scan, page scanPage, res *Result) {
	isBacklog := s != &f.live
	if isBacklog && !s.overdueCursor.isInitialized {
		s.overdueCursor = newOverdueCursor(f.highestSeq)
	}
	rows := page.rows
	// The overdue rows were selected by the send times at the end of the page, so they could overtake withheld rows.
	if res.overdue != nil && !page.withholdsRows {
		rows = res.overdue.mergeInto(page.rows)
		s.overdueCursor.after = res.overdue.nextCursor
	}
	f.routeRows(rows, func(slot *slot, e *store.InboxEntry) {
		// A page can serve several backlogs, and a slot can move to another scan during the read.
		if slot.scan == s {
			_, wasUnstored := slices.BinarySearch(res.unstored, e.Seq)
			f.deliverOwnedRow(slot, e, wasUnstored)
		}
	})
	if len(res.timedRows) == 0 {
		return
	}

	// A delayed row that falls due after the page's last arrival could overtake an event on the next page. It is
	// delivered only if there is no next page.
	latestArrival := latestArrivalOf(page.rows)
	f.deliverGuestsAndWanted(res.timedRows, func(slot *slot, e *store.InboxEntry) bool {
		couldOvertake := !page.endsPass && isDelayedBeyond(e, latestArrival)
		return slot.scan == s && !couldOvertake
	})
}

// finishPoll updates everything that depends on the live scan, after one of its pages has been delivered.
func (f *Feed) finishPoll(now time.Time, page scanPage, r *Read, res *Result) {
	// Delayed events wait until a finished pass has covered their due time: see poll_progress.go.
	if page.withholdsRows {
		firstWithheld := &res.rows[len(page.rows)]
		f.endPassBefore(firstWithheld.Event.CreatedTime)
	} else if page.endsPass {
		f.endPass()
	}
	f.hasNextPage = !page.endsPass
	foundNewEvent := page.lastSeq > r.highestSeq
	// If the page has withheld rows, the next pass begins at once to deliver them.
	f.adaptIntervals(now, foundNewEvent, page.withholdsRows)
	f.noteSingleCall(page.rows, r.highestSeq)
	// The page may have closed the gap behind which this process's own sends were held.
	f.pruneKnown()
	f.advanceOverKnown(now)
	f.splitOffFlood(res.rows, res.hasMore)
}

// mergeIntoLive moves the slots of a backlog that has caught up to the live scan. The live scan has skipped the rows of
// those slots so far, so it goes back to the backlog's position.
func (f *Feed) mergeIntoLive(now time.Time, b *scan) {
	// When the live scan rereads the backlog's rows, splitOffFlood must not take them for a new flood.
	f.caughtUpTo[b.definition] = b.passLimit
	// Own sends to these slots were marked as having nothing to deliver, so the live scan would skip them.
	f.dropKnown()
	if !f.hasLiveSlots() { // no other slot needs the rows before the backlog's position
		f.live.deliveredUpTo = b.deliveredUpTo
	}
	f.live.rewind(b.deliveredUpTo)
	for _, s := range b.slots {
		f.live.add(s)
	}
	f.backlogs = slices.DeleteFunc(f.backlogs, func(other *scan) bool { return other == b })
	// Neither the timer sweep nor the polls have covered the new slots, so both start over.
	f.timerSweep = sweep{}
	f.timersCoveredUntil = time.Time{}
	f.polledUpTo = time.Time{}
	f.Notify(now)
}
