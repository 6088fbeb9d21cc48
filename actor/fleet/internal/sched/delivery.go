package sched

import (
	"math"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// This file puts the events that the feed has read into mailboxes, and removes events from them.

// notStale is the argument for a row that cannot have changed since it was read: see deliver.
const notStale = false

// sink implements [feed.Sink], whose methods are documented there. It is a separate type so that they are not part of
// the Core's API.
type sink struct{ *Core }

// Put delivers e to its execution's mailbox. The feed calls it only for owned slots.
func (c sink) Put(e *store.InboxEntry, stale bool) {
	c.deliver(c.slots[store.Slot(e.DefinitionID, e.ExecutionID)], e, stale)
}

// PutUnstored delivers e, whose execution did not exist during the read that began at readBegan. To save the task a
// load, the mailbox may get c.notStored, a prefetch that answers "not found" and is shared by all executions of that
// read. recordNotStored makes the final decision.
func (c sink) PutUnstored(e *store.InboxEntry, readBegan time.Time) {
	s := c.slots[store.Slot(e.DefinitionID, e.ExecutionID)]
	if c.notStored == nil || !c.notStored.began.Equal(readBegan) {
		c.notStored = notStoredPrefetch(readBegan)
	}
	// The load may be skipped only if all of the mailbox's events come from this read. Any other event may be newer
	// than the read, and a task may have stored the execution since. Check first, because deliver drops the prefetch.
	m := s.mailboxes[e.ExecutionID]
	hasOnlyThisRead := m == nil || m.prefetch == c.notStored
	c.deliver(s, e, notStale)
	if hasOnlyThisRead {
		c.recordNotStored(s.mailboxes[e.ExecutionID])
	}
}

// PutGuest takes e, a delegated event of another process's slot. It ignores e unless the definition is open and has a
// handler for it. enqueueGuest (in the shared queue) or competesFor (otherwise) then decides whether e enters a guest
// mailbox.
func (c sink) PutGuest(e *store.InboxEntry) {
	d := c.definitions[e.DefinitionID]
	canHandle := d != nil && d.isOpen() && d.HasHandler(e.Event.Kind)
	if !canHandle {
		return
	}
	switch {
	case c.usesSharedQueue(d):
		c.enqueueGuest(d, e)
	case c.competesFor(d, e):
		// A new offer shows that its owner is busy and will probably offer more, so the feed sweeps more often.
		isNewOffer := feed.IsOffer(e) && d.guests.mailboxes[e.ExecutionID] == nil
		if isNewOffer {
			c.feed.ExpectDelegated(c.now)
		}
		c.deliver(d.guests, e, notStale)
	}
}

// Has reports whether the row's execution has a mailbox, and whether that mailbox has the row's event.
func (c sink) Has(row feed.Ref) (hasMailbox, hasEvent bool) {
	m := c.slots[store.Slot(row.Definition, row.Execution)].mailboxes[row.Execution]
	return m != nil, m != nil && m.events.Has(row.Seq)
}

// HasOrdinary reports whether the mailbox of an execution has any event other than a wake event, a request to cancel
// or a replayed event.
func (c sink) HasOrdinary(definition, id string) bool {
	m := c.slots[store.Slot(definition, id)].mailboxes[id]
	if m == nil {
		return false
	}
	for it := range m.events.All {
		if isOrdinary(it.Class) {
			return true
		}
	}
	return false
}

func (c sink) Room(definition string) feed.Room { return c.room(c.definitions[definition]) }

func (c sink) Started(definition string) int64 { return c.definitions[definition].tasksStarted }

// Reset forgets all events and cached states, including those of guests, because the database may have been rolled
// back. The feed then reads the inbox again. why is the reason that the driver reports.
func (c sink) Reset(why string) {
	for _, s := range c.slots {
		c.clearSlot(s)
	}
	for _, d := range c.sortedDefinitions {
		if d.isOpen() {
			c.clearSlot(d.guests)
		}
	}
	c.emit(Effect{Action: ReportRollback, Text: why})
}

// deliver adds e to its execution's mailbox in s, and updates the mailbox's state. The feed may deliver an event more
// than once, and a repetition is ignored unless the event is delegated. stale is true if the row may have changed or
// gone since it was read.
func (c *Core) deliver(s *Slot, e *store.InboxEntry, stale bool) {
	isDelegated := e.Passed
	// This process may have queued a delegated event as a guest before it gained the slot.
	if isDelegated && !s.isGuest {
		c.dropGuest(s.def, e.ExecutionID)
	}
	m := s.mailboxes[e.ExecutionID]
	switch {
	case m == nil:
		m = c.addMailbox(s, e.ExecutionID)
	// Other processes change the attempts and backoff of a delegated event, so the new row replaces the old one.
	case isDelegated:
		c.removeEvent(m, e.Seq)
	case m.events.Has(e.Seq):
		return
	}
	// A task can trust a prefetch only if the load began after all of the task's events were stored.
	c.discardPrefetch(m)
	m.needsLock = m.needsLock || isDelegated // Any process may run a delegated event.
	class := c.addEvent(m, e, stale)
	if isWakeOrCancel(class) {
		c.applyWakeOrCancel(m, e, class)
	}
	// The current row of a delegated event shows whether another process has retried it, is running it, or has still
	// not taken it. The mailbox's position and hold must follow that.
	isCurrentDelegatedRow := isDelegated && !stale
	if isCurrentDelegatedRow {
		c.leaveQueueIfRetried(m)
		c.updateElsewhereHold(m, e)
		c.renewVersionHold(m, e)
	}
	c.notifyWatcher(m.task)
	c.updateState(m)
	// A recall starts a task, and depends on the state that updateState has just chosen.
	if isCurrentDelegatedRow {
		c.recallIfNeeded(m, e)
	}
	c.planThrottleIfFull(s.def)
}

// addMailbox adds an empty mailbox for an execution to s.
func (c *Core) addMailbox(s *Slot, execution string) *mailbox {
	c.lastAlarmID++ // The id puts mailboxes with equal deadlines into a deterministic order.
	m := &mailbox{id: execution, alarm: alarm{id: c.lastAlarmID}, slot: s, maxBatch: c.cfg.Batch}
	s.mailboxes[execution] = m
	return m
}

// planThrottleIfFull makes the next Flush stop the feed from reading the events of d, if there is no room for more. The
// feed cannot be stopped at once, because it may be delivering a page now.
func (c *Core) planThrottleIfFull(d *definition) {
	if !d.awaitsThrottle && c.room(d) >= feed.Supplied {
		d.awaitsThrottle = true
		c.toThrottle = append(c.toThrottle, d)
	}
}

// applyWakeOrCancel applies the immediate effects of e, a wake event or a request to cancel that has just arrived. They
// cannot wait for the task that handles e, because m may have a long-running task now. A wake event can name events
// that an operator has discarded, and a stuck handler that is to be abandoned. Either kind of event may mean that the
// execution has ended, so the current task checks that at once.
func (c *Core) applyWakeOrCancel(m *mailbox, e *store.InboxEntry, class inboxrow.Class) {
	if class == inboxrow.Wake {
		wake := record.WakeIn(e)
		c.removeGoneEvents(m, wake.Discarded)
		if m.isStuckOn(wake.GivenUp) {
			m.task.stopAt = c.now // Cancel the task now, which leads to its abandonment.
		}
	}
	if m.task != nil {
		m.task.checkAt = c.now       // Request CancelIfEnded.
		m.task.hasUrgentEvent = true // The task is refused if it waits for a worker or for CPU.
	}
}

// dropGuest drops the guest mailbox of an execution that this process now owns, unless that mailbox has a task. The
// feed no longer updates the guest mailbox. If it stayed, it would keep its position in the shared queue even after
// another process has tried its event.
func (c *Core) dropGuest(d *definition, id string) {
	if !d.isOpen() {
		return
	}
	if m := d.guests.mailboxes[id]; m != nil && m.task == nil {
		c.passGateTurnToNext(m) // If m heads a gate, that gate keeps its turn for a worker or a permit.
		c.dropMailbox(m)
	}
}

// addEvent adds e to the queue of m, with the facts that scheduling needs, and returns its class. It keeps the row
// itself only if a task can rely on that copy and there is memory for it.
func (c *Core) addEvent(m *mailbox, e *store.InboxEntry, stale bool) inboxrow.Class {
	row := record.RowOf(e)
	info := eventInfo{generation: m.generation, digest: digestOf(e), delegated: e.Passed}
	info.crashScore = uint8(min(e.Crashes, math.MaxUint8))
	info.staysWithOwner = m.slot.def.staysWithOwner(e)
	info.runsElsewhere = e.Passed && c.hasLiveRunningNote(e)
	info.priority = record.PriorityOf(&e.Event)
	info.definesPriority = info.hasOwnPriority() || isTimerRow(e) || e.Event.Kind == inboxrow.StartKind
	info.isCleanup = isCleanup(e)
	info.readAhead = e.At.After(c.now)
	m.recordEventSize(feed.SizeOf(e))

	isCopyReliable := !stale && !mustReadAgain(e, row.Class, info.readAhead)
	hasMemory := c.eventBytes < c.cfg.Bytes
	if isCopyReliable && hasMemory {
		info.entry = e
	}

	// A wake event runs no handler, so no limit applies to it.
	if d := m.slot.def; d.appliesLimits() && row.Class != inboxrow.Wake {
		info.needs = d.Needs(e)
		m.events.hasTransactionIDs = m.events.hasTransactionIDs || record.HasTransaction(&e.Event)
	}
	it := item{Row: row, Value: info}
	m.recordPriority(it)
	addedBytes := m.events.Add(it)
	c.countEventBytes(m, addedBytes)
	return row.Class
}

// mustReadAgain reports whether a task must read the row e from the inbox again, even if the copy is current now.
// isReadAhead is true if the event is not due yet.
func mustReadAgain(e *store.InboxEntry, class inboxrow.Class, isReadAhead bool) bool {
	// An event that was sent for later may be removed when its execution is cancelled. A kept copy would then seem to
	// create a new execution.
	isSentForLater := !isTimerRow(e) && isReadAhead
	// An operator may discard an event that was tried.
	wasTried := class == inboxrow.Started || class == inboxrow.Urgent
	return isSentForLater || wasTried || feed.IsDataOmitted(e)
}

// recordEventSize updates m.largestEvent for an event that is about to be added. That size limits the mailbox's
// batches: see maxBatchOf.
func (m *mailbox) recordEventSize(size int) {
	if m.events.Len() == 0 {
		m.largestEvent = 0
	}
	m.largestEvent = max(m.largestEvent, int32(min(size, math.MaxInt32)))
}

// removeEvent removes an event from m, and reports whether it was there.
func (c *Core) removeEvent(m *mailbox, seq int64) bool {
	it, found := m.events.Remove(seq)
	c.countEventBytes(m, -it.Value.size())
	return found
}

// removeGoneEvents removes events whose rows have left the inbox. That counts as the execution's turn, so the mailbox's
// next event queues behind the mailboxes that are already waiting.
func (c *Core) removeGoneEvents(m *mailbox, seqs []int64) {
	for _, seq := range seqs {
		c.feed.MarkGone(seq)       // Otherwise a read in flight could deliver the event again.
		if c.removeEvent(m, seq) { // it was queued
			m.position.since = c.now.UnixMicro()
		}
	}
}

// clearEvents removes all events from m. Their rows stay in the inbox.
func (c *Core) clearEvents(m *mailbox) {
	for it := range m.events.All {
		c.countEventBytes(m, -it.Value.size())
	}
	m.events = eventQueue{}
	m.latestSeqs = nil // It refers to the removed events.
}
