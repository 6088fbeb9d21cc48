package sched

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
)

type item = inboxrow.Item[eventInfo]

// queue holds the events of a mailbox. Plain events for whose bodies there was no room go onto a
// pile, and so do all later ones. At least one plain event stays before the pile, so Head is right,
// but All yields only what is unpacked.
type eventQueue struct {
	inboxrow.Queue[eventInfo]
	packed packedEvents
	// stamped tells that one of the events under a limit has named its transaction.
	hasTransactionIDs bool
}

// Len returns the number of events.
func (q *eventQueue) Len() int { return q.Queue.Len() + q.packed.len() }

// Has reports whether an event is in the queue.
func (q *eventQueue) Has(seq int64) bool { return q.Queue.Has(seq) || q.packed.has(seq) }

// Add adds an event that is not in the queue, and returns the change in the size of its bodies.
func (q *eventQueue) Add(it item) (bytes int) {
	plain := q.Plain()
	goesLast := it.Class == inboxrow.Plain && len(plain) > 0 && it.Seq > plain[len(plain)-1].Seq
	if goesLast && (it.Value.entry == nil || len(q.packed) > 0) {
		chunks := len(q.packed)
		q.packed.add(it)
		if chunks == 1 && len(q.packed) == 2 {
			return -q.pack() // this far behind, bodies save few reads and take the room of others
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

// unpack lets All yield the first n events.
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

// pack puts all plain events but the first onto the pile, and returns the size of the bodies that it
// has dropped.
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

// withdraw exempts the events up to a number from limits, since no handler will run for them. An event that the
// snapshot misses does run, so it keeps its needs, and so does each one that might be such an event.
func (q *eventQueue) withdraw(upto int64, at record.Snapshot) {
	dependsOnEntry := q.hasTransactionIDs && at != ""
	for it := range q.All {
		mayRun := dependsOnEntry && (it.Value.entry == nil || at.Misses(&it.Value.entry.Event))
		if it.Seq <= upto && !mayRun {
			it.Value.needs = nil
		}
	}
	if dependsOnEntry {
		return
	}
	for i, c := range q.packed {
		if c.first > upto || len(c.needs) == 0 {
			continue
		}
		items := c.items()
		for k := 0; k < len(items) && items[k].Seq <= upto; k++ {
			items[k].Value.needs = nil
		}
		q.packed.replace(i, items)
	}
}
