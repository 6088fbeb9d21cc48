package sched

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// item is an event in a mailbox.
type item = inboxrow.Item[eventInfo]

// isWakeOrCancel reports whether class is that of wake events, or of requests to cancel that were not tried yet.
func isWakeOrCancel(class inboxrow.Class) bool { return class <= inboxrow.Cancel }

// isOrdinary reports whether class is any other than those of wake events, requests to cancel and replayed events.
func isOrdinary(class inboxrow.Class) bool { return class > inboxrow.Urgent }

// isPlainOrDelayed reports whether class is that of ordinary events that were neither tried nor delegated.
func isPlainOrDelayed(class inboxrow.Class) bool { return class >= inboxrow.Delayed }

// isTimerRow reports whether e is a timer. Timers are the only rows with a name.
func isTimerRow(e *store.InboxEntry) bool { return e.Name != "" }

// eventQueue holds the events of a mailbox in handling order. Plain events are the ordinary ones that were neither sent
// for later, tried nor delegated. To save memory, a plain event whose row is not in memory is encoded in the field
// packed, and so are all later plain events. The first plain event always stays unpacked, so Head is always right, but
// All yields only unpacked events.
type eventQueue struct {
	inboxrow.Queue[eventInfo]
	packed packedEvents
	// hasTransactionIDs is true if an event of a definition with limits has named the transaction that sent it. Only
	// such an event can escape a cancellation that includes its sequence number: see withdraw.
	hasTransactionIDs bool
}

// Len returns the number of events.
func (q *eventQueue) Len() int { return q.Queue.Len() + q.packed.len() }

// Has reports whether an event is in the queue.
func (q *eventQueue) Has(seq int64) bool { return q.Queue.Has(seq) || q.packed.has(seq) }

// Add adds an event that is not in the queue yet. It returns the change in the size of the rows in memory. A packed
// event loses its row and adds nothing. The change is negative if Add packs earlier events too.
func (q *eventQueue) Add(it item) (bytes int) {
	plain := q.Plain()
	// Packed events must come after all unpacked plain events. Only an event that goes behind those can be packed, and
	// it must be if others are packed already.
	goesLast := it.Class == inboxrow.Plain && len(plain) > 0 && it.Seq > plain[len(plain)-1].Seq
	mustBePacked := goesLast && (!it.Value.hasRow() || len(q.packed) > 0)
	if !mustBePacked {
		q.Queue.Add(it)
		return it.Value.size()
	}
	hadOneChunk := len(q.packed) == 1
	q.packed.add(it)
	if hadOneChunk && len(q.packed) == 2 {
		// The queue now has hundreds of events, so the unpacked ones at its front are packed too. Their rows would save
		// only a small part of the queue's reads, and take memory from other mailboxes.
		freedBytes := q.pack()
		return -freedBytes
	}
	return 0
}

// Remove removes an event and returns it, if it is there.
func (q *eventQueue) Remove(seq int64) (item, bool) {
	it, found := q.Queue.Remove(seq)
	if !found {
		return q.packed.remove(seq)
	}
	q.unpack(1) // Head needs the first plain event unpacked.
	return it, true
}

// unpack moves events out of packed until n plain events are unpacked, so that All yields at least the first n events.
func (q *eventQueue) unpack(n int) {
	for len(q.packed) > 0 && len(q.Plain()) < n {
		items := q.packed[0].items()
		taken := min(len(items), n-len(q.Plain()))
		for _, it := range items[:taken] {
			q.Queue.Add(it)
		}
		q.packed.replace(0, items[taken:])
	}
}

// pack moves all plain events except the first into packed. It returns the size of the rows that it has dropped.
func (q *eventQueue) pack() (freedBytes int) {
	if len(q.Plain()) <= 1 {
		return 0
	}
	items := q.Plain()[1:]
	for _, it := range items {
		freedBytes += it.Value.size()
	}
	if len(q.packed) == 0 {
		q.packed = make(packedEvents, 1) // The code below needs a first chunk to replace.
	}
	// The unpacked events precede all packed ones, so they go to the front of the first chunk.
	q.packed.replace(0, slices.Concat(items, q.packed[0].items()))
	q.KeepPlain(1)
	return freedBytes
}

// withdraw exempts the events up to the sequence number upToSeq from all limits, by clearing their needs. They stay in
// the queue, but they were cancelled with their execution, so no handler will run for them.
//
// snapshot is the database's snapshot at the cancellation, or empty. An event whose sending transaction had not
// committed by then has escaped the cancellation, and still needs its permits. Only the event's row names that
// transaction. If q.hasTransactionIDs is true, an event whose row is not in memory may therefore have escaped, and
// keeps its needs.
func (q *eventQueue) withdraw(upToSeq int64, snapshot record.Snapshot) {
	dependsOnRow := q.hasTransactionIDs && snapshot != ""
	for it := range q.All {
		mayHaveEscaped := dependsOnRow && (!it.Value.hasRow() || snapshot.Misses(&it.Value.entry.Event))
		if it.Seq <= upToSeq && !mayHaveEscaped {
			it.Value.needs = nil
		}
	}
	// Packed events have no rows, so they can be exempted only if the sequence number alone decides.
	if !dependsOnRow {
		q.withdrawPacked(upToSeq)
	}
}

// withdrawPacked exempts the packed events up to the sequence number upToSeq from all limits.
func (q *eventQueue) withdrawPacked(upToSeq int64) {
	for i, c := range q.packed {
		hasLimitedEvents := len(c.needs) > 0
		if c.firstSeq > upToSeq || !hasLimitedEvents {
			continue
		}
		items := c.items()
		for k := 0; k < len(items) && items[k].Seq <= upToSeq; k++ {
			items[k].Value.needs = nil
		}
		q.packed.replace(i, items)
	}
}
