// Package feed decides what a process reads from the inbox, and when. It delivers an event only
// together with, or after, those that go before it.
//
// A [Feed] has no goroutine, lock, clock or connection. Its caller asks [Feed.NextRead] for a read, has
// it performed, and reports back to [Feed.ReadDone]. One read is in flight at a time.
//
// # Reading
//
// A process delivers its own sends without a read where it can (shortcut.go), and otherwise polls. A busy sender
// first reads only the highest number, and skips the poll if its own sends account for it. Timers are read ahead
// (sweep.go, heard.go). On PostgreSQL a row may become visible after one with a higher number, so each poll rereads
// from the watermark (watermark.go). On rqlite, cheap reads of the highest number tell when to poll (glance.go).
//
// A slot that was just gained has a scan of its own until it has caught up. So has a definition that has run out of
// memory, or is flooded beside a more urgent one (passing.go). Each page of that scan comes with the timers and
// delegated events of its executions, so the new owner handles them in the order in which the old one would have.
// Jobs and new runs that were sent with a priority pass what a scan has yet to read (express.go).
//
// # Dead rows
//
// Under an old snapshot of PostgreSQL, a read pays for each removed row in its range, and no LIMIT bounds that. So
// scans only move forward, and the highest number comes from the sequence. Two reads do go back, as a safety net: the
// audit for rollbacks, and the sweep for timers. Both read less while the server's statistics count more than 10,000
// dead rows. The audit then checks 10,000 numbers a minute, and a sweep skips what was due before the previous sweep
// began, except for delegated rows.
package feed

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Config sets up a Feed.
type Config struct {
	// Page is the most rows in one read.
	Page int
	// Horizon is how far ahead delayed events are read.
	Horizon time.Duration
	// MaxEarlyEvents bounds the events that a sweep delivers before they are due.
	MaxEarlyEvents int
	// Concurrent tells that transactions run concurrently, so that a sequence number may become
	// visible after a higher one.
	Concurrent bool
	// MaxWriterWait is how long polls reread rows for the sake of a writer that is still open.
	MaxWriterWait time.Duration
	// Priorities has those of the definitions.
	Priorities map[string]int
	// Jobs has the definitions whose only plain events are starts, and Workflows those of runs.
	Jobs, Workflows map[string]bool
	// ReusesIDs has the workflows whose ids may have one run after another.
	ReusesIDs map[string]bool
}

// Room is how much more a definition can take into memory.
type Room uint8

// The amounts of room.
const (
	Plenty Room = iota
	Busy        // it has enough to do, so a backlog is read only as it is worked off
	Full        // even new events stay in the database
)

// Sink takes what a Feed finds.
type Sink interface {
	// Put delivers an event of an owned slot, perhaps again. A stale one may be gone already.
	Put(e *store.InboxEntry, stale bool)
	// PutUnstored is Put for an event whose execution was not stored at some moment of the request that began at a time.
	// No task of that execution has ended since.
	PutUnstored(e *store.InboxEntry, readBegan time.Time)
	// PutGuest delivers a delegated event of a slot that this process does not own.
	PutGuest(e *store.InboxEntry)
	// Has reports whether the execution has a mailbox, and whether the event is in it.
	Has(Ref) (mailbox, event bool)
	// HasOrdinary reports whether the execution's mailbox has an event that is not urgent.
	HasOrdinary(definition, id string) bool
	// Room tells how much more the definition can take.
	Room(definition string) Room
	// Started counts the tasks of the definition.
	Started(definition string) int64
	// Reset forgets all events and states, since the database may have been rolled back.
	Reset(why string)
}

// Ref names a row.
type Ref struct {
	Seq                   int64
	Definition, Execution string
}

// RowOf interprets an entry.
func RowOf(e *store.InboxEntry) inboxrow.Row {
	return inboxrow.Columns{
		Seq: e.Seq, Kind: e.Event.Kind, Created: e.Event.CreatedTime, At: e.At, RetryAt: e.RetryAt,
		Attempts: e.Attempts, Crashes: e.Crashes, Delegated: e.Passed, Replayed: e.Replayed,
		Replaceable: e.Attempts > 0 && record.IsReplaceable(&e.Event),
	}.Row()
}

// Feed is the reader of one process.
type Feed struct {
	Config
	sink Sink

	slots       map[int64]*slot
	live        scan    // of the slots that have caught up
	backlogs    []*scan // of the others
	timerSweep  sweep   // delayed events of live slots
	urgentSweep sweep   // urgent events of the other slots, and delegated ones
	express     expressState
	// backlogsServed is the last read of any backlog.
	lastBacklogRead int64
	// covered is the due time up to which all delayed events of live slots were delivered.
	timersCoveredUntil time.Time
	// cluttered is [Probe.HasManyDeadRows].
	hasManyDeadRows bool
	// fullPages is how many the live scan has read in a row.
	fullPagesInARow int
	// caughtUp has the number up to which the last backlog of each definition was read.
	caughtUpTo map[string]int64

	highestSeq int64 // the highest sequence number that is known to be given out
	ownSends
	watermark
	rollbackAudit
	pollTiming
	glanceState
	pollProgress
	delegatedSweeps

	readCount int64 // how many were begun
	inFlight  *Read
	roundTrip time.Duration
	// What changed during the read in flight, whose rows may be older.
	goneDuringRead    map[int64]struct{}
	staleDuringRead   map[executionKey]struct{}
	writtenDuringRead map[executionKey]struct{}
}

type executionKey struct{ definition, id string }

// slot is live if its scan is the Feed's live one, and catching up otherwise.
type slot struct {
	id             int64
	definition     string
	ownsExecution  func(execution string) bool // others may own a part of it
	scan           *scan
	index          int   // in scan.slots
	addedAfterRead int64 // the last read that began before
	// workedAt is the latest time at which this process, or an earlier owner, may have stored one of its executions.
	lastWrittenAt time.Time
}

// New returns a Feed without slots.
func New(c Config, sink Sink) *Feed {
	return &Feed{
		Config: c, sink: sink, slots: make(map[int64]*slot), goneDuringRead: make(map[int64]struct{}), staleDuringRead: make(map[executionKey]struct{}),
		caughtUpTo:        make(map[string]int64),
		writtenDuringRead: make(map[executionKey]struct{}),
		ownSends:          ownSends{known: make(map[int64]*store.InboxEntry)}, pollTiming: pollTiming{pollInterval: minPollInterval, debounce: minDebounce},
	}
}

// AddSlot begins to read a slot from its first event.
func (f *Feed) AddSlot(now time.Time, definition string, id int64, ownsExecution func(execution string) bool) {
	s := &slot{ownsExecution: ownsExecution, id: id, definition: definition, addedAfterRead: f.readCount, lastWrittenAt: now}
	f.slots[id] = s
	i := slices.IndexFunc(f.backlogs, func(b *scan) bool { return b.definition == definition && b.isNew() })
	if i < 0 {
		i = len(f.backlogs)
		f.backlogs = append(f.backlogs, &scan{definition: definition, notBefore: now.Add(minDebounce)}) // slots come in groups
	}
	f.backlogs[i].add(s)
}

// RemoveSlot stops reading a slot.
func (f *Feed) RemoveSlot(id int64) {
	s := f.slots[id]
	delete(f.slots, id)
	s.scan.remove(s)
	f.backlogs = slices.DeleteFunc(f.backlogs, func(b *scan) bool { return len(b.slots) == 0 })
}

// Throttle leaves new events of a definition in the database until it has room again.
func (f *Feed) Throttle(definition string) {
	f.moveToBacklog(definition)
	for _, b := range f.backlogs {
		b.readsAtFullSpeed = b.readsAtFullSpeed && b.definition != definition
	}
}

// setAside gives the live slots of a definition a scan of their own. It returns nil if there are none.
func (f *Feed) moveToBacklog(definition string) *scan {
	b := &scan{definition: definition, deliveredUpTo: f.live.deliveredUpTo, position: f.live.deliveredUpTo}
	for _, s := range slices.Backward(f.live.slots) { // A removal moves only a slot that this loop has passed.
		if s.definition == definition {
			f.live.remove(s)
			b.add(s)
		}
	}
	if len(b.slots) == 0 {
		return nil
	}
	f.backlogs = append(f.backlogs, b)
	return b
}

// MarkGone tells that a row was removed or parked.
func (f *Feed) MarkGone(seq int64) {
	if seq == f.singleCallSeq {
		f.isSingleCallAnswered = true
	}
	if f.inFlight != nil {
		f.goneDuringRead[seq] = struct{}{}
	}
	if f.known[seq] != nil {
		f.known[seq] = nil
	}
}

// MarkStale tells that rows of an execution may have changed, such as timers that were stopped.
func (f *Feed) MarkStale(definition, id string) {
	if f.inFlight != nil {
		f.staleDuringRead[executionKey{definition, id}] = struct{}{}
	}
}

// MarkWritten tells that this process may have stored an execution, as when a task has ended.
func (f *Feed) MarkWritten(now time.Time, definition, id string) {
	if s := f.slots[store.Slot(definition, id)]; s != nil {
		s.lastWrittenAt = now
	}
	if f.inFlight != nil {
		f.writtenDuringRead[executionKey{definition, id}] = struct{}{}
	}
}

// slotOf returns the slot of an execution, or nil if this process does not own it.
func (f *Feed) ownedSlotOf(definition, id string) *slot {
	if s := f.slots[store.Slot(definition, id)]; s != nil && s.definition == definition && s.ownsExecution(id) {
		return s
	}
	return nil
}

func (f *Feed) isLive(s *slot) bool { return s != nil && s.scan == &f.live }

// ReadDone takes the result of the read in flight.
func (f *Feed) ReadDone(now time.Time, res *Result) {
	r := f.inFlight
	switch {
	case res.Err != nil:
		f.retryAt = now.Add(retryInterval)
		f.suspectRollback()
	case f.detectRollback(now, r, res), f.updateWatermark(now, r, res):
		f.Notify(now) // the rows do not count
	case r.isPeek:
		f.finishPeek(now, res.probeBefore.Last)
	case r.express != nil:
		f.finishExpressRead(now, r, res)
	case r.scan != nil:
		f.finishScanRead(now, r, res)
	default:
		f.finishSweepRead(now, r, res)
	}
	f.inFlight = nil
	clear(f.goneDuringRead)
	clear(f.staleDuringRead)
	clear(f.writtenDuringRead)
	f.lastReadDuration = now.Sub(r.began)
	f.roundTrip = min(f.lastReadDuration, f.roundTrip+(f.lastReadDuration-f.roundTrip)/8)
}

// RoundTrip returns about how long the quickest of the recent reads took.
func (f *Feed) RoundTrip() time.Duration { return f.roundTrip }

// deliver hands on the rows of owned slots that are wanted, and offers delegated ones of other slots.
// unstored is [Page.Unstored], or nil.
func (f *Feed) deliverRows(rows []store.InboxEntry, unstored []int64, isWanted func(*slot, *store.InboxEntry) bool) {
	for i := range rows {
		e := &rows[i]
		f.highestSeq = max(f.highestSeq, e.Seq)
		if _, gone := f.goneDuringRead[e.Seq]; gone {
			continue
		}
		switch s := f.ownedSlotOf(e.DefinitionID, e.ExecutionID); {
		case s == nil && e.Passed:
			f.sink.PutGuest(e)
		case s != nil && isWanted(s, e):
			_, wasUnstored := slices.BinarySearch(unstored, e.Seq)
			f.deliverRow(e, wasUnstored)
			if f.isLive(s) && e.Seq > f.live.deliveredUpTo {
				f.known[e.Seq] = nil
			}
		}
	}
}

// put delivers a copy of a row, or one event that waits would keep its whole page.
func (f *Feed) deliverRow(e *store.InboxEntry, wasUnstored bool) {
	key := executionKey{e.DefinitionID, e.ExecutionID}
	_, isStale := f.staleDuringRead[key]
	_, wasWritten := f.writtenDuringRead[key]
	if wasUnstored && !wasWritten && !isStale {
		f.sink.PutUnstored(new(*e), f.inFlight.began)
	} else {
		f.sink.Put(new(*e), isStale)
	}
}

// DeliveredUpTo returns a number up to which all plain rows of an owned slot were delivered.
func (f *Feed) DeliveredUpTo(id int64) int64 {
	upTo := f.slots[id].scan.deliveredUpTo
	for _, s := range f.slowWriters {
		upTo = min(upTo, s.rowsAbove)
	}
	return upTo
}

// IsCurrent reports whether all that is due in an owned slot was delivered, but for few rows beyond [Feed.DeliveredUpTo].
func (f *Feed) IsCurrent(now time.Time, id int64) bool {
	return f.isLive(f.slots[id]) && f.maySkipPoll(now) && f.highestSeq-f.live.deliveredUpTo <= int64(maxKnownPages*f.Page)
}
