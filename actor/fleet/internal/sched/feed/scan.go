package feed

import (
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// scan reads the rows of some slots by sequence number, in passes. Each pass begins after the last
// number below which no row can appear any more.
type scan struct {
	definition      string // of a backlog
	slots           []*slot
	notBefore       time.Time     // of a backlog
	tasksAtLastRead int64         // of a backlog: the tasks of its definition at its last read
	rowsShortOfPage int           // how many rows its last page lacked because its events were large
	lastRead        int64         // its last read
	overdueCursor   overdueCursor // of a backlog
	// eager tells that a backlog is read as fast as the live scan would have, since its timers wait for that.
	readsAtFullSpeed bool

	deliveredUpTo int64 // all rows up to here were delivered
	position      int64 // how far this pass has come; done between passes
	// When the pass began: the highest number given out, and the watermark. A row above top may have
	// been sent after one that an earlier page could not see yet, so only the first page delivers such.
	passLimit, passWatermark int64
}

func (s *scan) add(slot *slot) {
	slot.scan, slot.index = s, len(s.slots)
	s.slots = append(s.slots, slot)
}

// remove moves the last slot into the gap. It must take constant time, because a worker that stops removes thousands of slots.
func (s *scan) remove(slot *slot) {
	last := len(s.slots) - 1
	moved := s.slots[last]
	s.slots[slot.index], moved.index = moved, slot.index
	s.slots = slices.Delete(s.slots, last, last+1)
}

// isNew reports whether a backlog has slots that were just gained, and has not been read yet.
func (s *scan) isNew() bool { return s.lastRead == 0 && s.deliveredUpTo == 0 }

func (s *scan) rewind(to int64) {
	s.deliveredUpTo = min(s.deliveredUpTo, to)
	s.position = s.deliveredUpTo
}

// anySlot is the slot of rows that every process reads: those of other services, and delegated ones.
const anySlot = -1

func slotIDs(scans ...*scan) []int64 {
	ids := []int64{anySlot}
	for _, s := range scans {
		for _, slot := range s.slots {
			ids = append(ids, slot.id)
		}
	}
	return ids
}

// sharersOf returns the other scans that the next page of s serves. New backlogs share their first page, which is usually
// their last. With a read for each definition, a distant worker would stand still for seconds whenever it gains slots.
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

// scanRead prepares the next page of a scan.
func (f *Feed) planScanRead(now time.Time, s *scan) *Read {
	isLive := s == &f.live
	if !isLive {
		s.tasksAtLastRead, f.lastBacklogRead = f.sink.Started(s.definition), f.readCount
	}
	if !isLive && s.position <= f.watermarkSeq {
		s.position = s.deliveredUpTo // a new pass settles what this one has read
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
			isInNoHurry := f.demand <= pollSoon && !f.hasNextPage && len(f.held) == 0
			r.isPeek = isInNoHurry && now.Before(f.busySendingUntil)
			f.demand, f.held = noPoll, f.held[:0]
			f.beginPass(now)
		}
	}
	if !isLive || now.After(f.timersCoveredUntil) {
		r.timedRowsUntil = now.Add(f.Horizon)
	}
	f.planProbes(now, r)
	return r
}

// scanned takes a page of a scan.
func (f *Feed) finishScanRead(now time.Time, r *Read, res *Result) {
	f.rowsSinceWriterProbe += len(res.rows)
	f.applyPage(now, r.scan, r, res)
	for _, s := range r.sharingBacklogs {
		hasRows := slices.ContainsFunc(res.rows, func(e store.InboxEntry) bool { return e.DefinitionID == s.definition })
		if res.hasMore && !hasRows {
			s.lastRead = 0 // It stays new, so it shares the next page, without the definitions that have filled this one.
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

// goLive merges a backlog that has caught up into the live scan, which has skipped its new rows.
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
	f.timerSweep, f.timersCoveredUntil, f.polledUpTo = sweep{}, time.Time{}, time.Time{}
	f.Notify(now)
}
