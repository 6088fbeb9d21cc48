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
	if !info.hasRow() {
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

// maxBatchOf returns the maximum number of events in the next task of m. That is m.maxBatch, or fewer if the events are
// so large that they would take more than a batch's share of Config.StageBytes.
func (c *Core) maxBatchOf(m *mailbox) int {
	bytesPerBatch := c.cfg.StageBytes / batchesPerStage
	bytesPerEvent := max(1, int(m.largestEvent))         // This is the divisor, so it must not be 0.
	eventsThatFit := max(1, bytesPerBatch/bytesPerEvent) // An event of any size must be able to run.
	return min(m.maxBatch, eventsThatFit)
}

// taskWeight estimates how many bytes t adds to a stage: the size of its events, each taken to be as large as the
// mailbox's largest, plus otherBytes. The result is capped at a quarter of Config.StageBytes. Without the cap, one
// large commit that waits for a database lock could fill the stage and stop its definition.
func (c *Core) taskWeight(t *Task, otherBytes int) int {
	eventBytes := len(t.Events) * int(t.mailbox.largestEvent)
	return min(otherBytes+eventBytes, c.cfg.StageBytes/4)
}

// setCommitWeight sets how many bytes t counts for among the pending commits.
func (c *Core) setCommitWeight(t *Task, weight int) {
	c.commitBytes += weight - t.commitWeight
	t.Slot.def.commitBytes += weight - t.commitWeight
	t.commitWeight = weight
}

// hasRoomToCommit reports whether the limits on pending commits let d start another task, which will end in a commit.
// If the process has reached a limit, d may still use its equal share of that limit, so that the blocked commits of
// other definitions do not stop d. All shares together add up to the limit, so the total at most doubles.
func (c *Core) hasRoomToCommit(d *definition) bool {
	if c.pendingCommits < c.cfg.Commits && c.commitBytes < c.cfg.StageBytes {
		return true
	}
	shares := len(c.sortedDefinitions)
	return d.inState[committing] < c.cfg.Commits/shares && d.commitBytes < c.cfg.StageBytes/shares
}

// isWaiting reports whether a mailbox in this state has events, but no task.
func (s state) isWaiting() bool { return s >= blocked && s <= ready }

// dropStateIfNoRoom drops the cached state of m, which begins to wait, if the states of the waiting mailboxes would
// otherwise exceed Config.CachedBytes. Idle mailboxes do not count, because enforceMemoryLimits evicts them to make
// room. A blocked mailbox gets only three quarters of the limit, which leaves room for those that can run soon. m must
// have a cached state.
func (c *Core) dropStateIfNoRoom(m *mailbox) {
	limit := c.cfg.CachedBytes
	if m.state == blocked {
		limit -= limit / 4
	}
	if c.waitingBytes+m.cache.size() > limit {
		// The state's priority is kept, because it determines the queue in which the mailbox waits.
		m.statePriority = int8(min(max(m.cache.State.Priority, 0), Priorities-1))
		m.cache = Cache{}
	}
}

// runnableCount returns the number of mailboxes that can be expected to run before any unread event. The feed slows
// down when there are enough of them: see room.
//
// Mailboxes that are queued at a gate normally count. They do not if the definition has groups or a limit is reached,
// because an unread event could then run before them, and the feed must keep reading to find it.
func (d *definition) runnableCount() int {
	isLimitReached := d.inState[throttled] > 0
	if d.Grouped || isLimitReached {
		return d.inState[ready]
	}
	return d.inState[ready] + d.inState[queuedAtGate]
}

// activeCount returns the number of mailboxes that are making progress. Blocked and throttled mailboxes do not count,
// so that they do not keep other events from being read.
func (d *definition) activeCount() int { return d.runnableCount() + d.busyWorkers() + d.storingCount() }

// storingCount returns the number of tasks that have given up their workers to wait for a commit. That is either the
// task's final commit, or one for which it has yielded in the middle of a handler.
func (d *definition) storingCount() int {
	return d.inState[committing] + d.inState[yielded] + d.inState[resuming]
}

// mailboxCount returns the number of the definition's mailboxes that are not idle.
func (d *definition) mailboxCount() (n int) {
	for _, count := range d.inState[idle+1:] {
		n += count
	}
	return n
}

// room tells the feed how eagerly it may read the events of d. With Plenty it reads freely. With Busy, enough mailboxes
// can run, and it reads a backlog only as fast as events are handled. With Supplied or Full it leaves even new events
// in the database. A lack of memory alone never stops the feed, because a definition with too little to do must still get
// events, if necessary without their rows.
func (c *Core) room(d *definition) feed.Room {
	hasReadEnough := d.runnableCount() >= c.cfg.ReadAhead || c.mayStopReadingEarly(d)
	hasTooManyMailboxes := d.activeCount() >= c.cfg.Active || d.mailboxCount() >= c.cfg.Mailboxes
	isOutOfMemory := c.eventBytes >= c.cfg.Bytes
	switch {
	case hasTooManyMailboxes, hasReadEnough && isOutOfMemory:
		return feed.Full
	case hasReadEnough && c.hasNextJobsInMemory(d):
		return feed.Supplied
	case hasReadEnough:
		return feed.Busy
	}
	return feed.Plenty
}

// mayStopReadingEarly reports whether the feed has read enough events of d even if fewer than Config.ReadAhead
// mailboxes can run, because the events are large.
func (c *Core) mayStopReadingEarly(d *definition) bool {
	return d.eventBytes >= c.cfg.StageBytes/2 && c.hasNextJobsInMemory(d)
}

// hasNextJobsInMemory reports whether the events of d in memory can keep the workers busy, and no unread event could be
// the next to run.
func (c *Core) hasNextJobsInMemory(d *definition) bool {
	// Only jobs without groups start in the order of the inbox. Other definitions take turns between ids or groups, so
	// an event far behind may be the next to run.
	startsInOrder := d.Job && !d.Grouped
	if !startsInOrder {
		return false
	}
	// Each priority gets a share of the starts, so an unread job may be next if no job of its priority is ready. The
	// feed searches the backlog separately for jobs that were sent with a priority above the lowest. All other jobs
	// have the definition's priority. They may stay unread only if that is the lowest priority, and either a job of
	// that priority is ready or no job is ready at all.
	const lowestPriority = 0
	if d.Priority != lowestPriority {
		return false
	}
	onlyHigherAreReady := d.inState[ready] > 0 && d.readyQueues[lowestPriority].len() == 0
	if onlyHigherAreReady {
		return false
	}
	canKeepWorkersBusy := d.runnableCount() >= c.maxConcurrent(d)
	return canKeepWorkersBusy
}

// mustEvictIdleMailbox reports whether the cache is too large, and has an idle mailbox that can be dropped.
func (c *Core) mustEvictIdleMailbox() bool {
	hasTooMany := c.idleMailboxes.len > c.cfg.Cached
	hasTooManyBytes := c.cachedBytes+c.waitingBytes > c.cfg.CachedBytes
	return hasTooMany || hasTooManyBytes && c.idleMailboxes.len > 0
}

// enforceMemoryLimits evicts the least recently used idle mailboxes while the cache is too large, and tells the feed to
// stop reading the definitions that are full.
func (c *Core) enforceMemoryLimits() {
	for c.mustEvictIdleMailbox() {
		c.dropMailbox(c.idleMailboxes.first)
	}
	c.throttleFullDefinitions()
}

// throttleFullDefinitions tells the feed to leave new events in the database for each definition that
// planThrottleIfFull has found full. It also reports those that have reached Config.Mailboxes to the driver.
func (c *Core) throttleFullDefinitions() {
	for _, d := range c.toThrottle {
		d.awaitsThrottle = false
		c.feed.Throttle(d.Name)
		if d.mailboxCount() >= c.cfg.Mailboxes {
			c.emit(Effect{Action: ReportOverflow, Text: d.Name})
		}
	}
	c.toThrottle = c.toThrottle[:0]
}
