package batcher

import "slices"

// A chain is a sequence of items with the same key, each of which builds on the previous one. A chain
// may travel in one batch. Its later items, the followers, get only the room that ready items leave,
// and are added round-robin across the keys. A long chain therefore delays no other key.

// maxChain bounds the length of a chain in one batch, because the batch's other items wait for all of
// it.
const maxChain = 64

// Chain sets the function that reports whether an item builds on the previous one. The function runs
// under the batcher's lock. Call Chain before the first item.
func (h bridge[T]) Chain(follows func(next, earlier T) bool) { h.b.follows = follows }

// addFollowers extends the chains of a batch, by one item per chain and round.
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

// HasChains reports whether a batch has followers. They are always at its end.
func (bridge[T]) HasChains(batch []*Ticket[T]) bool { return batch[len(batch)-1].isFollower }

// Unchain breaks up a batch's chains after their request has failed. The first unfinished item of each
// chain stays in the batch, and the later ones return to the queue. It returns the remaining batch.
// Only Flush may call it.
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
