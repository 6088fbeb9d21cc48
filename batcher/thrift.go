package batcher

import "time"

// Some servers do much work for each request, however little it carries. A thrifty batcher sends small
// batches to such a server one at a time, so that they are fewer and fuller. It does so only while the
// server is near or saturated, because waiting for the previous flight costs up to a round trip. At 5 ms,
// saving a third of the requests already makes a workflow about a tenth slower.
//
// The shortest recent flight serves as the measure of distance. The mean would also grow with the
// server's load, which is when saving requests matters most. Under a lasting load even the shortest flight
// is long. So a server is also spared if the mean is far above the shortest, because flights then mostly
// wait for each other, or for those of other clients.

const (
	// A server is near if its shortest flight takes less than nearFlight.
	nearFlight = 10 * time.Millisecond
	// A server is saturated if the mean flight takes more than saturatedFactor times the shortest.
	saturatedFactor = 2
	// worthARequest is how many items cost the server about as much as their request.
	worthARequest = 32
	// cheapFlights is how many connections to its file an rqlite node keeps. For each further one, it parses the schema again.
	cheapFlights = 2
	// quickestMemory is about how many flights it takes to forget a quick one.
	quickestMemory = 64
)

// BeThrifty makes the batcher thrifty. It sends batches one at a time only if at least minPending items are pending. Call
// it before the first item.
func (h bridge[T]) BeThrifty(minPending int) { h.b.thrifty, h.b.minThrifty = true, minPending }

// noteQuickest updates minDuration, which falls immediately and rises slowly.
func (c *class[T]) noteQuickest(took time.Duration) {
	if c.minDuration == 0 {
		c.minDuration = took
	}
	c.minDuration = min(took, c.minDuration+(took-c.minDuration)/quickestMemory)
}

// isSentSerially reports whether a batch with the given number of items must wait until its class has no other flight.
// Those have inFlight items.
func (b *Batcher[T]) isSentSerially(class, items, inFlight int) bool {
	c := &b.classes[class]
	isNear := c.minDuration > 0 && c.minDuration < nearFlight
	isSaturated := c.meanDuration > saturatedFactor*c.minDuration
	return b.thrifty && (isNear || isSaturated) && class == small && items < worthARequest && items+inFlight >= b.minThrifty
}

// wouldOnlyCompete reports whether a further flight of a group should wait until one has ended. A group's batches are
// small and soon full, so the gate alone would let them fill all slots of a server that is busy already.
func (b *Batcher[T]) wouldOnlyCompete(class int) bool {
	c := &b.classes[class]
	isGroup := b.groupOf != nil && class >= firstGroup
	isBusy := c.meanDuration > 0 && !c.hasSpareCapacity()
	if !b.thrifty || !isGroup || !isBusy {
		return false
	}
	timely := 0
	for _, f := range b.flights {
		if f.class == class && !f.isLate {
			timely++
		}
	}
	return timely >= cheapFlights
}
