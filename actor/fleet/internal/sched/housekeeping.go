package sched

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// What only ends work does not queue behind work. A wake event, a request to cancel and the events that a cancelled
// execution has left mostly run no code of the application, but only the executor can tell. So they are first tried in
// an errand, which has neither a worker nor permits, and stops before any such code.
//
// A cleanup that does run code goes before all priorities, and so do OnFailure and the later turns of a run that
// compensates. Those get every other worker or permit at most, so that cancelling a backlog does not stop urgent work.

// Ending is what a task has found out about the end of its execution.
type Ending uint8

// The findings.
const (
	EndingUnknown Ending = iota
	NotEnding
	Closing // it was asked to end, and needs a worker for that
	Ended   // it was cancelled, probably with the events that wait
)

const (
	// closingLevel is where the mailboxes compete that are closing.
	cleanupLevel         = Priorities
	maxHousekeepingTasks = 256
)

// isCleanup reports whether a row shows that by itself. A request to cancel is delegated only if it needs a worker.
func isCleanup(e *store.InboxEntry) bool {
	return e.ExhaustedAfter > 0 || e.Passed && e.Event.Kind == inboxrow.CancelKind
}

// errands has the mailboxes that wait for one.
type housekeepingState struct {
	waiting list
	running int
	bytes   int // that errands are expected to keep until their tasks end
}

// mayNeedNoWorker reports whether the first event is to be tried in an errand.
func (m *mailbox) qualifiesForHousekeeping(head *item) bool {
	onlyEnds := head.Class <= inboxrow.Cancel || m.ending == Ended
	wasTried := m.hold.reason == NeedsWorker && m.hold.seq == head.Seq
	return onlyEnds && !wasTried && head.Value.crashScore == 0 && !m.slot.def.OwnWorkers
}

// isCrowded reports whether the first event of a mailbox lacks a worker, or needs a limit that is reached.
func (c *Core) wouldWait(m *mailbox) bool {
	if head := m.events.Head(); head != nil && head.Value.needs != nil {
		for _, key := range head.Value.needs.Keys {
			if p := c.pools[key]; p != nil && p.free(c.now) == 0 {
				return true
			}
		}
	}
	return !c.hasWorker(m.slot.def)
}

func (c *Core) mayStartHousekeeping() bool {
	h := &c.housekeeping
	return h.waiting.len > 0 && h.running < maxHousekeepingTasks && h.bytes < c.cfg.StageBytes && c.pendingCommits < c.cfg.Commits
}

func (c *Core) startHousekeeping(m *mailbox) {
	c.updateState(m)
	if m.state != awaitingHousekeeping {
		return // the clock was set
	}
	t := c.newTask(m, c.maxBatchOf(m))
	t.Housekeeping = true
	t.housekeepingWeight = c.taskWeight(t, m.slot.def.stateSize)
	c.housekeeping.bytes += t.housekeepingWeight
	c.launch(t, housekeeping)
}
