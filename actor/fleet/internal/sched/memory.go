package sched

import (
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/store"
)

// An event or a state may be megabytes in size, so everything that is limited by a count is also limited in bytes.
// Events and cached states beyond their limits are dropped from memory, and read again when a task needs them.
//
// Work in progress cannot be dropped. Instead, each of its stages accepts nothing more once it holds Config.StageBytes.
// Only what a stage already holds is compared with that limit, so an item of any size can pass.

// Cache is what one task of an execution leaves to the next.
type Cache struct {
	// State is the execution as it was last stored, or nil.
	State *store.Execution
	// Memo is what the executor has found out about that state.
	Memo string
	// LoadedBytes is the size of the stored document that the state keeps besides its current texts.
	LoadedBytes int
}

// itemOverhead is about how many bytes an event or a state occupies in addition to its text.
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

// memoryUsage counts the memory of one definition.
type memoryUsage struct {
	eventBytes, commitBytes int
	// stateSize is the size of the definition's largest recent state. It is the estimate for states that are not loaded
	// yet.
	stateSize int
}

// stateSizeDecay is about the number of samples after which a large state stops dominating stateSize.
const stateSizeDecay = 1024

// recordStateSize updates stateSize, which rises to a larger sample at once and decays slowly.
func (u *memoryUsage) recordStateSize(size int) {
	u.stateSize = max(size, u.stateSize-u.stateSize/stateSizeDecay)
}

// countEventBytes adds bytes, which may be negative, to the event memory of the process and of m's definition.
func (c *Core) countEventBytes(m *mailbox, bytes int) {
	c.eventBytes += bytes
	m.slot.def.eventBytes += bytes
}

// batchesPerStage limits the size of a task's events: this many full batches fit into Config.StageBytes.
const batchesPerStage = 8

// maxBatchOf returns the maximum number of events in the next task of m. It is lower if the events are large.
func (c *Core) maxBatchOf(m *mailbox) int {
	fitting := c.cfg.StageBytes / batchesPerStage / max(1, int(m.largestEvent))
	return min(m.maxBatch, max(1, fitting))
}

// taskWeight returns how many bytes t counts for in a stage, if it keeps its events and the given number of other
// bytes. The weight is at most a quarter of a stage, so that a single commit that waits for a lock does not stop its
// definition.
func (c *Core) taskWeight(t *Task, bytes int) int {
	return min(bytes+len(t.Events)*int(t.mailbox.largestEvent), c.cfg.StageBytes/4)
}

// setCommitWeight sets how many bytes t counts for among the pending commits.
func (c *Core) setCommitWeight(t *Task, weight int) {
	c.commitBytes += weight - t.commitWeight
	t.Slot.def.commitBytes += weight - t.commitWeight
	t.commitWeight = weight
}

// hasRoomToCommit reports whether d may start another task, given that the task will end in a commit. A definition may
// always use an equal share of the limits, so that the blocked commits of other definitions do not stop it. That at
// most doubles the total.
func (c *Core) hasRoomToCommit(d *definition) bool {
	if c.pendingCommits < c.cfg.Commits && c.commitBytes < c.cfg.StageBytes {
		return true
	}
	shares := len(c.sortedDefinitions)
	return d.inState[committing] < c.cfg.Commits/shares && d.commitBytes < c.cfg.StageBytes/shares
}

// isWaiting reports whether a mailbox in this state has events, but no task.
func (s state) isWaiting() bool { return s >= blocked && s <= ready }

// dropStateIfNoRoom drops the cached state of a mailbox that begins to wait, if the cache is full. Blocked mailboxes
// may fill only three quarters of the cache, which leaves room for the executions that are busy.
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

// runnableCount returns the number of mailboxes that wait only for a worker. Mailboxes queued at a gate do not count if
// the definition has groups or a limit is reached, because unread events could then run before them.
func (d *definition) runnableCount() int {
	if d.Grouped || d.inState[throttled] > 0 {
		return d.inState[ready]
	}
	return d.inState[ready] + d.inState[queuedAtGate]
}

// activeCount returns the number of mailboxes that are making progress. Blocked and throttled mailboxes do not count,
// so that they do not keep other events from being read.
func (d *definition) activeCount() int { return d.runnableCount() + d.busyWorkers() + d.storingCount() }

// storingCount returns the number of tasks that have given up their workers for a commit.
func (d *definition) storingCount() int {
	return d.inState[committing] + d.inState[yielded] + d.inState[resuming]
}

// mailboxCount returns the number of the definition's mailboxes that are not idle.
func (d *definition) mailboxCount() (n int) {
	for _, count := range d.inState[blocked:] {
		n += count
	}
	return n
}

// room tells the feed how many more events of d it may read.
//
// A backlog is normally read until Config.ReadAhead mailboxes are runnable. With large events, reading stops earlier,
// at Config.StageBytes, but only if no unread event could be the next to run.
func (c *Core) room(d *definition) feed.Room {
	// Only jobs without groups start in the order of the inbox. Other definitions take turns between ids or groups, so
	// an event far behind may be the next to run.
	startsInOrder := d.Job && !d.Grouped
	// Each priority gets a share of the starts, but the feed can only search for jobs that were sent with one above 0.
	// All other unread jobs have priority 0 if the definition has. They can stay unread if a job of priority 0 is
	// already ready, or if no job is ready at all.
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

// enforceMemoryLimits evicts the least recently used idle mailboxes while the cache is too large, and tells the feed to
// stop reading the definitions that are full.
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
