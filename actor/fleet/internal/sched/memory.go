package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// Whatever is limited by a count is also limited in bytes, because an event or a state may have megabytes. Events and
// cached states are simply not kept beyond their limits, and are read again when their turn comes. Work in progress
// cannot be dropped, so each of its stages takes no more once it holds Config.StageBytes. An item of any size passes,
// since only what a stage already holds is compared with that limit.

// Cache is what one task of an execution leaves to the next.
type Cache struct {
	// State is the execution as it was last stored, or nil.
	State *store.Execution
	// Memo is what the executor has found out about that state.
	Memo string
	// LoadedBytes is the size of the stored document that the state keeps besides its current texts.
	LoadedBytes int
}

// overhead is about what an event or a state takes besides its text.
const itemOverhead = 1000

// StateSize returns the size of an execution's texts. x may be nil.
func StateSize(x *store.Execution) int {
	if x == nil {
		return 0
	}
	return len(x.Context.Raw()) + len(x.Children.Raw()) + len(x.History.Raw())
}

func (c Cache) size() int { return itemOverhead + StateSize(c.State) + c.LoadedBytes }

func (info eventInfo) size() int {
	if info.entry == nil {
		return 0
	}
	return itemOverhead + feed.SizeOf(info.entry)
}

// usage is a definition's part of the memory.
type memoryUsage struct {
	eventBytes, commitBytes int
	// stateSize is the size of its largest recent state. It stands for the states that are not loaded yet.
	stateSize int
}

// stateMemory is for about how many tasks the size of a state counts.
const stateSizeDecay = 1024

func (u *memoryUsage) recordStateSize(size int) {
	u.stateSize = max(size, u.stateSize-u.stateSize/stateSizeDecay)
}

func (c *Core) countEventBytes(m *mailbox, bytes int) {
	c.eventBytes += bytes
	m.slot.def.eventBytes += bytes
}

// batchesPerStage is how many of the largest batches of events make up Config.StageBytes.
const batchesPerStage = 8

// batchOf returns the most events that the next task of a mailbox may have.
func (c *Core) maxBatchOf(m *mailbox) int {
	fitting := c.cfg.StageBytes / batchesPerStage / max(1, int(m.largestEvent))
	return min(m.maxBatch, max(1, fitting))
}

// weigh returns what a task counts for that keeps its events and so many other bytes. It takes several tasks to fill a
// stage, so that a single commit which waits for a lock does not stop its definition.
func (c *Core) taskWeight(t *Task, bytes int) int {
	return min(bytes+len(t.Events)*int(t.mailbox.largestEvent), c.cfg.StageBytes/4)
}

// countCommit sets what a task counts for among the commits.
func (c *Core) setCommitWeight(t *Task, weight int) {
	c.commitBytes += weight - t.commitWeight
	t.Slot.def.commitBytes += weight - t.commitWeight
	t.commitWeight = weight
}

// hasRoomToCommit reports whether a definition may start a task, which will end in a commit. It may always use an equal
// share of the limits, so that the blocked commits of others do not stop it. That at most doubles the total.
func (c *Core) hasRoomToCommit(d *definition) bool {
	if c.pendingCommits < c.cfg.Commits && c.commitBytes < c.cfg.StageBytes {
		return true
	}
	shares := len(c.sortedDefinitions)
	return d.inState[committing] < c.cfg.Commits/shares && d.commitBytes < c.cfg.StageBytes/shares
}

// isWaiting reports whether a mailbox in this state has events, but no task.
func (s state) isWaiting() bool { return s >= blocked && s <= ready }

// trimState drops the cached state of a mailbox that begins to wait, if there is no room for it. Those that wait for a
// time leave some room to the executions that are busy.
func (c *Core) dropStateIfNoRoom(m *mailbox) {
	limit := c.cfg.CachedBytes
	if m.state == blocked {
		limit -= limit / 4
	}
	if c.waitingBytes+m.cache.size() > limit {
		m.statePriority = int8(min(max(m.cache.State.Priority, 0), Priorities-1))
		m.cache = Cache{}
	}
}

// runnable counts the mailboxes that only wait for a worker. Those at a gate do not count if events
// behind them could overtake: of other groups, or while a limit is reached.
func (d *definition) runnableCount() int {
	if d.Grouped || d.inState[throttled] > 0 {
		return d.inState[ready]
	}
	return d.inState[ready] + d.inState[queuedAtGate]
}

// active counts the mailboxes that make progress. Those that wait must not keep others out.
func (d *definition) activeCount() int { return d.runnableCount() + d.busyWorkers() + d.storingCount() }

// storing counts the tasks that have given their workers back.
func (d *definition) storingCount() int {
	return d.inState[committing] + d.inState[yielded] + d.inState[resuming]
}

// mailboxes counts those that have events.
func (d *definition) mailboxCount() (n int) {
	for _, count := range d.inState[blocked:] {
		n += count
	}
	return n
}

func (c *Core) room(d *definition) feed.Room {
	// Other definitions take turns between ids or groups, so an event far behind may be the next to run.
	startsInOrder := d.Job && !d.Grouped
	// Each priority gets a share of the starts, but the feed can only search for jobs that were sent with one above 0.
	// So all other unread jobs must have the priority of a job that is already waiting.
	hidesNoPriority := d.Priority == 0 && (d.readyQueues[0].len() > 0 || d.inState[ready] == 0)
	hasReadEnough := startsInOrder && hidesNoPriority && d.eventBytes >= c.cfg.StageBytes && d.runnableCount() >= c.maxConcurrent(d)
	busy := d.runnableCount() >= c.cfg.ReadAhead || hasReadEnough
	switch {
	case d.activeCount() >= c.cfg.Active, d.mailboxCount() >= c.cfg.Mailboxes, busy && c.eventBytes >= c.cfg.Bytes:
		return feed.Full
	case busy:
		return feed.Busy
	}
	return feed.Plenty
}

// shed brings memory back within its limits.
func (c *Core) enforceMemoryLimits() {
	for c.idleMailboxes.len > c.cfg.Cached || c.idleMailboxes.len > 0 && c.cachedBytes+c.waitingBytes > c.cfg.CachedBytes {
		c.dropMailbox(c.idleMailboxes.first)
	}
	for _, d := range c.toThrottle {
		d.awaitsThrottle = false
		c.feed.Throttle(d.Name)
		if d.mailboxCount() >= c.cfg.Mailboxes {
			c.emit(Effect{Action: ReportOverflow, Text: d.Name})
		}
	}
	c.toThrottle = c.toThrottle[:0]
}
