package sched

import (
	"math"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// sink is the Core as its feed sees it.
type sink struct{ *Core }

func (c sink) Put(e *store.InboxEntry, stale bool) {
	c.put(c.slots[store.Slot(e.DefinitionID, e.ExecutionID)], e, stale)
}

func (c sink) PutUnstored(e *store.InboxEntry, readBegan time.Time) {
	s := c.slots[store.Slot(e.DefinitionID, e.ExecutionID)]
	if c.notStored == nil || !c.notStored.began.Equal(readBegan) {
		c.notStored = notStored(readBegan)
	}
	// Events that the mailbox has from elsewhere may be younger than the read, and a task may have stored the execution.
	m := s.mailboxes[e.ExecutionID]
	hasOnlyThisRead := m == nil || m.prefetch == c.notStored
	c.put(s, e, false)
	if hasOnlyThisRead {
		c.noteNotStored(s.mailboxes[e.ExecutionID])
	}
}

func (c sink) PutGuest(e *store.InboxEntry) {
	d := c.definitions[e.DefinitionID]
	hasGuests := d != nil && d.guests != nil
	switch {
	case !hasGuests || !d.HasHandler(e.Event.Kind):
	case c.inLine(d):
		c.fileGuest(d, e)
	case c.takes(d, e):
		if feed.IsOffer(e) && d.guests.mailboxes[e.ExecutionID] == nil {
			c.feed.ExpectDelegated(c.now)
		}
		c.put(d.guests, e, false)
	}
}

func (c sink) Has(row feed.Ref) (mailbox, event bool) {
	m := c.slots[store.Slot(row.Definition, row.Execution)].mailboxes[row.Execution]
	return m != nil, m != nil && m.events.Has(row.Seq)
}

func (c sink) HasOrdinary(definition, id string) bool {
	m := c.slots[store.Slot(definition, id)].mailboxes[id]
	if m == nil {
		return false
	}
	for it := range m.events.All {
		if it.Class > inboxrow.Urgent {
			return true
		}
	}
	return false
}

func (c sink) Room(definition string) feed.Room { return c.room(c.definitions[definition]) }

func (c sink) Started(definition string) int64 { return c.definitions[definition].started }

func (c sink) Reset(why string) {
	for _, s := range c.slots {
		c.vacate(s)
	}
	for _, d := range c.ordered {
		if d.guests != nil {
			c.vacate(d.guests)
		}
	}
	c.emit(Effect{Action: ReportRollback, Text: why})
}

// put adds an event to its execution's mailbox, unless it is there.
func (c *Core) put(s *Slot, e *store.InboxEntry, stale bool) {
	if e.Passed && !s.guest {
		c.dropGuest(s.def, e.ExecutionID)
	}
	m := s.mailboxes[e.ExecutionID]
	switch {
	case m == nil:
		c.made++
		m = &mailbox{id: e.ExecutionID, alarm: alarm{number: c.made}, slot: s, batch: c.cfg.Batch}
		s.mailboxes[m.id] = m
	case e.Passed: // other processes change its attempts and backoff
		c.remove(m, e.Seq)
	case m.events.Has(e.Seq):
		return
	}
	c.setPrefetch(m, nil)
	m.shared = m.shared || e.Passed
	class := c.add(m, e, stale)
	if class == inboxrow.Wake {
		wake := record.WakeIn(e)
		c.forget(m, wake.Discarded)
		if m.hangsAt(wake.GivenUp) {
			m.task.stopAt = c.now
		}
	}
	if class <= inboxrow.Cancel && m.task != nil {
		m.task.checkAt = c.now
		m.task.hasNews = true
	}
	if e.Passed && !stale {
		c.leaveLostPlace(m)
		c.noteTaken(m, e)
		c.renewHold(m, e)
	}
	c.ring(m.task)
	c.review(m)
	if e.Passed && !stale {
		c.recall(m, e)
	}
	if d := s.def; !d.full && c.room(d) == feed.Full {
		d.full, c.full = true, append(c.full, d)
	}
}

// dropGuest forgets the guest mailbox of an execution that this process now owns. The feed no longer updates that
// mailbox, so it would keep its place in the line even after another process has tried the event.
func (c *Core) dropGuest(d *definition, id string) {
	if d.guests == nil {
		return
	}
	if m := d.guests.mailboxes[id]; m != nil && m.task == nil {
		c.giveWay(m)
		c.drop(m)
	}
}

func (c *Core) add(m *mailbox, e *store.InboxEntry, stale bool) inboxrow.Class {
	row := feed.RowOf(e)
	b := body{generation: m.generation, digest: digestOf(e), crashes: uint8(min(e.Crashes, math.MaxUint8))}
	b.delegated, b.staysWithOwner = e.Passed, m.slot.def.staysWithOwner(e)
	b.runsElsewhere = e.Passed && c.isVouchedFor(e)
	b.priority = record.PriorityOf(&e.Event)
	b.tellsPriority = b.priority != 0 || e.Name != "" || e.Event.Kind == inboxrow.StartKind
	b.cleansUp = isCleanup(e)
	b.hasDueTime = m.slot.def.goesByDueTime(e)
	// A row that was tried is read before each attempt anyway: somebody may have discarded it.
	// One that was sent for later may go with a cancelled execution, and would then seem to create a new one.
	b.readAhead = e.At.After(c.now)
	early := e.Name == "" && b.readAhead
	tried := row.Class == inboxrow.Started || row.Class == inboxrow.Urgent
	mustReadAgain := stale || early || tried || feed.IsDataOmitted(e)
	size := feed.SizeOf(e)
	if m.events.Len() == 0 {
		m.largestEvent = 0
	}
	m.largestEvent = max(m.largestEvent, int32(min(size, math.MaxInt32)))
	if !mustReadAgain && c.bytes < c.cfg.Bytes {
		b.entry = e
	}
	if needs := m.slot.def.Needs; needs != nil && row.Class != inboxrow.Wake {
		b.needs = needs(e)
		m.events.stamped = m.events.stamped || record.HasTransaction(&e.Event)
	}
	it := item{Row: row, Value: b}
	m.notePriority(it)
	c.countEvents(m, m.events.Add(it))
	return row.Class
}

func (c *Core) remove(m *mailbox, seq int64) bool {
	it, found := m.events.Remove(seq)
	c.countEvents(m, -it.Value.size())
	return found
}

// forget removes events whose rows are gone. That was the execution's turn.
func (c *Core) forget(m *mailbox, seqs []int64) {
	for _, seq := range seqs {
		c.feed.MarkGone(seq)
		if c.remove(m, seq) {
			m.place.since = c.now.UnixMicro()
		}
	}
}

func (c *Core) empty(m *mailbox) {
	for it := range m.events.All {
		c.countEvents(m, -it.Value.size())
	}
	m.events, m.latest = queue{}, nil
}
