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

// noLevel is the result of a search that has found no level.
const noLevel = -1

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

// level returns the level at which a mailbox without a task competes. That is cleanupLevel if its execution is closing.
// Otherwise it is the priority that its events have set. If they have set none, it is the higher of the definition's
// priority and the priority in the execution's state.
func (m *mailbox) level() int {
	if m.ending == Closing {
		return cleanupLevel
	}
	level := m.slot.def.Priority + int(m.priorityOffset)
	isSetByEvents := m.priorityOffset != 0
	if isSetByEvents {
		return level
	}
	if cached := m.cache.State; cached != nil {
		return min(max(level, cached.Priority), Priorities-1)
	}
	// statePriority keeps the priority of a state that was dropped from the cache.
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
	ungatedWentLast bool // the last call of chooseNext preferred an ungated mailbox
}

func (q *readyQueue) len() int {
	return len(q.resuming) + q.prefetched.len + q.ungated.len + q.gated.len
}

// chooseNext returns the mailbox that gets the next worker, without removing it. Resuming tasks go first. After them,
// gated and ungated mailboxes alternate, because the head of a gate stands for a whole queue. Choosing advances that
// alternation, so chooseNext must be called only once for each turn.
func (q *readyQueue) chooseNext() *mailbox {
	if len(q.resuming) > 0 {
		return q.resuming[0]
	}
	ungated := cmp.Or(q.prefetched.first, q.ungated.first)
	// The preference flips even if only one kind of mailbox is waiting.
	prefersUngated := !q.ungatedWentLast
	q.ungatedWentLast = prefersUngated
	if prefersUngated {
		return cmp.Or(ungated, q.gated.first)
	}
	return cmp.Or(q.gated.first, ungated)
}

// pickNextMailbox returns the mailbox that gets the next worker, or nil if none can start. It charges the turn to that
// mailbox's level and definition.
func (c *Core) pickNextMailbox() *mailbox {
	best, bestIndex, competingLevels := c.findNearestPriority()
	// A cleanup goes before all priorities, unless the last turn was a cleanup's too and other work can start.
	cleanupIndex, canStartCleanup := c.pruneAndFindStartable(cleanupLevel)
	if canStartCleanup && (best == noLevel || !c.cleanupWentLast) {
		return c.takeTurn(cleanupLevel, cleanupIndex)
	}
	if best == noLevel {
		return nil
	}
	// A definition that has reached its maximum of workers divides them among its priorities by turnDistance, which all
	// definitions share. Other definitions keep starting while it waits, and charging those starts would distort its
	// shares. So meanwhile a start is charged only if it has won against another priority.
	isFreeOfCharge := competingLevels == 1 && c.hasFullDefinition()
	if !isFreeOfCharge {
		c.chargePriority(best)
	}
	return c.takeTurn(best, bestIndex)
}

// findNearestPriority returns the priority whose turn is nearest among those that can start a mailbox, or noLevel. It
// also returns the index of the definition that goes next in that priority's rotation, and how many priorities can
// start a mailbox.
func (c *Core) findNearestPriority() (best, bestIndex, competingLevels int) {
	best = noLevel
	for level := Priorities - 1; level >= 0; level-- {
		index, canStart := c.pruneAndFindStartable(level)
		if !canStart {
			continue
		}
		competingLevels++
		if best == noLevel || c.turnDistance[level] < c.turnDistance[best] {
			best, bestIndex = level, index
		}
	}
	return best, bestIndex, competingLevels
}

// chargePriority records that the given priority has its turn. The turns of all priorities come nearer by the distance
// to this turn, and the given priority's next turn is then one stride away.
func (f *fairness) chargePriority(started int) {
	advance := f.turnDistance[started]
	for level := range f.turnDistance {
		// The distance stops at 0, so a priority without work does not save up turns.
		f.turnDistance[level] = max(0, f.turnDistance[level]-advance)
	}
	f.turnDistance[started] = stride(started)
}

// hasFullDefinition reports whether a definition with ready mailboxes is using all the workers that it may have.
func (c *Core) hasFullDefinition() bool {
	for _, rotation := range c.rotations[:] {
		if slices.ContainsFunc(rotation, (*definition).isFull) {
			return true
		}
	}
	return false
}

// pruneAndFindStartable removes the definitions without a ready mailbox from a level's rotation. It then returns the
// index of the first remaining definition that can start a mailbox.
func (c *Core) pruneAndFindStartable(level int) (index int, found bool) {
	if len(c.rotations[level]) == 0 {
		return 0, false
	}
	hasNoneReady := func(d *definition) bool { return d.readyQueues[level].len() == 0 }
	c.rotations[level] = slices.DeleteFunc(c.rotations[level], hasNoneReady)
	index = slices.IndexFunc(c.rotations[level], c.mayStart)
	return index, index >= 0
}

// takeTurn moves the definition at index to the end of a level's rotation, and returns its next mailbox. In the shared
// queue it sorts the mailboxes first, so that all processes choose the oldest.
func (c *Core) takeTurn(level, index int) *mailbox {
	d := c.rotations[level][index]
	others := slices.Delete(c.rotations[level], index, index+1)
	c.rotations[level] = append(others, d)
	// pickNextMailbox uses this to give cleanups only every other turn while other work waits.
	c.cleanupWentLast = level == cleanupLevel
	if !c.usesSharedQueue(d) {
		return d.readyQueues[level].chooseNext()
	}
	d.readyQueues[level].sort()
	m := d.readyQueues[level].chooseNext()
	if g := m.gate; g != nil {
		c.sortGate(g) // This may make an older mailbox the head in place of m.
		return g.head
	}
	return m
}

// stride returns how far a turn postpones the next turn of a priority. It halves with each higher priority.
func stride(level int) int { return 1 << (Priorities - 1 - level) }

// returnTurn gives a turn back to a definition that could not use it. It takes back the stride that chargePriority
// added to the level's distance, and moves d to the front of the rotation, from which takeTurn had moved it to the end.
func (f *fairness) returnTurn(d *definition, level int) {
	if level != cleanupLevel { // Cleanups have no distance.
		f.turnDistance[level] = max(0, f.turnDistance[level]-stride(level))
	}
	// There is nothing to move if d is already first, or has left the rotation.
	if index := slices.Index(f.rotations[level], d); index > 0 {
		others := slices.Delete(f.rotations[level], index, index+1)
		f.rotations[level] = slices.Insert(others, 0, d)
	}
}

// mayStart reports whether d can start a mailbox now. It needs a worker and room for a commit, and must not be waiting
// for a poll for offers.
func (c *Core) mayStart(d *definition) bool {
	return c.hasWorker(d) && c.hasRoomToCommit(d) && !c.awaitsOfferPoll(d)
}

// awaitsOfferPoll reports whether d must start nothing for now, because a poll for offers may find an older event.
func (c *Core) awaitsOfferPoll(d *definition) bool {
	return c.isPollingOffers() && c.usesSharedQueue(d)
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
	if d.hasWorkerLimit() {
		most = d.Workers
	}
	if d.hasWindow() {
		most = min(most, d.window)
	}
	return most
}

// hasWorkerLimit reports whether the definition's own concurrency limits its workers.
func (d *definition) hasWorkerLimit() bool { return d.Workers > 0 }

// isFull reports whether the definition uses all the workers that it may have.
func (d *definition) isFull() bool { return d.busyWorkers() >= d.maxWorkers() }

// busyWorkers returns the number of workers that the definition's mailboxes occupy.
func (d *definition) busyWorkers() int {
	return d.inState[requestingPermit] + d.inState[preparing] + d.inState[running]
}
