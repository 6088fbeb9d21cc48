package batcher

import "slices"

// An item that follows the one before it in its key may share that one's batch. Such items take only the room that those
// of other keys leave, one of each key in turn. So they hold up nobody, and a batch has few of any one key if there are many keys.

// maxChain bounds the items of one chain in a batch, which the others in it have to wait for.
const maxChain = 64

// Chain sets what tells whether an item follows another. That runs under the batcher's lock. Call Chain before the first item.
func (h bridge[T]) Chain(follows func(next, earlier T) bool) { h.b.follows = follows }

// addFollowers adds the items that follow those of a batch.
func (b *Batcher[T]) addFollowers(d *draft[T], class int) {
	for from, length := 0, 1; from < len(d.items) && length < maxChain; length++ {
		round := d.items[from:]
		from = len(d.items)
		for _, t := range round {
			next := t.links[byKey].next
			follows := next != nil && next.state == blocked && b.classOf(next) == class && b.follows(next.Item, t.Item)
			if !follows || b.shouldDrop(next, d.now) {
				continue
			}
			if !d.fits(next) {
				return
			}
			next.isFollower = true
			d.add(next)
		}
	}
}

// HasChains reports whether a batch has an item that follows another.
func (bridge[T]) HasChains(batch []*Ticket[T]) bool { return batch[len(batch)-1].isFollower }

// Unchain may be called by Flush. Of the items of a chain that are not done, it leaves the first in the batch, and puts the
// others back into the queue. It returns what is left of the batch.
func (h bridge[T]) Unchain(batch []*Ticket[T], isDone func(T) bool) []*Ticket[T] {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	f := b.flightOf(batch)
	f.batch = slices.DeleteFunc(f.batch, func(t *Ticket[T]) bool {
		goesBack := t.isFollower && !isDone(t.Item) && !isDone(t.links[byKey].prev.Item)
		t.isFollower = false
		if goesBack {
			t.state = blocked
			b.flushingItems--
			b.stats.Items--
			b.stats.Bytes -= uint64(t.Size)
		}
		return goesBack
	})
	if b.cfg.Limit > 0 && len(f.batch) < len(batch) {
		b.expiryArmed = false // The timer may have passed over these items while they were in flight.
		b.armExpiry(b.pending.head.deadline)
	}
	return f.batch
}
