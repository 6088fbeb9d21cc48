package sched

import (
	"cmp"
	"math"
	"slices"

	"github.com/quorate/quorate/internal/sql/inboxrow"
)

// This file chooses the mailbox that gets the next free worker, in three steps:
//
//  1. It chooses a level by stride scheduling: each priority gets twice as many starts as the one below, so none
//     starves. Cleanups get every other start.
//  2. The definitions at that level take turns, so that none waits behind the backlog of another.
//  3. The definition's readyQueue supplies the mailbox.

// Priorities is the number of priorities. A higher one is more urgent.
const Priorities = inboxrow.MaxPriority + 1

// fairness is the Core's state for dividing workers among levels and definitions.
type fairness struct {
	// rotations holds, for each level, the definitions with ready mailboxes in the order of their turns. A definition
	// whose queue has become empty stays until pruneAndFindStartable removes it.
	rotations [cleanupLevel + 1][]*definition
	// turnDistance is how far away the next turn of each priority is. The nearest priority goes next, and the higher
	// one wins a tie.
	turnDistance [Priorities]int
	// cleanupWentLast is true if the last turn went to cleanupLevel.
	cleanupWentLast bool
}

// level returns the level at which a mailbox without a task competes. If the events do not change the definition's
// priority, which is so if priorityOffset is 0, the priority in the execution's state can raise it.
func (m *mailbox) level() int {
	if m.ending == Closing {
		return cleanupLevel
	}
	level := m.slot.def.Priority + int(m.priorityOffset)
	if m.priorityOffset != 0 {
		return level
	}
	if x := m.cache.State; x != nil {
		return min(max(level, x.Priority), Priorities-1)
	}
	return max(level, int(m.statePriority))
}

// readyQueueToJoin returns the ready queue of d at a level, and makes sure that d is in that level's rotation.
func (f *fairness) readyQueueToJoin(d *definition, level int) *readyQueue {
	if d.readyQueues[level].len() == 0 && !slices.Contains(f.rotations[level], d) {
		f.rotations[level] = append(f.rotations[level], d)
	}
	return &d.readyQueues[level]
}

// enqueue adds a ready mailbox to the ready queue of its definition and level.
func (f *fairness) enqueue(m *mailbox) {
	q := f.readyQueueToJoin(m.slot.def, m.level())
	if m.gate == nil {
		q.ungated.pushRanked(m)
	} else {
		q.gated.pushRanked(m)
	}
}

// enqueueResuming adds a mailbox whose task has yielded, and now needs a worker again, to its ready queue.
func (f *fairness) enqueueResuming(m *mailbox) {
	q := f.readyQueueToJoin(m.slot.def, m.task.level)
	q.resuming = append(q.resuming, m)
}

// dequeueResuming undoes enqueueResuming.
func (*fairness) dequeueResuming(m *mailbox) {
	q := &m.slot.def.readyQueues[m.task.level]
	// This is the usual case, and it needs no copying.
	if q.resuming[0] == m {
		q.resuming[0] = nil
		q.resuming = q.resuming[1:]
		return
	}
	q.resuming = slices.DeleteFunc(q.resuming, func(other *mailbox) bool { return other == m })
}

// readyQueue holds the mailboxes of one definition and level that wait for a worker.
type readyQueue struct {
	// resuming holds the mailboxes whose tasks have yielded. It is a slice because a mailbox can be in only one list,
	// and these are in definition.withTask.
	resuming []*mailbox
	// prefetched and ungated hold the mailboxes that need no permit. prefetchReady moves the first ones from ungated to
	// prefetched.
	prefetched, ungated list
	// gated holds the heads of gates.
	gated           list
	ungatedWentLast bool
}

func (q *readyQueue) len() int {
	return len(q.resuming) + q.prefetched.len + q.ungated.len + q.gated.len
}

// chooseNext returns the mailbox that gets the next worker, without removing it. Resuming tasks go first. After them, gated
// and ungated mailboxes alternate, because the head of a gate stands for a whole queue.
func (q *readyQueue) chooseNext() *mailbox {
	if len(q.resuming) > 0 {
		return q.resuming[0]
	}
	ungated := cmp.Or(q.prefetched.first, q.ungated.first)
	// Each call prefers the other kind of mailbox than the previous call did, if one of that kind is waiting.
	if q.ungatedWentLast = !q.ungatedWentLast; q.ungatedWentLast {
		return cmp.Or(ungated, q.gated.first)
	}
	return cmp.Or(q.gated.first, ungated)
}

// pickNextMailbox returns the mailbox that gets the next worker, or nil if none can start. It charges the turn to that
// mailbox's level and definition.
func (c *Core) pickNextMailbox() *mailbox {
	best, bestAt, competingLevels := -1, 0, 0
	for level := Priorities - 1; level >= 0; level-- {
		at := c.pruneAndFindStartable(level)
		if at < 0 {
			continue
		}
		competingLevels++
		if best < 0 || c.turnDistance[level] < c.turnDistance[best] {
			best, bestAt = level, at
		}
	}
	// A cleanup goes before all priorities, unless the last turn was a cleanup's too and other work can start.
	if at := c.pruneAndFindStartable(cleanupLevel); at >= 0 && (best < 0 || !c.cleanupWentLast) {
		return c.takeTurn(cleanupLevel, at)
	}
	if best < 0 {
		return nil
	}
	// A start without competition is not charged while a definition is full. That definition divides its own workers by
	// the same distances, and the starts of other definitions would distort them.
	if competingLevels == 1 && c.hasFullDefinition() {
		return c.takeTurn(best, bestAt)
	}
	advance := c.turnDistance[best]
	for level := range c.turnDistance {
		// The distance stops at 0, so a priority without work does not save up turns.
		c.turnDistance[level] = max(0, c.turnDistance[level]-advance)
	}
	c.turnDistance[best] = stride(best)
	return c.takeTurn(best, bestAt)
}

// hasFullDefinition reports whether a definition with ready mailboxes is using all the workers that it may have.
func (c *Core) hasFullDefinition() bool {
	return slices.ContainsFunc(c.rotations[:], func(rotation []*definition) bool { return slices.ContainsFunc(rotation, (*definition).isFull) })
}

// pruneAndFindStartable returns the index of the first definition in a level's rotation that can start a mailbox, or -1. It
// also removes the definitions that have no ready mailbox at that level.
func (c *Core) pruneAndFindStartable(level int) int {
	if len(c.rotations[level]) == 0 {
		return -1
	}
	c.rotations[level] = slices.DeleteFunc(c.rotations[level], func(d *definition) bool { return d.readyQueues[level].len() == 0 })
	return slices.IndexFunc(c.rotations[level], c.mayStart)
}

// takeTurn moves the definition at index at to the end of a level's rotation, and returns its next mailbox. In the
// shared queue it sorts the mailboxes first, so that all processes choose the oldest.
func (c *Core) takeTurn(level, at int) *mailbox {
	d := c.rotations[level][at]
	c.rotations[level] = append(slices.Delete(c.rotations[level], at, at+1), d)
	c.cleanupWentLast = level == cleanupLevel
	if !c.usesSharedQueue(d) {
		return d.readyQueues[level].chooseNext()
	}
	d.readyQueues[level].sort()
	m := d.readyQueues[level].chooseNext()
	if g := m.gate; g != nil {
		c.sortGate(g)
		return g.head
	}
	return m
}

// stride returns how far a turn postpones the next turn of a priority. It halves with each higher priority.
func stride(level int) int { return 1 << (Priorities - 1 - level) }

// returnTurn undoes takeTurn for a definition that could not use its turn.
func (f *fairness) returnTurn(d *definition, level int) {
	if level < Priorities {
		f.turnDistance[level] = max(0, f.turnDistance[level]-stride(level))
	}
	if at := slices.Index(f.rotations[level], d); at > 0 {
		f.rotations[level] = slices.Insert(slices.Delete(f.rotations[level], at, at+1), 0, d)
	}
}

// mayStart reports whether d can start a mailbox now. It needs a worker and room for a commit, and must not be waiting
// for a poll for offers.
func (c *Core) mayStart(d *definition) bool {
	return c.hasWorker(d) && c.hasRoomToCommit(d) && !(c.isPollingOffers() && c.usesSharedQueue(d))
}

// hasWorker reports whether both the process's limit and the definition's limit allow d another worker.
func (c *Core) hasWorker(d *definition) bool {
	processHasRoom := d.OwnWorkers || c.busyWorkers < c.cfg.Workers
	return processHasRoom && !d.isFull()
}

// maxWorkers returns how many workers d may have at the moment, given its concurrency and its CPU window. It ignores
// the process's limit.
func (d *definition) maxWorkers() int {
	most := math.MaxInt
	if d.Workers > 0 {
		most = d.Workers
	}
	if d.window > 0 {
		most = min(most, d.window)
	}
	return most
}

// isFull reports whether the definition uses all the workers that it may have.
func (d *definition) isFull() bool { return d.busyWorkers() >= d.maxWorkers() }

// busyWorkers returns the number of workers that the definition's mailboxes occupy.
func (d *definition) busyWorkers() int {
	return d.inState[requestingPermit] + d.inState[preparing] + d.inState[running]
}
