package attempt

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Normally only the owner of a slot runs the handlers of its executions. This file implements the one exception. An
// owner can delegate an event, which makes the event visible to all processes. It does so in three cases:
//
//   - Its program cannot handle the event: see [Unhandled].
//   - It has no free worker, and offers the event to other processes.
//   - It gives up the slot while the event's handler is running, which is called a handover.
//
// From then on, every handler of the execution runs under the execution's lock, until the owner holds the lock and
// finds no delegated event. After taking the lock, a task reads the state and the events again.
//
// A process that steals an offered event records the start in the event's row, which shows the other processes that the
// event is taken. No process therefore has to announce its idle workers.

// lockState is what an attempt knows about the execution's lock and its delegated events.
type lockState struct {
	holdsLock    bool
	isHandedOver bool
	// delegatedSeqs holds the events that were delegated when the lock was taken. It is valid only if
	// hasListedDelegated is true.
	delegatedSeqs      []int64
	hasListedDelegated bool
}

// delegatedPageSize is the page size for reading an execution's urgent and delegated rows.
const delegatedPageSize = 1000

// lockIfShared takes the execution's lock and reloads a.events and the state, if other processes may handle the
// execution too. That is the case if the scheduler says so, or if the first event's row turns out to be delegated. It
// reports whether the task can continue.
func (a *Attempt) lockIfShared() bool {
	if !a.Task.NeedsLock && !a.events[0].Passed {
		return true
	}
	batch := make([]sched.Event, len(a.events))
	for i, e := range a.events {
		batch[i] = sched.Reread(e)
	}
	return a.lockAndReload(batch)
}

// lockIfGivingUp takes the execution's lock if one of the task's wake events asks to give up a hung handler, and that
// handler may be running in another process. It reports whether the task may consume its wake events.
//
// A process that runs the handler as a guest holds the lock, and can find the request only in the inbox. The wake
// events must therefore stay there until this task gets the lock.
func (a *Attempt) lockIfGivingUp() bool {
	asksToGiveUp := func(e *store.InboxEntry) bool {
		wake := record.WakeIn(e)
		namesHungEvent := wake.GivenUp > 0
		return namesHungEvent || wake.Hung
	}
	if !a.Task.NeedsLock || !slices.ContainsFunc(a.events, asksToGiveUp) {
		return true
	}
	return a.tryLock()
}

// tryLock tries to take the execution's lock, and reports whether it succeeded. If not, a.result tells the scheduler to
// try again later.
func (a *Attempt) tryLock() bool {
	var err error
	a.holdsLock, err = a.Host.Lock()
	if err != nil {
		a.holdAfterRequestError(err)
		return false
	}
	if !a.holdsLock {
		a.result.Hold = sched.Locked
		a.result.Sharing = sched.Shared // Someone else works on the execution, so the next task needs the lock too.
	}
	return a.holdsLock
}

// lockAndReload takes the execution's lock, and then reads the events and the state, because another process may have
// changed them while the lock was not held. It reports whether the task can continue.
func (a *Attempt) lockAndReload(events []sched.Event) bool {
	if !a.tryLock() {
		return false
	}
	a.result.RowsMayBeStale = true // This keeps loadEventsAndState from using the cached state.
	rows, err := a.readUrgentAndDelegated()
	if err != nil {
		a.holdAfterRequestError(err)
		return false
	}
	if !a.loadEventsAndState(withEntriesFrom(rows, events)) {
		return false
	}
	// A guest does not see the execution's whole mailbox, so it checks the order here. Its event must wait if an urgent
	// row, such as a request to cancel, or another delegated row precedes it.
	isFirstRow := len(rows) > 0 && rows[0].Seq == a.events[0].Seq
	if a.Task.Guest && !isFirstRow {
		a.result.Hold = sched.Locked
		return false
	}
	return true
}

// readUrgentAndDelegated returns the execution's urgent and delegated rows in handling order, without wake events. It
// also records the delegated ones in a.delegatedSeqs, for releaseLock.
func (a *Attempt) readUrgentAndDelegated() ([]store.InboxEntry, error) {
	// Urgent and delegated rows are stored with the two earliest due times, so a read up to DelegatedAt finds no
	// others.
	rows, err := feed.ReadTimed(a.Host.Inbox, []string{a.Task.Execution}, inboxrow.DelegatedAt, delegatedPageSize)
	if err != nil {
		return nil, err
	}
	rows = slices.DeleteFunc(rows, func(e store.InboxEntry) bool {
		return !a.belongsToExecution(&e) || record.RowOf(&e).Class == inboxrow.Wake
	})
	for i := range rows {
		if rows[i].Passed {
			a.delegatedSeqs = append(a.delegatedSeqs, rows[i].Seq)
		}
	}
	a.hasListedDelegated = true
	inboxrow.Sort(rows, a.Host.Now(), record.RowOf)
	return rows, nil
}

// withEntriesFrom returns a copy of events in which each entry is replaced by the event's row in rows. An event that is
// not in rows gets no entry, so that its row is read again.
func withEntriesFrom(rows []store.InboxEntry, events []sched.Event) []sched.Event {
	batch := slices.Clone(events)
	for i := range batch {
		batch[i].Entry = nil
		if at := slices.IndexFunc(rows, func(row store.InboxEntry) bool { return batch[i].Is(&row) }); at >= 0 {
			batch[i].Entry = &rows[at]
		}
	}
	return batch
}

// handOver lets the running handler continue after the process has given up its slot. It takes the execution's lock,
// and then delegates the event. The next owner sees the delegated row before it starts anything for this execution, and
// therefore waits for the lock. handOver reports whether both steps succeeded.
func (a *Attempt) handOver() bool {
	if !a.holdsLock {
		// The error is ignored, because the scheduler retries a failed handover whatever the reason.
		a.holdsLock, _ = a.Host.Lock()
		if !a.holdsLock {
			return false
		}
	}
	a.isHandedOver = true
	delegate := func(row *store.InboxEntry) { row.Passed = true }
	return a.markRow(a.events[0], delegate) == nil
}

// offer delegates the task's event without handling it, so that a process with a free worker can steal it.
func (a *Attempt) offer() {
	events, _ := a.fetchEvents(a.Task.Events, a.eventBuffer[:0])
	if len(events) == 0 { // The event is gone or the read has failed, and the result says which.
		return
	}
	// No handler runs, but Begin also checks that the process is not about to give up the slot.
	if !a.Host.Begin() {
		a.result.Hold = sched.Locked // The mailbox waits, as it would for a lock.
		return
	}
	offered := *events[0]
	if !offered.Passed {
		offered.Passed = true
		a.updateRow(&offered)
	}
	a.Host.Returned()
	// The event counts as delegated even if the write failed, because only the response may have been lost.
	a.result.Sharing = sched.Shared
	a.reportChanged(&offered)
}

// releaseLock releases the execution's lock, and does nothing if the attempt does not hold it. It records in the result
// whether the next task needs the lock too, and informs the execution's owner if that is another process.
func (a *Attempt) releaseLock() {
	if !a.holdsLock {
		return
	}
	a.Host.Unlock()
	// The next task needs no lock only if no delegated event remains. If Sharing is set already, this attempt has
	// delegated an event or left one to another program.
	if a.result.Sharing == sched.SharingUnknown && a.allDelegatedAreGone() {
		a.result.Sharing = sched.Exclusive
	} else {
		a.result.Sharing = sched.Shared
	}
	a.tellOwnerWhatIsGone()
}

// tellOwnerWhatIsGone reports the events that have left the inbox to the execution's owner, if the handlers were called
// here and the owner is another process. The owner can then remove those events from its own mailbox.
func (a *Attempt) tellOwnerWhatIsGone() {
	ownedByOther := a.Task.Guest || a.isHandedOver
	hasRemovedEvents := a.hasCalledHandle && len(a.result.Gone) > 0
	if ownedByOther && hasRemovedEvents {
		a.Host.TellOwner(a.result.Gone)
	}
}

// allDelegatedAreGone reports whether the events that were delegated when the lock was taken are known to be gone.
func (a *Attempt) allDelegatedAreGone() bool {
	return a.hasListedDelegated && !slices.ContainsFunc(a.delegatedSeqs, a.staysInInbox)
}

// staysInInbox reports whether the event seq is still waiting in the inbox after this attempt, as far as the attempt
// knows.
func (a *Attempt) staysInInbox(seq int64) bool { return !slices.Contains(a.result.Gone, seq) }
