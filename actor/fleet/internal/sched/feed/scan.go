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
	definition string // of a backlog
	slots      []*slot
	start      time.Time // of a backlog
	started    int64     // of a backlog: the tasks of its definition at its last read
	missing    int       // how many rows its last page lacked because its events were large
	served     int64     // its last read
	fallen     fallen    // of a backlog
	// eager tells that a backlog is read as fast as the live scan would have, since its timers wait for that.
	eager bool

	done int64 // all rows up to here were delivered
	at   int64 // how far this pass has come; done between passes
	// When the pass began: the highest number given out, and the watermark. A row above top may have
	// been sent after one that an earlier page could not see yet, so only the first page delivers such.
	top, stable int64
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
func (s *scan) isNew() bool { return s.served == 0 && s.done == 0 }

func (s *scan) rewind(to int64) {
	s.done = min(s.done, to)
	s.at = s.done
}

// anySlot is the slot of rows that every process reads: those of other services, and delegated ones.
const anySlot = -1

func slotsOf(scans ...*scan) []int64 {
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
func (f *Feed) sharersOf(now time.Time, s *scan) (others []*scan) {
	if s == &f.live || !s.isNew() {
		return nil
	}
	for _, b := range f.backlogs {
		if b != s && b.isNew() && !b.start.After(now) && f.sink.Room(b.definition) == Plenty {
			others = append(others, b)
		}
	}
	return others
}

// scanRead prepares the next page of a scan.
func (f *Feed) scanRead(now time.Time, s *scan) *Read {
	live := s == &f.live
	if !live {
		s.started, f.backlogsServed = f.sink.Started(s.definition), f.reads
	}
	if !live && s.at <= f.stable {
		s.at = s.done // a new pass settles what this one has read
	}
	sharers := f.sharersOf(now, s)
	s.served = f.reads
	r := &Read{scan: s, fallen: s.fallen, first: s.at == s.done, query: store.InboxQuery{Slots: slotsOf(s), After: s.at, Until: inboxrow.DelegatedAt, Limit: f.Page}}
	if len(sharers) > 0 {
		r.sharers, r.query.Slots = sharers, slotsOf(append(sharers, s)...)
	}
	for _, b := range sharers {
		b.served, b.started = f.reads, f.sink.Started(b.definition)
	}
	if live {
		r.query.Until = now.Add(f.Horizon)
		if r.first {
			isInNoHurry := f.demand <= soon && !f.hasNextPage && len(f.held) == 0
			r.peek = isInNoHurry && now.Before(f.sendingUntil)
			f.demand, f.held = none, f.held[:0]
			f.beginPass(now)
		}
	}
	if !live || now.After(f.covered) {
		r.siblingsUntil = now.Add(f.Horizon)
	}
	f.planProbes(now, r)
	return r
}

// scanned takes a page of a scan.
func (f *Feed) scanned(now time.Time, r *Read, res *Result) {
	f.unmarked += len(res.rows)
	f.takePage(now, r.scan, r, res)
	for _, s := range r.sharers {
		hasRows := slices.ContainsFunc(res.rows, func(e store.InboxEntry) bool { return e.DefinitionID == s.definition })
		if res.more && !hasRows {
			s.served = 0 // It stays new, so it shares the next page, without the definitions that have filled this one.
			continue
		}
		f.takePage(now, s, r, res)
	}
}

// takePage delivers the rows of a page that belong to s, and advances s.
func (f *Feed) takePage(now time.Time, s *scan, r *Read, res *Result) {
	rows := res.rows
	var last int64
	if len(rows) > 0 {
		last = rows[len(rows)-1].Seq
	}
	f.top = max(f.top, last)
	if r.first {
		s.top, s.stable = max(r.top, last), f.stable
		if res.before != nil {
			s.top = max(s.top, res.before.Last)
		}
		if !f.Concurrent {
			s.stable = math.MaxInt64
		}
	}
	withheld := last > s.top
	if withheld {
		rows = rows[:slices.IndexFunc(rows, func(e store.InboxEntry) bool { return e.Seq > s.top })]
	}
	complete := withheld || !res.more
	s.missing = 0
	if res.more {
		s.missing = f.Page - len(res.rows)
	}
	reached := last
	if complete {
		reached = s.top
	}
	s.done = max(s.done, min(reached, s.stable))
	s.at = max(s.done, reached)

	if s != &f.live && !s.fallen.counted {
		s.fallen = fallen{counted: true, began: f.top, behind: store.InboxEntry{Send: store.Send{At: inboxrow.DelegatedAt.Add(time.Millisecond)}}}
	}
	page := rows
	if res.overdue != nil && !withheld {
		page, s.fallen.behind = res.overdue.among(rows), res.overdue.behind
	}
	f.deliver(page, res.unstored, func(slot *slot, _ *store.InboxEntry) bool { return slot.scan == s })
	if len(res.siblings) > 0 {
		// Events of the next page may be older than a timer that fell due after those of this one arrived.
		arrived := int64(math.MinInt64)
		for i := range rows {
			arrived = max(arrived, rows[i].Event.CreatedTime.UnixMicro())
		}
		f.deliver(res.siblings, nil, func(slot *slot, e *store.InboxEntry) bool {
			row := RowOf(e)
			inTurn := complete || row.Class != inboxrow.Delayed || row.Since <= arrived
			return slot.scan == s && inTurn
		})
	}
	if complete {
		s.at = s.done
	}
	switch {
	case s == &f.live:
		if withheld {
			f.endPassBefore(res.rows[len(rows)].Event.CreatedTime)
		} else if complete {
			f.endPass()
		}
		f.hasNextPage = !complete
		f.polled(now, last > r.top, withheld)
		f.noteLoneCall(rows, r.top)
		f.prune()
		f.advance(now)
		f.passFlood(res.rows, res.more)
	case complete && len(s.slots) > 0:
		f.goLive(now, s)
	}
}

// goLive merges a backlog that has caught up into the live scan, which has skipped its new rows.
func (f *Feed) goLive(now time.Time, b *scan) {
	f.caughtUp[b.definition] = b.top
	f.dropKnown()
	if len(f.live.slots) == 0 {
		f.live.done = b.done
	}
	f.live.rewind(b.done)
	for _, s := range b.slots {
		f.live.add(s)
	}
	f.backlogs = slices.DeleteFunc(f.backlogs, func(other *scan) bool { return other == b })
	f.ahead, f.covered, f.heard = sweep{}, time.Time{}, time.Time{}
	f.Notify(now)
}
