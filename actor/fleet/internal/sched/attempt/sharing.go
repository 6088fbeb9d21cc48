package attempt

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Under an execution's lock, a task first reads the state and the events again. An owner that gives up a slot takes
// the lock before it delegates the running event, so the next owner waits for it. A process that steals an event
// records its start in the row, which tells the others that the event is taken. So nobody has to announce idle
// workers.

// sharing is the one mechanism by which a handler runs outside its slot's owner. An event is delegated,
// which shows it to all processes: by an owner that cannot handle it, has no worker for it, or gives the slot up
// while the handler runs. From then on every handler of the execution runs under the execution's lock,
// until the owner holds that and finds nothing delegated.
type lockState struct {
	holdsLock    bool
	isHandedOver bool
	// delegated are the events that were when the lock was taken; complete tells that they are known.
	delegatedSeqs      []int64
	hasListedDelegated bool
}

const delegatedPageSize = 1000

// share takes the execution's lock if that is needed, and reports whether the task can go on.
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

// awaitGuest keeps a request to give up hung code in the inbox while another process may run that code, since a guest
// finds it only there. It reports whether the task's wake events can be handled.
func (a *Attempt) lockIfGivingUp() bool {
	asksToGiveUp := func(e *store.InboxEntry) bool {
		wake := record.WakeIn(e)
		return wake.GivenUp > 0 || wake.Hung
	}
	if !a.Task.NeedsLock || !slices.ContainsFunc(a.events, asksToGiveUp) {
		return true
	}
	return a.tryLock()
}

// tryLock reports whether it has got the execution's lock.
func (a *Attempt) tryLock() bool {
	var err error
	if a.holdsLock, err = a.Host.Lock(); err != nil {
		a.holdAfterRequestError(err)
		return false
	}
	if !a.holdsLock {
		a.result.Hold, a.result.Sharing = sched.Locked, sched.Shared
	}
	return a.holdsLock
}

// lock takes the execution's lock, and prepares events as they are then.
func (a *Attempt) lockAndReload(events []sched.Event) bool {
	if !a.tryLock() {
		return false
	}
	a.result.RowsMayBeStale = true // of all that was read without the lock
	rows, err := feed.ReadTimed(a.Host.Inbox, []string{a.Task.Execution}, inboxrow.DelegatedAt, delegatedPageSize)
	if err != nil {
		a.holdAfterRequestError(err)
		return false
	}
	rows = slices.DeleteFunc(rows, func(e store.InboxEntry) bool {
		return !a.belongsToExecution(&e) || feed.RowOf(&e).Class == inboxrow.Wake
	})
	for i := range rows {
		if rows[i].Passed {
			a.delegatedSeqs = append(a.delegatedSeqs, rows[i].Seq)
		}
	}
	a.hasListedDelegated = true
	inboxrow.Sort(rows, a.Host.Now(), feed.RowOf)
	batch := slices.Clone(events)
	for i := range batch {
		batch[i].Entry = nil
		if at := slices.IndexFunc(rows, func(row store.InboxEntry) bool { return batch[i].Is(&row) }); at >= 0 {
			batch[i].Entry = &rows[at]
		}
	}
	if !a.loadEventsAndState(batch) {
		return false
	}
	// A guest does not have the whole mailbox, and must let a request to cancel go first.
	if a.Task.Guest && (len(rows) == 0 || rows[0].Seq != a.events[0].Seq) {
		a.result.Hold = sched.Locked
		return false
	}
	return true
}

// handOver lets the running handler outlive the lease of its slot. The next owner sees the delegated row
// before it starts anything of this execution.
func (a *Attempt) handOver() bool {
	if !a.holdsLock {
		if a.holdsLock, _ = a.Host.Lock(); !a.holdsLock {
			return false
		}
	}
	a.isHandedOver = true
	return a.markRow(a.events[0], func(row *store.InboxEntry) { row.Passed = true }) == nil
}

// offer delegates the task's event, for which this process has no worker.
func (a *Attempt) offer() {
	events, _ := a.fetchEvents(a.Task.Events, a.eventBuffer[:0])
	if len(events) == 0 {
		return
	}
	if !a.Host.Begin() {
		a.result.Hold = sched.Locked // the slot is about to go
		return
	}
	offered := *events[0]
	if !offered.Passed {
		offered.Passed = true
		a.updateRow(&offered)
	}
	a.Host.Returned()
	a.result.Sharing, a.result.Changed = sched.Shared, append(a.result.Changed, &offered) // also if the response is lost
}

func (a *Attempt) releaseLock() {
	if !a.holdsLock {
		return
	}
	a.Host.Unlock()
	if a.result.Sharing == sched.SharingUnknown && a.hasListedDelegated && !slices.ContainsFunc(a.delegatedSeqs, a.staysInInbox) {
		a.result.Sharing = sched.Exclusive
	} else {
		a.result.Sharing = sched.Shared
	}
	ownedByOther := a.Task.Guest || a.isHandedOver
	if ownedByOther && a.hasCalledHandle && len(a.result.Gone) > 0 {
		a.Host.TellOwner(a.result.Gone)
	}
}

func (a *Attempt) staysInInbox(seq int64) bool { return !slices.Contains(a.result.Gone, seq) }
