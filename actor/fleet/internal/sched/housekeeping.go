package sched

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// An event that only ends work should not have to queue behind work. Wake events, requests to cancel, and the events
// that a cancelled execution leaves behind usually run no application code, but only the executor can tell. They are
// therefore first tried in a housekeeping task, which has no worker and no permits, and stops before any application
// code.
//
// A cleanup that does run code competes at cleanupLevel, above all priorities. So do OnFailure and the later turns of a
// run that compensates. That level gets at most every other worker or permit while other work waits, so that cancelling
// a backlog does not stop urgent work.

// Ending is what a task has found out about the end of its execution.
type Ending uint8

// The values of Ending.
const (
	EndingUnknown Ending = iota
	NotEnding
	Closing // the execution was asked to end, and needs a worker for its cleanup
	Ended   // the execution was cancelled, probably together with its waiting events
)

const (
	// cleanupLevel is the level at which cleanups compete. The levels below it are the priorities.
	cleanupLevel         = Priorities
	maxHousekeepingTasks = 256
)

// isCleanup reports whether the row alone shows that its event is a cleanup. That is true of an event that goes to
// OnFailure, and of a delegated request to cancel, since such a request is delegated only if it needs a worker.
func isCleanup(e *store.InboxEntry) bool {
	goesToOnFailure := e.ExhaustedAfter > 0
	isDelegatedCancel := e.Passed && e.Event.Kind == inboxrow.CancelKind
	return goesToOnFailure || isDelegatedCancel
}

// housekeepingState is the Core's state for tasks without a worker.
type housekeepingState struct {
	waiting list // the mailboxes in the state awaitingHousekeeping
	running int  // the number of tasks without a worker, including offers and recalls
	bytes   int  // the sum of Task.housekeepingWeight
}

// qualifiesForHousekeeping reports whether the first event of m should be tried in a housekeeping task. That applies to
// wake events, requests to cancel, and all events of a cancelled execution, with the three exceptions below.
func (m *mailbox) qualifiesForHousekeeping(firstEvent *item) bool {
	onlyEndsWork := isWakeOrCancel(firstEvent.Class) || m.ending == Ended
	// The hold NeedsWorker shows that an earlier task has already tried the event, and found that it runs code.
	if !onlyEndsWork || m.hold.isFor(NeedsWorker, firstEvent.Seq) {
		return false
	}
	// An event with a crash score is left to an ordinary task, which records its start.
	if firstEvent.Value.crashScore > 0 {
		return false
	}
	// A housekeeping task gains nothing for a publisher, which does not wait for the process's workers.
	return !m.slot.def.OwnWorkers
}

// wouldWait reports whether the first event of m would have to wait for a worker or a permit in order to run code.
func (c *Core) wouldWait(m *mailbox) bool {
	return c.firstEventLacksPermit(m) || !c.hasWorker(m.slot.def)
}

// firstEventLacksPermit reports whether the first event of m needs a permit from a pool that has none free.
func (c *Core) firstEventLacksPermit(m *mailbox) bool {
	firstEvent := m.events.Head()
	if firstEvent == nil || firstEvent.Value.needs == nil {
		return false
	}
	// A pool that does not exist yet has not been asked for permits, and does not count as lacking them.
	for _, key := range firstEvent.Value.needs.Keys {
		if p := c.pools[key]; p != nil && p.free(c.now) == 0 {
			return true
		}
	}
	return false
}

// mayStartHousekeeping reports whether a mailbox waits for a housekeeping task, and the limits allow another one.
func (c *Core) mayStartHousekeeping() bool {
	h := &c.housekeeping
	if h.waiting.len == 0 {
		return false
	}
	stageHasRoom := h.running < maxHousekeepingTasks && h.bytes < c.cfg.StageBytes
	// A housekeeping task ends in a commit too, so it also needs room among the pending commits.
	return stageHasRoom && c.pendingCommits < c.cfg.Commits
}

// startHousekeeping starts a housekeeping task for the first events of m, unless m no longer qualifies for one.
func (c *Core) startHousekeeping(m *mailbox) {
	// The clock may have been adjusted since m began to wait, so that its first event is no longer due.
	c.updateState(m)
	if m.state != awaitingHousekeeping {
		return
	}
	t := c.newTask(m, c.maxBatchOf(m))
	t.Housekeeping = true
	// The state is not loaded yet, so the definition's estimate stands in for its size. endTask subtracts the weight.
	t.housekeepingWeight = c.taskWeight(t, m.slot.def.stateSize)
	c.housekeeping.bytes += t.housekeepingWeight
	c.launch(t, housekeeping)
}
