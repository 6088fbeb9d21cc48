// Package attempt carries out one task of the scheduler. It takes the task's events and cached state, and returns a
// [sched.Result]. An ordinary attempt has these steps:
//
//   - [Attempt.Run] reads any events that are not in memory, loads the execution, calls the handlers and submits their
//     commit.
//   - [Attempt.Conclude] waits for the commit. If a handler failed, it stores the failure in the event's row
//     (failure.go).
//   - [Attempt.Close] cleans up and returns the result.
//
// An attempt may also need the execution's lock (sharing.go), or record in the event's row that its handler is running
// (marks.go). It accesses the process and the database only through [Host] and [Executor], so the simulation can run it
// unchanged.
package attempt

import (
	"errors"
	"math"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Host gives one attempt access to its process and the database. Methods that return an error block.
type Host interface {
	Now() time.Time
	// Random returns a number in [0, 1).
	Random() float64
	// Inbox reads rows, like [store.Store.Inbox].
	Inbox(store.InboxQuery) ([]store.InboxEntry, error)
	// Defer updates the delivery state of a row, such as its attempts and backoff.
	Defer(store.InboxEntry) error
	// Recall ends the delegation of a row, so that only the owner of its slot handles it.
	Recall(store.InboxEntry) error
	// TellOwner notifies the execution's owner that the given events have left the inbox. The notification may be lost,
	// which is harmless because the owner also polls.
	TellOwner(goneSeqs []int64)
	// Lock tries to take the execution's lock, and returns false if another task holds it.
	Lock() (bool, error)
	// Unlock releases the execution's lock, if this task holds it.
	Unlock()
	// Begin reports whether the task may call handlers. If it returns true, the attempt must call Returned afterwards.
	Begin() bool
	// Returned reports that the handlers have returned, and waits for any side action to end.
	Returned()
	// Cancelled reports whether the process has cancelled the task. An error of the handler then does not count as a
	// failure.
	Cancelled() bool
	// LogUnreachable reports a failed database request to operators.
	LogUnreachable(error)
	// Failed reports a stored failure to operators. next is the event's updated row.
	Failed(next *store.InboxEntry, f Failure)
}

// Executor gives events their meaning, by calling handlers, a workflow or a publisher. Each attempt has its own
// Executor.
type Executor interface {
	// Load reads the execution. If mayUseCache is true, it may use the task's cached state or prefetch instead.
	Load(mayUseCache bool) error
	// Declines reports whether this program cannot handle the delegated event e. declinedBefore is true if an earlier
	// attempt in this process has declined e.
	Declines(e *store.InboxEntry, declinedBefore bool) bool
	// Handle handles the events in order. It may stop before the last one.
	Handle(events []*store.InboxEntry) Outcome
	// Submit is called after Handle if any event was handled. It may send the commit, without waiting for the outcome.
	Submit()
	// Commit stores the results of the handled events, and removes those events from the inbox. If Submit has sent the
	// commit, Commit only waits for it. It returns the names of the timers that the commit stopped, and the ids of the
	// events that it sent.
	Commit() (stoppedTimers, sentEventIDs []string, err error)
	// IsStateCurrent reports whether the state on which a handler failed is still the stored state.
	IsStateCurrent() (bool, error)
	// Classify determines what an error of Load, Handle or Commit means for the event e.
	Classify(e *store.InboxEntry, err error) Failure
	// BeforePark stores whatever must be stored before e is parked, such as the next tick of a schedule.
	BeforePark(e *store.InboxEntry, f Failure) error
	// Cache returns the state that the execution's next task may use instead of loading it.
	Cache() sched.Cache

	// Running returns the event whose handler is running, or nil, and the running note for its row. Side actions call
	// it concurrently with Handle.
	Running() (*store.InboxEntry, string)
	// CancelIfEnded cancels the running handler if its execution has ended. Side actions call it concurrently with
	// Handle.
	CancelIfEnded() error
}

// Outcome describes how far [Executor.Handle] got.
type Outcome struct {
	// Handled is the number of events that were handled successfully, counted from the first.
	Handled int
	// Err is set if the event after the handled ones failed.
	Err error
	// Suspended is true if the event after the handled ones must wait, because the execution is suspended.
	Suspended bool
	// NeedsWorker is true if a housekeeping task stopped before its first event, because that event may run the
	// application's code.
	NeedsWorker bool
	// Ending is what the task has found out about the end of its execution.
	Ending sched.Ending
	// Withdrawn and WithdrawnAt are copied to the [sched.Result] if the commit succeeds.
	Withdrawn   int64
	WithdrawnAt record.Snapshot
}

// Attempt is a task in progress. Set the exported fields, and then call Run, Conclude and Close in that order.
//
// Its methods report to the scheduler through the result. Result.Hold makes the mailbox wait before its next task.
// Result.RowsMayBeStale covers the execution's state as well as its inbox rows: once it is set, neither this attempt
// nor the next task uses a cached copy of them.
type Attempt struct {
	Task     *sched.Task
	Host     Host
	Executor Executor

	events          []*store.InboxEntry // the events that are passed to Executor.Handle
	outcome         Outcome             // what Executor.Handle returned
	result          sched.Result        // filled in step by step, and returned by Close
	hasCalledHandle bool                // Run has passed a.events to Executor.Handle
	markedRows      []*store.InboxEntry // the rows that markRow has changed, with their latest contents
	lockState

	// Most tasks have a single event. These arrays back events and result.Gone, which saves two allocations.
	eventBuffer [1]*store.InboxEntry
	goneBuffer  [1]int64
}

// Run handles as many of the task's events as it can now, and submits their commit. If the task only offers or recalls
// an event, or is a direct call, Run does all of its work and leaves nothing for Conclude.
func (a *Attempt) Run() {
	a.result.Gone = a.goneBuffer[:0]
	switch {
	case a.Task.Offer:
		a.offer()
	case a.Task.Recall:
		a.recall()
	case a.Task.Direct != nil:
		a.handleDirectCall()
	default:
		a.handleStoredEvents()
	}
}

// handleStoredEvents calls the handlers of the task's events, unless prepareToHandle or the process prevents that. If
// any event was handled, it submits the commit. Conclude continues from a.outcome.
func (a *Attempt) handleStoredEvents() {
	if !a.prepareToHandle() {
		return
	}
	if !a.Host.Begin() {
		// The process is about to give up the slot, or is short of CPU. Locked stands for both, and only makes the
		// mailbox wait.
		a.result.Hold = sched.Locked
		return
	}
	a.hasCalledHandle = true
	out := a.Executor.Handle(a.events)
	// FallsBack must be set before Returned, so that the task keeps its worker for the fallback handler.
	if out.Err != nil {
		failed := a.events[out.Handled]
		f := a.Executor.Classify(failed, out.Err)
		a.Task.FallsBack = f.goesToFallback(failed)
	}
	a.Host.Returned()
	a.outcome = out
	if out.Handled > 0 {
		a.Executor.Submit()
	}
}

// Conclude waits for the commit that Run has submitted, if there is one. Unless that commit fails, it then deals with
// the first event that was not handled, for example by storing its failure. It does nothing if handleStoredEvents has
// not called the handlers.
func (a *Attempt) Conclude() {
	if !a.hasCalledHandle {
		return
	}
	out := &a.outcome
	hasCommit := out.Handled > 0
	if hasCommit {
		if !a.commit(a.events[:out.Handled]) {
			return
		}
	}
	a.result.Withdrawn = out.Withdrawn
	a.result.WithdrawnAt = out.WithdrawnAt
	a.result.Ending = out.Ending
	switch {
	case out.NeedsWorker:
		a.result.Hold = sched.NeedsWorker
	case hasCommit && a.isHandedOver:
		// Nothing is left to do. The commit has removed the event that was handed over, and the remaining events belong
		// to the slot's new owner.
	case out.Err != nil:
		a.handleFailure(a.events[out.Handled], out.Err)
	case out.Suspended:
		a.result.Hold = sched.Suspended
		a.result.MaxBatch = 1 // One event is enough for the next task to find out whether the suspension has ended.
	case out.Handled < len(a.events):
		// The handlers were too slow for the whole batch. The next task gets at most twice as many events as this one
		// has handled. Otherwise each task would read all remaining events again, and handle only a few.
		a.result.MaxBatch = 2 * out.Handled
	}
}

// prepareToHandle does everything that must precede the handlers, and reports whether they may run. Like the steps that
// it calls, it records the reason in a.result if it returns false.
func (a *Attempt) prepareToHandle() bool {
	// A task from the shared queue always needs the lock. It takes the lock first, because anything that it read
	// earlier would have to be read again.
	if a.Task.FromSharedQueue {
		return a.lockAndReload(a.Task.Events) && a.recordStart()
	}
	if !a.loadEventsAndState(a.Task.Events) {
		return false
	}
	// Wake events run no handler, so there is no start to record.
	if a.Task.Class == inboxrow.Wake {
		return a.lockIfGivingUp() && a.endBackoffs()
	}
	return a.lockIfShared() && a.recordStart()
}

// HandlerExited must be called if the handler of e has ended its goroutine, as runtime.Goexit does. It replaces the
// rest of Run, including the call of Host.Returned, and Conclude. If e is the first of the task's stored events, err is
// treated as its failure.
func (a *Attempt) HandlerExited(e *store.InboxEntry, err error) {
	a.Host.Returned()
	isDirectCall := a.Task.Direct != nil // A direct call has no row in which to store a failure.
	if !isDirectCall && e == a.events[0] {
		a.handleFailure(e, err)
	} else {
		// No failure is stored, because the results of the events before e were not committed, and those events must
		// run again first. The next task gets a single event.
		a.result.MaxBatch = 1
	}
}

// Close removes the attempt's marks from the rows that remain, releases the execution's lock, and returns the result.
// The result passes the execution's state on to the next task, unless that state may be stale.
func (a *Attempt) Close() *sched.Result {
	a.clearMarks()
	a.releaseLock()
	if !a.result.RowsMayBeStale {
		a.result.Cache = a.Executor.Cache()
	}
	return &a.result
}

// Recycler is implemented by an Executor whose memory can be reused for another task.
type Recycler interface{ Recycle() }

// Recycle lets the executor's memory be reused, if the executor is a Recycler and has handled a stored event. It may be
// called after Close, once nothing that the executor has produced is still in use.
func (a *Attempt) Recycle() {
	// A side action that is still running would use the executor. a.outcome is set only after Host.Returned, which
	// waits for side actions.
	sideActionsHaveEnded := a.outcome.Handled > 0
	if r, ok := a.Executor.(Recycler); ok && sideActionsHaveEnded {
		a.Executor = nil
		r.Recycle()
	}
}

// loadEventsAndState sets a.events to the events of batch that can be handled now, and loads the execution. It reports
// whether there is anything to handle.
func (a *Attempt) loadEventsAndState(batch []sched.Event) bool {
	events, ok := a.fetchEvents(batch, a.eventBuffer[:0])
	if !ok || len(events) == 0 {
		return false
	}
	// The row may be newer than what the scheduler knew, because another process may have tried the event and set a
	// backoff.
	if first := events[0]; !a.isDue(first) {
		a.reportChanged(first)
		return false
	}
	a.events = a.cutBatch(events)
	return a.loadState()
}

// isDue reports whether e may be handled now. It reads the clock only for an event with a due time or a backoff.
func (a *Attempt) isDue(e *store.InboxEntry) bool {
	isImmediate := e.At.IsZero() && e.RetryAt.IsZero()
	return isImmediate || record.RowOf(e).Due(a.Host.Now())
}

// cutBatch returns the longest prefix of events that one task may handle. An event that was tried before, is delegated
// or is not due never shares a task. The prefix ends before such an event, or consists of it alone if it comes first.
// The scheduler has already chosen the batch, but the rows may have changed since it saw them.
func (a *Attempt) cutBatch(events []*store.InboxEntry) []*store.InboxEntry {
	for i, e := range events {
		wasTried := e.Attempts > 0 || e.Crashes > 0
		mustRunAlone := wasTried || e.Passed || !a.isDue(e)
		if !mustRunAlone {
			continue
		}
		if i == 0 {
			return events[:1]
		}
		return events[:i]
	}
	return events
}

// loadState loads the execution, and reports whether the first of a.events can be handled. It cannot if the execution
// is unreadable, which is stored as that event's failure, if the load fails, or if the event waits for another program.
func (a *Attempt) loadState() bool {
	first := a.events[0]
	// If an event was found gone, or the lock was just taken, another process may have changed the execution.
	mayUseCache := !a.result.RowsMayBeStale
	err := a.Executor.Load(mayUseCache)
	switch {
	case errors.Is(err, store.ErrInvalidData):
		f := a.Executor.Classify(first, err)
		f.Kind = Unreadable
		a.storeFailure(first, f)
		return false
	case err != nil:
		a.holdAfterRequestError(err)
		return false
	case a.declines(first):
		a.result.Hold = sched.AwaitsOtherProgram
		a.result.Sharing = sched.Shared // The event stays delegated, so the next task needs the execution's lock.
		a.reportChanged(first)
		return false
	}
	return true
}

// declines reports whether this program must leave e to another program. That requires that e was delegated because
// some program could not handle it, and that the executor cannot handle it either.
func (a *Attempt) declines(e *store.InboxEntry) bool {
	// An offer is delegated too, but only because its owner had no free worker, so it is never declined.
	awaitsOtherProgram := e.Passed && !feed.IsOffer(e)
	if !awaitsOtherProgram {
		return false
	}
	// Task.Declined is about the task's first event, which is not e if that event has turned out to be gone.
	declinedBefore := a.Task.Declined && e.Seq == a.Task.Events[0].Seq
	return a.Executor.Declines(e, declinedBefore)
}

// reportChanged gives the scheduler the current version of a row that stays in the inbox.
func (a *Attempt) reportChanged(row *store.InboxEntry) {
	a.result.Changed = append(a.result.Changed, row)
}

// fetchEvents appends the row of each event in batch to events, and returns the extended slice. It reads the rows that
// are not in memory. An event whose row no longer exists is skipped, and added to a.result.Gone. If the read fails,
// fetchEvents records that in a.result, and returns nil and false.
func (a *Attempt) fetchEvents(batch []sched.Event, events []*store.InboxEntry) ([]*store.InboxEntry, bool) {
	rows, err := a.readMissingRows(batch)
	if err != nil {
		a.holdAfterRequestError(err)
		return nil, false
	}
	for _, e := range batch {
		row := e.Entry
		if row == nil {
			row = a.findRow(rows, e)
		}
		if row == nil { // Another process may have handled the event, and changed the execution's other rows too.
			a.result.Gone = append(a.result.Gone, e.Seq)
			a.result.RowsMayBeStale = true
			continue
		}
		events = append(events, row)
	}
	return events, true
}

// readMissingRows reads the rows of those events of batch that are not in memory.
func (a *Attempt) readMissingRows(batch []sched.Event) ([]store.InboxEntry, error) {
	var unread []int64
	for _, e := range batch {
		if e.Entry == nil {
			unread = append(unread, e.Seq)
		}
	}
	if len(unread) == 0 {
		return nil, nil
	}
	return a.Host.Inbox(store.InboxQuery{Seqs: unread, Limit: len(unread)})
}

// findRow returns the row that holds the event e, or nil. It compares the event's digest and execution too, because
// after a rollback of the database another event may have the same sequence number.
func (a *Attempt) findRow(rows []store.InboxEntry, e sched.Event) *store.InboxEntry {
	for i := range rows {
		if row := &rows[i]; e.Is(row) && a.belongsToExecution(row) {
			return row
		}
	}
	return nil
}

// belongsToExecution reports whether e is an event of the task's execution.
func (a *Attempt) belongsToExecution(e *store.InboxEntry) bool {
	return e.DefinitionID == a.Task.Definition && e.ExecutionID == a.Task.Execution
}

// endBackoffs ends the backoffs of the execution's events, if one of the task's wake events asks for that. The change
// is written to the events' rows, so that guests see it and it survives a restart. It returns false if a request fails.
func (a *Attempt) endBackoffs() bool {
	upToSeq := lastSeqToWake(a.events)
	if upToSeq == 0 { // no backoff has to end
		return true
	}
	a.result.RowsMayBeStale = true // The sender of the wake event may have changed the execution or its rows.
	candidates, ok := a.fetchEvents(a.Task.MaybeInBackoff, nil)
	if !ok {
		return false
	}
	for _, e := range candidates {
		now := a.Host.Now()
		isInBackoff := !record.RowOf(e).Due(now)
		// A replay gives an event a new sequence number, which may be above upToSeq although the event was sent
		// earlier.
		isWoken := e.Seq <= upToSeq || e.Replayed
		if isInBackoff && isWoken {
			e.RetryAt = retryAtOnce(e, now)
			if !a.updateRow(e) {
				return false
			}
		}
		a.reportChanged(e) // Even a row that was not updated here may differ from what the scheduler knows.
	}
	return true
}

// lastSeqToWake returns the sequence number up to which the wake events end backoffs, or 0 if they end none.
func lastSeqToWake(wakes []*store.InboxEntry) (upToSeq int64) {
	for _, e := range wakes {
		wake := record.WakeIn(e)
		onlyReportsGoneRows := len(wake.Discarded) > 0
		followsCancel := wake.CancelledUpTo != 0
		switch {
		case onlyReportsGoneRows:
			continue
		case followsCancel:
			// Only the backoffs of the cancelled events end. Later events may belong to a new run with the same id.
			upToSeq = max(upToSeq, wake.CancelledUpTo)
		default:
			upToSeq = math.MaxInt64 // All backoffs end.
		}
	}
	return upToSeq
}

// retryAtOnce returns a RetryAt with which e is due now. That is normally a time just before now. A zero time could
// make a snoozed event look untried, and cost it its place before the execution's other events.
func retryAtOnce(e *store.InboxEntry, now time.Time) time.Time {
	// A delegated event keeps its place anyway. It gets the zero time, because other processes read its row, and a
	// recent time would still be in the future for a process whose clock is behind.
	if e.Passed {
		return time.Time{}
	}
	return now.Add(-time.Millisecond)
}

// commit waits for the commit of events, and reports whether it succeeded. If it did, the events are recorded as gone.
// A failure has one of three consequences:
//
//   - After a conflict or a failed request, the events are tried again later.
//   - If the database refuses a commit of several events, either the commit is too large or one event is at fault, so
//     the next task gets half as many events.
//   - If it refuses the commit of a single event, that event has failed.
func (a *Attempt) commit(events []*store.InboxEntry) bool {
	stoppedTimers, sentEventIDs, err := a.Executor.Commit()
	switch {
	case err == nil:
		for _, e := range events {
			a.result.Gone = append(a.result.Gone, e.Seq)
		}
		a.result.StoppedTimers, a.result.SentEventIDs = stoppedTimers, sentEventIDs
	case !Refused(err):
		a.holdAfterRequestError(err)
	case len(events) > 1:
		a.result.MaxBatch = len(events) / 2
	default:
		a.handleFailure(events[0], err)
	}
	return err == nil
}

// Refused reports whether err means that a commit can never be stored as it is, so that resending it would not help.
func Refused(err error) bool {
	if err == nil {
		return false
	}
	maySucceedLater := errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrOutcomeUnknown)
	if maySucceedLater {
		return false
	}
	return errors.Is(err, store.ErrInvalid) || errors.Is(err, store.ErrTooLarge) || failure.Refused(err)
}

// holdAfterRequestError records that a database request failed or lost a conflict. That does not count as an attempt of
// the event. The scheduler holds the mailbox for a while, and the next task reads the rows and the state again.
func (a *Attempt) holdAfterRequestError(err error) {
	a.result.RowsMayBeStale = true
	if errors.Is(err, store.ErrConflict) {
		a.result.Hold = sched.Conflict
	} else {
		a.result.Hold = sched.DatabaseUnavailable
		a.Host.LogUnreachable(err)
	}
}

// updateRow stores the delivery state of e, such as its attempts and backoff, and reports whether that succeeded. If
// not, a.result tells the scheduler to try again later.
func (a *Attempt) updateRow(e *store.InboxEntry) bool {
	err := a.Host.Defer(*e)
	if err != nil {
		a.holdAfterRequestError(err)
	}
	return err == nil
}

// handleDirectCall calls the handler of a call that has not been stored in the inbox, and commits the result. It loads
// nothing, because the scheduler starts a direct call only with a cached state, which the executor already has.
//
// The call has no row in which to record a failure, so handleDirectCall simply returns if anything goes wrong. Package
// worker calls [sched.HeldSend.Release] after the task. That sends the call through the inbox to be handled like any
// other event, unless the commit was applied or may have been.
func (a *Attempt) handleDirectCall() {
	if !a.Host.Begin() {
		return
	}
	events := append(a.eventBuffer[:0], &a.Task.Direct.Entry)
	out := a.Executor.Handle(events)
	a.Host.Returned()
	if out.Handled == 0 || a.Host.Cancelled() {
		return
	}
	a.Executor.Submit()
	var err error
	a.result.StoppedTimers, a.result.SentEventIDs, err = a.Executor.Commit()
	// After a failed commit the stored state is uncertain. This flag makes Close drop the cached state.
	a.result.RowsMayBeStale = err != nil
}
