// Package feed decides what a process reads from the inbox, and when. It keeps the order of each execution's events: an
// event is delivered to the scheduler only together with, or after, the events that precede it.
//
// A [Feed] has no goroutine, lock, clock or connection. Its caller gets a read from [Feed.NextRead], runs it with
// [Read.Perform], and passes the result to [Feed.ReadDone]. Only one read is in flight at a time.
//
// # The ordinary case
//
// Each inbox row has a sequence number. The live scan reads the rows of the process's slots in that order, and
// remembers how far it has come (scan.go). One read of the live scan is called a poll, and poll_timing.go decides when
// the next poll is due. Events that this process has sent itself are usually delivered without a poll (own_sends.go).
//
// Timers and delayed events, called delayed rows here, are needed in the order of their due times. The timer sweep
// reads them shortly before they fall due (sweep.go, poll_progress.go). The term timed rows also includes urgent and
// delegated rows, because those are stored with the two reserved due times of package inboxrow.
//
// # Backlogs
//
// A slot that the process has just gained may have many unread rows, which must not delay the new events of other
// slots. It therefore gets a separate scan, called a backlog, until it has caught up. So do the slots of a definition
// that has run out of memory, or whose events flood the inbox while a more urgent definition is running (flood.go).
// Each page of a backlog is read together with the timed rows of its executions, so that a new owner handles events in
// the same order as the old owner would have.
//
// Some rows must not wait for a backlog. The urgent sweep finds urgent and delegated rows (sweep.go, wakes.go), and
// express reads find jobs and new runs that were sent with a priority (express.go).
//
// # Differences between databases
//
// On PostgreSQL, a row can become visible after a row with a higher sequence number, so each poll rereads the rows
// above a watermark (watermark.go). rqlite sends no notifications, so cheap reads of the highest sequence number show
// when to poll, and the polls of an idle process may be stale (glance.go). Any database can be rolled back to an earlier state, which audit.go detects.
//
// # Dead rows
//
// While PostgreSQL has an old snapshot open, a read pays for each deleted row in its range, and no LIMIT bounds that
// cost. Scans therefore only move forward, and the highest sequence number is read from the sequence instead of the
// table. Two reads do go back, as a safety net: the audit for rollbacks, and the timer sweep. Both read less while the
// server's statistics count more than 10,000 dead rows. The audit then checks 10,000 sequence numbers per minute, and
// the sweep skips the rows that were due before its previous pass began, except for delegated rows.
package feed

import (
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Config holds the settings of a Feed.
type Config struct {
	// Page is the maximum number of rows in one page.
	Page int
	// Horizon is how long before its due time a delayed row may be read.
	Horizon time.Duration
	// MaxEarlyEvents limits how many events one pass of the timer sweep delivers before they are due.
	MaxEarlyEvents int
	// Concurrent is true if the database runs write transactions concurrently, so that a row can become visible after a
	// row with a higher sequence number.
	Concurrent bool
	// IsReplicated is true if a read that may be stale costs the database less than one that may not.
	IsReplicated bool
	// MaxWriterWait is how long an open transaction may hold the watermark back: see watermark.go.
	MaxWriterWait time.Duration
	// Priorities holds the priority of each definition.
	Priorities map[string]int
	// Jobs is the set of job definitions, whose only plain events are starts. Workflows is the set of workflow
	// definitions.
	Jobs, Workflows map[string]bool
	// ReusesIDs is true for the workflows that can start a new run under the id of a finished run.
	ReusesIDs map[string]bool
}

// Room describes how many more events of a definition the scheduler can keep in memory.
type Room uint8

// The amounts of room.
const (
	Plenty   Room = iota
	Busy          // the definition has enough to do, so its backlog is read only as fast as its events are handled
	Supplied      // its next jobs are in memory, so new ones stay in the database; urgent events are still delivered
	Full          // even new events must stay in the database
)

// Sink receives the events that a Feed finds, and answers its questions about mailboxes. The scheduler implements it.
type Sink interface {
	// Put delivers an event of an owned slot. The same event may be delivered several times. If stale is true, the row
	// may have been changed or removed since it was read.
	Put(e *store.InboxEntry, stale bool)
	// PutUnstored is like Put, but also reports that the event's execution did not exist at some moment of the request
	// that began at readBegan. No task of that execution has ended since, so the scheduler may skip loading it.
	PutUnstored(e *store.InboxEntry, readBegan time.Time)
	// PutGuest delivers a delegated event of a slot that this process does not own.
	PutGuest(e *store.InboxEntry)
	// Has reports whether the row's execution has a mailbox, and whether the row's event is in that mailbox.
	Has(Ref) (mailbox, event bool)
	// HasOrdinary reports whether the execution's mailbox has an event that is not urgent.
	HasOrdinary(definition, id string) bool
	// Room reports how many more events of the definition the scheduler can keep in memory.
	Room(definition string) Room
	// Started returns the number of tasks that the definition has started so far.
	Started(definition string) int64
	// Reset discards all events and cached states, because the database may have been rolled back.
	Reset(why string)
}

// Ref identifies an inbox row and its execution.
type Ref struct {
	Seq                   int64
	Definition, Execution string
}

func refOf(e *store.InboxEntry) Ref {
	return Ref{Seq: e.Seq, Definition: e.DefinitionID, Execution: e.ExecutionID}
}

// isDelayedBeyond reports whether e is a delayed row that falls due, or was sent, after the given time.
func isDelayedBeyond(e *store.InboxEntry, unixMicro int64) bool {
	row := record.RowOf(e)
	return row.Class == inboxrow.Delayed && row.Since > unixMicro
}

// latestArrivalOf returns the latest time at which any of the rows was sent. Without rows, it returns the earliest
// possible time.
func latestArrivalOf(rows []store.InboxEntry) (unixMicro int64) {
	unixMicro = math.MinInt64
	for i := range rows {
		unixMicro = max(unixMicro, rows[i].Event.CreatedTime.UnixMicro())
	}
	return unixMicro
}

// Feed tracks which inbox rows one process has read, and plans its next read.
type Feed struct {
	Config
	sink Sink

	slots       map[int64]*slot // the owned slots, by id
	live        scan            // the scan of all slots that have caught up
	backlogs    []*scan         // the scans of the other slots
	timerSweep  sweep           // reads the delayed rows of live slots
	urgentSweep sweep           // reads the urgent rows of the other slots, and all delegated rows
	express     expressState
	// lastBacklogRead is the number of the latest read that served any backlog.
	lastBacklogRead int64
	// timersCoveredUntil is the due time up to which all delayed rows of live slots have been delivered.
	timersCoveredUntil time.Time
	// hasManyDeadRows is [Probe.HasManyDeadRows] of the latest probe.
	hasManyDeadRows bool
	// fullPagesInARow counts the consecutive full pages of the live scan: see flood.go.
	fullPagesInARow int
	// caughtUpTo holds, for each definition, the sequence number at which its latest backlog caught up.
	caughtUpTo map[string]int64

	highestSeq int64 // the highest sequence number that the database is known to have assigned
	ownSends
	watermark
	rollbackAudit
	pollTiming
	glanceState
	pollProgress
	delegatedSweeps

	// readCount is the number of reads that have begun. Reads are numbered from 1, so it is also the number of the
	// latest read.
	readCount int64
	inFlight  *Read         // nil between reads
	roundTrip time.Duration // see RoundTrip
	// The read in flight may return rows as they were before a change that this process has made meanwhile. These sets
	// record such changes until the read is done: see MarkGone, MarkStale and MarkWritten.
	goneDuringRead    map[int64]struct{}
	staleDuringRead   map[executionKey]struct{}
	writtenDuringRead map[executionKey]struct{}
}

// executionKey identifies an execution in maps.
type executionKey struct{ definition, id string }

func executionOf(e *store.InboxEntry) executionKey {
	return executionKey{e.DefinitionID, e.ExecutionID}
}

// slot is a slot that this process owns. It is called live if it belongs to the live scan. Otherwise it belongs to a
// backlog.
type slot struct {
	id             int64
	definition     string
	ownsExecution  func(execution string) bool // a slot can be split between several processes
	scan           *scan                       // the scan that reads the slot
	index          int                         // the slot's position in scan.slots
	addedAfterRead int64                       // the number of the last read that began before the slot was added
	// lastWrittenAt is the latest time at which this process, or an earlier owner, may have written an execution of the
	// slot.
	lastWrittenAt time.Time
}

// New returns a Feed without slots.
func New(c Config, sink Sink) *Feed {
	return &Feed{
		Config:            c,
		sink:              sink,
		slots:             make(map[int64]*slot),
		caughtUpTo:        make(map[string]int64),
		ownSends:          ownSends{known: make(map[int64]*store.InboxEntry)},
		pollTiming:        pollTiming{pollInterval: minPollInterval, debounce: minDebounce},
		goneDuringRead:    make(map[int64]struct{}),
		staleDuringRead:   make(map[executionKey]struct{}),
		writtenDuringRead: make(map[executionKey]struct{}),
	}
}

// AddSlot starts reading a slot from its first event. ownsExecution selects the executions that this process owns, in
// case the slot is split.
//
// A process usually gains several slots at once. The new slots of a definition therefore share one backlog, whose first
// read waits briefly for more of them.
func (f *Feed) AddSlot(now time.Time, definition string, id int64, ownsExecution func(execution string) bool) {
	s := &slot{
		id:             id,
		definition:     definition,
		ownsExecution:  ownsExecution,
		addedAfterRead: f.readCount,
		lastWrittenAt:  now, // the previous owner may have been writing until now
	}
	f.slots[id] = s
	for _, b := range f.backlogs {
		if b.definition == definition && b.isNew() {
			b.add(s)
			return
		}
	}
	backlog := &scan{definition: definition, notBefore: now.Add(minDebounce)}
	f.backlogs = append(f.backlogs, backlog)
	backlog.add(s)
}

// RemoveSlot stops reading a slot.
func (f *Feed) RemoveSlot(id int64) {
	s := f.slots[id]
	delete(f.slots, id)
	s.scan.remove(s)
	f.backlogs = slices.DeleteFunc(f.backlogs, func(b *scan) bool { return len(b.slots) == 0 })
}

// Throttle leaves the new events of a definition in the database until the definition has room again. It does so by
// moving the definition's slots to a backlog, because backlogs are read only while there is room.
func (f *Feed) Throttle(definition string) {
	f.moveToBacklog(definition)
	for _, b := range f.backlogs {
		if b.definition == definition {
			b.readsAtFullSpeed = false // it would otherwise keep filling memory while the definition is Busy
		}
	}
}

// moveToBacklog moves the live slots of a definition to a new backlog, which continues from the live scan's position.
// It returns that backlog, or nil if the definition has no live slots.
func (f *Feed) moveToBacklog(definition string) *scan {
	b := &scan{definition: definition, deliveredUpTo: f.live.deliveredUpTo, position: f.live.deliveredUpTo}
	// Removing a slot moves the last slot into its place. Going backward ensures that the loop has already seen that
	// slot.
	for _, s := range slices.Backward(f.live.slots) {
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

// MarkGone records that a row was removed or parked, so that neither the read in flight nor a held send delivers it
// again. If the row is the call in singleCallSeq, that call now counts as answered, which speeds up the next poll.
func (f *Feed) MarkGone(seq int64) {
	if seq == f.singleCallSeq {
		f.isSingleCallAnswered = true
	}
	if f.inFlight != nil {
		f.goneDuringRead[seq] = struct{}{}
	}
	if f.isHeld(seq) {
		f.markNothingToDeliver(seq)
	}
}

// MarkStale records that rows of an execution may have changed, for example because a commit stopped its timers. If the
// read in flight returns rows of that execution, they are delivered as stale.
func (f *Feed) MarkStale(definition, id string) {
	if f.inFlight != nil {
		f.staleDuringRead[executionKey{definition, id}] = struct{}{}
	}
}

// MarkWritten records that this process may have written an execution, for example because one of its tasks has ended.
// An earlier request's finding that the execution does not exist is then no longer passed to [Sink.PutUnstored].
func (f *Feed) MarkWritten(now time.Time, definition, id string) {
	if s := f.slots[store.Slot(definition, id)]; s != nil {
		s.lastWrittenAt = now
	}
	if f.inFlight != nil {
		f.writtenDuringRead[executionKey{definition, id}] = struct{}{}
	}
}

// ownedSlotOf returns the slot of an execution, or nil if this process does not own the execution.
func (f *Feed) ownedSlotOf(definition, id string) *slot {
	s := f.slots[store.Slot(definition, id)]
	// A slot's id contains only a hash of its definition, so the name is compared too.
	isSlotOwned := s != nil && s.definition == definition
	if isSlotOwned && s.ownsExecution(id) {
		return s
	}
	return nil
}

// isLive reports whether s belongs to the live scan. s may be nil.
func (f *Feed) isLive(s *slot) bool { return s != nil && s.scan == &f.live }

// isInLiveSlot reports whether this process owns an execution, and the live scan reads its slot.
func (f *Feed) isInLiveSlot(definition, id string) bool {
	return f.isLive(f.ownedSlotOf(definition, id))
}

// hasLiveSlots reports whether the live scan has anything to read.
func (f *Feed) hasLiveSlots() bool { return len(f.live.slots) > 0 }

// wasOwnedBeforeRead reports whether the slot s was added before the read in flight began. If not, the read's rows of s
// are unreliable: the previous owner may have handled them since, and MarkGone and MarkStale record only the changes
// that this process knows of. The slot's backlog reads those rows again.
func (f *Feed) wasOwnedBeforeRead(s *slot) bool { return s.addedAfterRead < f.readCount }

// ReadDone ends the read in flight. If the read has succeeded, its rows are delivered to the Sink. If it has failed,
// all reads pause for retryInterval.
func (f *Feed) ReadDone(now time.Time, res *Result) {
	r := f.inFlight
	switch {
	case res.Err != nil:
		f.retryAt = now.Add(retryInterval)
		f.suspectRollback() // the failure may be part of a failover
	case r.mayBeStale && f.hasNews(r, res):
		f.suspectRollback() // the poll that follows is never stale
	default:
		f.applyResult(now, r, res)
	}
	f.inFlight = nil
	clear(f.goneDuringRead)
	clear(f.staleDuringRead)
	clear(f.writtenDuringRead)
	f.recordReadDuration(now.Sub(r.began))
}

// recordReadDuration records how long a read took, and updates the estimate of a round trip. A read may consist of
// several requests, so the quickest reads are the best measure. The estimate therefore falls to a shorter duration at
// once, but rises only by an eighth of the difference per read.
func (f *Feed) recordReadDuration(duration time.Duration) {
	f.lastReadDuration = duration
	f.roundTrip = min(duration, f.roundTrip+(duration-f.roundTrip)/8)
}

// applyResult processes the result of a read that has succeeded: first its probes, and then its rows.
func (f *Feed) applyResult(now time.Time, r *Read, res *Result) {
	scansWentBack := f.resetIfRolledBack(now, r, res)
	if !scansWentBack {
		scansWentBack = f.updateWatermark(now, r, res)
	}
	switch {
	// The rows of this read could overtake the earlier events that the scans went back for, so they are read again.
	case scansWentBack:
		f.Notify(now)
	case r.isPeek:
		f.finishPeek(now, res.probeBefore.Last)
	case r.express != nil:
		f.finishExpressRead(now, r, res)
	case r.scan != nil:
		f.finishScanRead(now, r, res)
	default:
		f.finishSweepRead(now, r, res)
	}
}

// RoundTrip estimates the time of a round trip to the database, from the quickest recent reads.
func (f *Feed) RoundTrip() time.Duration { return f.roundTrip }

// routeRows sorts the rows of the read in flight by ownership. It passes each row of an owned slot to handleOwned,
// which decides whether to deliver it. A row of any other slot is delivered as a guest if it is delegated, because any
// process may handle such a row, and is ignored otherwise. Rows that were removed during the read are skipped.
func (f *Feed) routeRows(rows []store.InboxEntry, handleOwned func(s *slot, e *store.InboxEntry)) {
	for i := range rows {
		e := &rows[i]
		f.highestSeq = max(f.highestSeq, e.Seq)
		if _, isGone := f.goneDuringRead[e.Seq]; isGone {
			continue
		}
		s := f.ownedSlotOf(e.DefinitionID, e.ExecutionID)
		isOwned, isDelegated := s != nil, e.Passed
		switch {
		case isOwned:
			handleOwned(s, e)
		case isDelegated:
			f.sink.PutGuest(e)
		}
	}
}

// deliverGuestsAndWanted delivers two kinds of rows of the read in flight: all guests, which are the delegated rows of
// slots that this process does not own, and those rows of owned slots that isWanted accepts.
func (f *Feed) deliverGuestsAndWanted(rows []store.InboxEntry, isWanted func(s *slot, e *store.InboxEntry) bool) {
	f.routeRows(rows, func(s *slot, e *store.InboxEntry) {
		if isWanted(s, e) {
			f.deliverOwnedRow(s, e, mayBeStored)
		}
	})
}

// mayBeStored is the argument wasUnstored for a row whose execution is not known to be missing from the database.
const mayBeStored = false

// deliverOwnedRow delivers the row e of the owned slot s. wasUnstored is true if the read found that the row's
// execution does not exist.
func (f *Feed) deliverOwnedRow(s *slot, e *store.InboxEntry, wasUnstored bool) {
	f.deliverRow(e, wasUnstored)
	// If this process has sent the event, [Feed.Sent] may still receive it, and must not deliver it again. Sent already
	// ignores the numbers that the live scan has passed, and the events of slots in backlogs.
	if f.isLive(s) && e.Seq > f.live.deliveredUpTo {
		f.markNothingToDeliver(e.Seq)
	}
}

// deliverRow passes a copy of a row to the Sink, because a pointer into the page would keep the whole page in memory.
// wasUnstored is true if the read found that the row's execution does not exist. The Sink is told so only if this
// process has not changed the execution or its rows during the read, which could have outdated that finding.
func (f *Feed) deliverRow(e *store.InboxEntry, wasUnstored bool) {
	key := executionOf(e)
	_, isStale := f.staleDuringRead[key]
	_, wasWritten := f.writtenDuringRead[key]
	isStillUnstored := wasUnstored && !wasWritten && !isStale
	if isStillUnstored {
		f.sink.PutUnstored(new(*e), f.inFlight.began)
	} else {
		f.sink.Put(new(*e), isStale)
	}
}

// DeliveredUpTo returns a sequence number up to which all plain rows of the owned slot id have been delivered.
func (f *Feed) DeliveredUpTo(id int64) int64 {
	upTo := f.slots[id].scan.deliveredUpTo
	// A transaction that is still open may yet commit a row that the scan has already passed.
	for _, writer := range f.slowWriters {
		upTo = min(upTo, writer.rowsAbove)
	}
	return upTo
}

// IsCurrent reports whether the owned slot id is nearly up to date, which the scheduler requires before it starts a
// call that bypasses the inbox. The slot must be live, no due event may be missing below the live scan's position, and
// that position must be at most maxKnownPages pages below the highest known sequence number.
func (f *Feed) IsCurrent(now time.Time, id int64) bool {
	isCloseBehind := f.highestSeq-f.live.deliveredUpTo <= int64(maxKnownPages*f.Page)
	return f.isLive(f.slots[id]) && f.maySkipPoll(now) && isCloseBehind
}
