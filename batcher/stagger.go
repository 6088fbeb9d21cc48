package batcher

// The gate lets a steady load settle into two batches. A read on rqlite first waits for the other nodes, and only then
// runs, so the leader would be idle while both batches wait. A staggered batcher divides a heavy load into more
// batches, of which some run while the others wait.

const (
	staggeredFlights = 4
	// minStaggeredBatch is the size below which further requests cost more time than they save.
	minStaggeredBatch = 256
)

// Stagger makes the batcher staggered. Call it before the first item.
func (h bridge[T]) Stagger() { h.b.staggered = true }

// fullBatch returns how many items fill the next batch of a class.
func (b *Batcher[T]) fullBatch(class int) int {
	c := &b.classes[class]
	if !b.staggered {
		return c.maxItems
	}
	inFlight, _, _ := b.timelyFlights(class)
	flights := min(b.cfg.InFlight, staggeredFlights)
	share := (c.queue.len + inFlight + flights - 1) / flights
	return min(max(share, minStaggeredBatch), c.maxItems)
}
