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
	rowsShortOfPage int           // how many rows the latest page was short of Config.Page, because its events were large
	lastRead        int64         // the number of the scan's latest read, or 0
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

func (s *scan) add(slot *slot) {
	slot.scan, slot.index = s, len(s.slots)
	s.slots = append(s.slots, slot)
}

// remove removes a slot by moving the last slot into its place. It must take constant time, because a worker that stops
// removes thousands of slots.
func (s *scan) remove(slot *slot) {
	last := len(s.slots) - 1
	moved := s.slots[last]
	s.slots[slot.index], moved.index = moved, slot.index
	s.slots = slices.Delete(s.slots, last, last+1)
}

// isNew reports whether s is a backlog of newly gained slots that has not been read yet.
func (s *scan) isNew() bool { return s.lastRead == 0 && s.deliveredUpTo == 0 }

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
		if b != s && b.isNew() && !b.notBefore.After(now) && f.sink.Room(b.definition) == Plenty {
			others = append(others, b)
		}
	}
	return others
}

// planScanRead returns the read for the next page of the scan s.
func (f *Feed) planScanRead(now time.Time, s *scan) *Read {
	isLive := s == &f.live
	if !isLive {
		s.tasksAtLastRead, f.lastBacklogRead = f.sink.Started(s.definition), f.readCount
	}
	// Once the watermark has passed a backlog's position, the backlog starts a new pass. The current pass is bound to
	// an older watermark, so it could not advance deliveredUpTo over the rows that it has read.
	if !isLive && s.position <= f.watermarkSeq {
		s.position = s.deliveredUpTo
	}
	sharers := f.backlogsSharingPage(now, s)
	s.lastRead = f.readCount
	r := &Read{scan: s, overdueCursor: s.overdueCursor, isFirstPage: s.position == s.deliveredUpTo, query: store.InboxQuery{Slots: slotIDs(s), After: s.position, Until: inboxrow.DelegatedAt, Limit: f.Page}}
	if len(sharers) > 0 {
		r.sharingBacklogs, r.query.Slots = sharers, slotIDs(append(sharers, s)...)
	}
	for _, b := range sharers {
		b.lastRead, b.tasksAtLastRead = f.readCount, f.sink.Started(b.definition)
	}
	if isLive {
		r.query.Until = now.Add(f.Horizon)
		if r.isFirstPage {
			// This poll satisfies all requests for a poll so far. A busy sender only peeks, unless rows are known to be
			// missing.
			isInNoHurry := f.demand <= pollSoon && !f.hasNextPage && len(f.held) == 0
			r.isPeek = isInNoHurry && now.Before(f.busySendingUntil)
			f.demand, f.held = noPoll, f.held[:0]
			f.beginPass(now)
		}
	}
	// Unless the timer sweep has delivered all due timers of these slots, the page's events could overtake them.
	if !isLive || now.After(f.timersCoveredUntil) {
		r.timedRowsUntil = now.Add(f.Horizon)
	}
	f.planProbes(now, r)
	return r
}

// finishScanRead applies a page to the scan that it was read for, and to the backlogs that shared it.
func (f *Feed) finishScanRead(now time.Time, r *Read, res *Result) {
	f.rowsSinceWriterProbe += len(res.rows)
	f.applyPage(now, r.scan, r, res)
	for _, s := range r.sharingBacklogs {
		hasRows := slices.ContainsFunc(res.rows, func(e store.InboxEntry) bool { return e.DefinitionID == s.definition })
		if res.hasMore && !hasRows {
			// Other definitions have filled the page. This backlog stays new, so that it shares another page without
			// them.
			s.lastRead = 0
			continue
		}
		f.applyPage(now, s, r, res)
	}
}

// takePage delivers the rows of a page that belong to s, and advances s.
func (f *Feed) applyPage(now time.Time, s *scan, r *Read, res *Result) {
	rows := res.rows
	var lastSeq int64
	if len(rows) > 0 {
		lastSeq = rows[len(rows)-1].Seq
	}
	f.highestSeq = max(f.highestSeq, lastSeq)
	if r.isFirstPage {
		s.passLimit, s.passWatermark = max(r.highestSeq, lastSeq), f.watermarkSeq
		if res.probeBefore != nil {
			s.passLimit = max(s.passLimit, res.probeBefore.Last)
		}
		if !f.Concurrent {
			s.passWatermark = math.MaxInt64
		}
	}
	withholdsRows := lastSeq > s.passLimit
	if withholdsRows {
		rows = rows[:slices.IndexFunc(rows, func(e store.InboxEntry) bool { return e.Seq > s.passLimit })]
	}
	endsPass := withholdsRows || !res.hasMore
	s.rowsShortOfPage = 0
	if res.hasMore {
		s.rowsShortOfPage = f.Page - len(res.rows)
	}
	reached := lastSeq
	if endsPass {
		reached = s.passLimit
	}
	s.deliveredUpTo = max(s.deliveredUpTo, min(reached, s.passWatermark))
	s.position = max(s.deliveredUpTo, reached)

	if s != &f.live && !s.overdueCursor.isInitialized {
		s.overdueCursor = overdueCursor{isInitialized: true, initialHighestSeq: f.highestSeq, after: store.InboxEntry{Send: store.Send{At: inboxrow.DelegatedAt.Add(time.Millisecond)}}}
	}
	page := rows
	if res.overdue != nil && !withholdsRows {
		page, s.overdueCursor.after = res.overdue.mergeInto(rows), res.overdue.nextCursor
	}
	f.deliverRows(page, res.unstored, func(slot *slot, _ *store.InboxEntry) bool { return slot.scan == s })
	if len(res.timedRows) > 0 {
		// Events of the next page may be older than a timer that fell due after those of this one arrived.
		latestArrival := int64(math.MinInt64)
		for i := range rows {
			latestArrival = max(latestArrival, rows[i].Event.CreatedTime.UnixMicro())
		}
		f.deliverRows(res.timedRows, nil, func(slot *slot, e *store.InboxEntry) bool {
			row := RowOf(e)
			inTurn := endsPass || row.Class != inboxrow.Delayed || row.Since <= latestArrival
			return slot.scan == s && inTurn
		})
	}
	if endsPass {
		s.position = s.deliveredUpTo
	}
	switch {
	case s == &f.live:
		if withholdsRows {
			f.endPassBefore(res.rows[len(rows)].Event.CreatedTime)
		} else if endsPass {
			f.endPass()
		}
		f.hasNextPage = !endsPass
		f.adaptIntervals(now, lastSeq > r.highestSeq, withholdsRows)
		f.noteSingleCall(rows, r.highestSeq)
		f.pruneKnown()
		f.advanceOverKnown(now)
		f.detectFlood(res.rows, res.hasMore)
	case endsPass && len(s.slots) > 0:
		f.mergeIntoLive(now, s)
	}
}

// mergeIntoLive moves the slots of a backlog that has caught up to the live scan. The live scan has skipped the rows of
// those slots so far, so it goes back to the backlog's position.
func (f *Feed) mergeIntoLive(now time.Time, b *scan) {
	f.caughtUpTo[b.definition] = b.passLimit
	f.dropKnown()
	if len(f.live.slots) == 0 {
		f.live.deliveredUpTo = b.deliveredUpTo
	}
	f.live.rewind(b.deliveredUpTo)
	for _, s := range b.slots {
		f.live.add(s)
	}
	f.backlogs = slices.DeleteFunc(f.backlogs, func(other *scan) bool { return other == b })
	// Neither the timer sweep nor the polls have covered the new slots, so both start over.
	f.timerSweep, f.timersCoveredUntil, f.polledUpTo = sweep{}, time.Time{}, time.Time{}
	f.Notify(now)
}
