package actor

import (
	"github.com/quorate/quorate/batcher"
	"github.com/quorate/quorate/store"
)

// LaneStats is a snapshot of one of the store's queues. In its fields, an item is an operation and a batch is
// a database request.
type LaneStats = batcher.Stats

// Stats is a snapshot of a store's queues and counters.
type Stats struct {
	// Writes describes the queue of commits and other writes. Reads describes the queued loads, including those of updates and
	// transactions. Scans describes the queue of List calls and other reads of many rows.
	Writes, Reads, Scans LaneStats
	// Updates is the number of transactions, updates and removals whose futures have not resolved.
	Updates int
	// Caches adds up the store's open caches. Its Age is that of the oldest, and its Requests include those of closed ones.
	Caches CacheStats
	// Outcomes counts what happened to writes.
	Outcomes store.Stats
}

// Stats returns a snapshot of the queues and counters.
func (s *Store) Stats() Stats {
	outcomes := s.st.Stats()
	outcomes.Conflicts += s.commits.skippedConflicts.Load()
	return Stats{
		Writes:   s.commits.batcher.Stats(),
		Reads:    s.loadStats(),
		Scans:    s.scans.stats(),
		Updates:  len(s.updates.room),
		Caches:   s.watchers.records.caches.stats(),
		Outcomes: outcomes,
	}
}

// loadStats adds up the queues that load executions.
func (c *core) loadStats() (sum LaneStats) {
	for _, queue := range c.readQueues() {
		if queue == c.scans {
			continue
		}
		s := queue.stats()
		sum.Queued += s.Queued
		sum.InFlight += s.InFlight
		sum.PendingBytes += s.PendingBytes
		sum.Flights += s.Flights
		sum.Waiting += s.Waiting
		sum.Items += s.Items
		sum.Batches += s.Batches
		sum.Bytes += s.Bytes
		sum.Largest = max(sum.Largest, s.Largest)
		sum.Rejected += s.Rejected
		sum.Dropped += s.Dropped
	}
	return sum
}
