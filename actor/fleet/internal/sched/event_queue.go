package sched

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// item is an event in a mailbox.
type item = inboxrow.Item[eventInfo]

// eventQueue holds the events of a mailbox in handling order. To save memory, a plain event whose row is not kept goes
// into packed, and so do all later plain events. At least one plain event stays unpacked, so Head is always right, but
// All yields only unpacked events.
type eventQueue struct {
	inboxrow.Queue[eventInfo]
	packed packedEvents
	// hasTransactionIDs is true if an event of a definition with limits has named the transaction that sent it. Only
	// such an event can have missed a cancellation although its sequence number is covered: see withdraw.
	hasTransactionIDs bool
}

// Len returns the number of events.
func (q *eventQueue) Len() int { return q.Queue.Len() + q.packed.len() }

// Has reports whether an event is in the queue.
func (q *eventQueue) Has(seq int64) bool { return q.Queue.Has(seq) || q.packed.has(seq) }

// Add adds an event that is not in the queue yet. It returns the change in the size of the rows in memory, which may be
// negative.
func (q *eventQueue) Add(it item) (bytes int) {
	plain := q.Plain()
	goesLast := it.Class == inboxrow.Plain && len(plain) > 0 && it.Seq > plain[len(plain)-1].Seq
	if goesLast && (it.Value.entry == nil || len(q.packed) > 0) {
		chunks := len(q.packed)
		q.packed.add(it)
		if chunks == 1 && len(q.packed) == 2 {
			// The backlog has outgrown one chunk. In so long a queue, kept rows save few reads, and take memory from
			// other mailboxes. pack drops them, so the size in memory decreases.
			return -q.pack()
		}
		return 0
	}
	q.Queue.Add(it)
	return it.Value.size()
}

// Remove removes an event and returns it, if it is there.
func (q *eventQueue) Remove(seq int64) (item, bool) {
	it, found := q.Queue.Remove(seq)
	if !found {
		return q.packed.remove(seq)
	}
	q.unpack(1)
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
func (q *eventQueue) pack() (bytes int) {
	if len(q.Plain()) <= 1 {
		return 0
	}
	items := q.Plain()[1:]
	for _, it := range items {
		bytes += it.Value.size()
	}
	if len(q.packed) == 0 {
		q.packed = make(packedEvents, 1)
	}
	q.packed.replace(0, slices.Concat(items, q.packed[0].items()))
	q.KeepPlain(1)
	return bytes
}

// withdraw exempts the events up to the sequence number upToSeq from all limits. They were cancelled with their execution,
// so no handler will run for them.
//
// at is the database's snapshot at the cancellation, or empty. An event whose sending transaction had not committed by
// then was not cancelled, and still needs its permits. Only the event's row names that transaction. So if any event of
// the queue has named one, the events whose rows are not in memory remain subject to their limits too.
func (q *eventQueue) withdraw(upToSeq int64, at record.Snapshot) {
	dependsOnEntry := q.hasTransactionIDs && at != ""
	for it := range q.All {
		mayRun := dependsOnEntry && (it.Value.entry == nil || at.Misses(&it.Value.entry.Event))
		if it.Seq <= upToSeq && !mayRun {
			it.Value.needs = nil
		}
	}
	// Packed events have no rows, so they can be exempted only if the sequence number alone decides.
	if dependsOnEntry {
		return
	}
	for i, c := range q.packed {
		if c.first > upToSeq || len(c.needs) == 0 {
			continue
		}
		items := c.items()
		for k := 0; k < len(items) && items[k].Seq <= upToSeq; k++ {
			items[k].Value.needs = nil
		}
		q.packed.replace(i, items)
	}
}
