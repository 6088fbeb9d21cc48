package batcher

import "time"

// Some servers do much work for each request, however little it carries. A thrifty batcher sends small batches to such
// a server one at a time, as if it had one slot, so that they are fewer and fuller. It does so only while the server is
// near. At a distance an item would wait too long for the flight before it: at 5 ms, a third fewer requests already make
// a workflow about a tenth slower.
//
// The distance is told by the quickest of the recent flights. The usual one also grows with the server's load, and
// then saving matters most.

const (
	// nearFlight is more than the quickest flight to a near server takes.
	nearFlight = 10 * time.Millisecond
	// worthARequest is how many items cost the server about as much as their request.
	worthARequest = 32
	// quickestMemory is about how many flights it takes to forget a quick one.
	quickestMemory = 64
)

// BeThrifty turns this on. Call it before the first item.
func (h bridge[T]) BeThrifty() { h.b.thrifty = true }

func (c *class[T]) noteQuickest(took time.Duration) {
	if c.minDuration == 0 {
		c.minDuration = took
	}
	c.minDuration = min(took, c.minDuration+(took-c.minDuration)/quickestMemory)
}

// isSentSerially reports whether a batch of so many items should have no other flight beside it.
func (b *Batcher[T]) isSentSerially(kind, items int) bool {
	quickest := b.classes[kind].minDuration
	isNear := quickest > 0 && quickest < nearFlight
	return b.thrifty && isNear && kind == small && items < worthARequest
}
