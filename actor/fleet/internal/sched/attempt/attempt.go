// Package attempt carries out one task of the scheduler: events and a cached state go in, a result
// comes out. It reaches the world only through [Host] and [Executor], so the simulation runs it as it is.
package attempt

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Host is the process and its database, for one task. Methods that return an error block.
type Host interface {
	Now() time.Time
	// Random returns a number from 0 up to 1.
	Random() float64
	Inbox(store.InboxQuery) ([]store.InboxEntry, error)
	Defer(store.InboxEntry) error
	// Recall gives a delegated row back to its slot.
	Recall(store.InboxEntry) error
	// TellOwner tells the execution's owner which events are gone. It may fail: the owner also polls.
	TellOwner(gone []int64)
	// Lock takes the execution's lock, unless another task has it. Unlock releases it if it is held.
	Lock() (bool, error)
	Unlock()
	// Begin reports whether handlers may run. If so, Returned follows, which waits for chores to end.
	Begin() bool
	Returned()
	// Cancelled reports whether the task had to stop, which is not its handler's fault.
	Cancelled() bool
	// Unreachable and Failed report to operators.
	Unreachable(error)
	Failed(next *store.InboxEntry, f Failure)
}

// Executor gives events their meaning: it calls handlers or a publisher.
type Executor interface {
	// Load reads the execution, unless a cached state will do.
	Load(cached bool) error
	// Declines reports whether a delegated event is not for this program. before tells that an attempt
	// has ended that way.
	Declines(e *store.InboxEntry, before bool) bool
	// Handle handles the first events, and Commit stores what came of that and removes them. Submit comes between
	// the two. It may send the write, for whose outcome Commit then waits.
	Handle(events []*store.InboxEntry) Outcome
	Submit()
	Commit() (stopped, set []string, err error)
	// IsStateCurrent reports whether the state that a handler failed on is still the stored one.
	IsStateCurrent() (bool, error)
	// Classify classifies an error of Handle or Commit.
	Classify(e *store.InboxEntry, err error) Failure
	// BeforePark does what has to be stored before an event is parked.
	BeforePark(e *store.InboxEntry, f Failure) error
	// Cache returns what the next task may use.
	Cache() sched.Cache

	// Running returns the event whose handler runs, or nil, and the note for its row. Interrupt cancels
	// that handler if the execution has ended. Both are called during Handle, by chores.
	Running() (*store.InboxEntry, string)
	CancelIfEnded() error
}

// Outcome is how far Handle came.
type Outcome struct {
	Handled int
	// Err is why the next event failed. Suspended tells that it has to wait.
	Err       error
	Suspended bool
	// NeedsWorker tells that an errand has stopped before its first event, which may run code of the application.
	NeedsWorker bool
	Ending      sched.Ending
	// Withdrawn and WithdrawnAt are those of [sched.Result], once the commit has succeeded.
	Withdrawn   int64
	WithdrawnAt record.Snapshot
}

// Attempt is a task under way. Set the exported fields, and call Run, Conclude and Close.
type Attempt struct {
	Task     *sched.Task
	Host     Host
	Executor Executor

	events          []*store.InboxEntry
	outcome         Outcome
	result          sched.Result
	hasCalledHandle bool                // Handle was called
	markedRows      []*store.InboxEntry // rows that say that their handlers run, as they are now
	lockState

	// They spare most tasks an allocation each.
	eventBuffer [1]*store.InboxEntry
	goneBuffer  [1]int64
}

// Run handles the task's events, as far as that is possible now, and submits their commit.
func (a *Attempt) Run() {
	a.result.Gone = a.goneBuffer[:0]
	if a.Task.Offer {
		a.offer()
		return
	}
	if a.Task.Recall {
		a.recall()
		return
	}
	if a.Task.Direct != nil {
		a.handleDirectCall()
		return
	}
	if !a.prepareToHandle() {
		return
	}
	if !a.Host.Begin() {
		a.result.Hold = sched.Locked // the slot is about to go, or the process is short of CPU
		return
	}
	a.hasCalledHandle = true
	out := a.Executor.Handle(a.events)
	if out.Err != nil {
		failed := a.events[out.Handled]
		a.Task.FallsBack = a.Executor.Classify(failed, out.Err).goesToFallback(failed)
	}
	a.Host.Returned()
	a.outcome = out
	if out.Handled > 0 {
		a.Executor.Submit()
	}
}

// Conclude waits for the commit, and records a failure.
func (a *Attempt) Conclude() {
	if !a.hasCalledHandle {
		return
	}
	out := &a.outcome
	if out.Handled > 0 && !a.commit(a.events[:out.Handled]) {
		return
	}
	a.result.Withdrawn = out.Withdrawn
	a.result.WithdrawnAt = out.WithdrawnAt
	a.result.Ending = out.Ending
	switch {
	case out.NeedsWorker:
		a.result.Hold = sched.NeedsWorker
	case out.Handled > 0 && a.isHandedOver: // with the delegated event gone, the others are the new owner's
	case out.Err != nil:
		a.handleFailure(a.events[out.Handled], out.Err)
	case out.Suspended:
		a.result.Hold, a.result.MaxBatch = sched.Suspended, 1
	case out.Handled < len(a.events): // the handlers are slow, and the rest would be read again each time
		a.result.MaxBatch = 2 * out.Handled
	}
}

// getReady does all that goes before the handlers, and reports whether they may run.
func (a *Attempt) prepareToHandle() bool {
	switch {
	case a.Task.FromSharedQueue: // all would be read again under the lock
		return a.lockAndReload(a.Task.Events) && a.recordStart()
	case !a.loadEventsAndState(a.Task.Events):
		return false
	case a.Task.Class == inboxrow.Wake:
		return a.lockIfGivingUp() && a.endBackoffs()
	}
	return a.lockIfShared() && a.recordStart()
}

// HandlerExited takes the place of the rest of Run and of Conclude after a handler has ended its goroutine.
func (a *Attempt) HandlerExited(e *store.InboxEntry, err error) {
	a.Host.Returned()
	if a.Task.Direct == nil && e == a.events[0] {
		a.handleFailure(e, err)
	} else {
		a.result.MaxBatch = 1 // those before it were not stored
	}
}

// Close cleans up, and returns the result.
func (a *Attempt) Close() *sched.Result {
	a.clearMarks()
	a.releaseLock()
	if !a.result.RowsMayBeStale {
		a.result.Cache = a.Executor.Cache()
	}
	return &a.result
}

// Recycler is an Executor whose memory can serve another task.
type Recycler interface{ Recycle() }

// Recycle may follow Close, once nothing that the executor has made is in use.
func (a *Attempt) Recycle() {
	hasReturned := a.outcome.Handled > 0 // Otherwise a chore may still be under way.
	if r, ok := a.Executor.(Recycler); ok && hasReturned {
		a.Executor = nil
		r.Recycle()
	}
}

// prepare finds the events that can be handled now and loads the execution. It reports whether there
// is something to handle.
func (a *Attempt) loadEventsAndState(batch []sched.Event) bool {
	events, ok := a.fetchEvents(batch, a.eventBuffer[:0])
	if !ok || len(events) == 0 {
		return false
	}
	first := events[0]
	isNotDue := func(e *store.InboxEntry) bool { // as its row says now; another process may have tried it
		return !(e.At.IsZero() && e.RetryAt.IsZero()) && !feed.RowOf(e).Due(a.Host.Now())
	}
	if isNotDue(first) {
		a.result.Changed = append(a.result.Changed, first)
		return false
	}
	mustRunAlone := func(e *store.InboxEntry) bool {
		tried := e.Attempts > 0 || e.Crashes > 0
		return tried || e.Passed || isNotDue(e)
	}
	if i := slices.IndexFunc(events, mustRunAlone); i >= 0 {
		events = events[:max(i, 1)]
	}
	a.events = events
	switch err := a.Executor.Load(!a.result.RowsMayBeStale); {
	case errors.Is(err, store.ErrInvalidData):
		f := a.Executor.Classify(first, err)
		f.Kind = Unreadable
		a.storeFailure(first, f)
	case err != nil:
		a.holdAfterRequestError(err)
	case first.Passed && !feed.IsOffer(first) && a.Executor.Declines(first, a.Task.Declined && first.Seq == a.Task.Events[0].Seq):
		a.result.Hold, a.result.Sharing = sched.Delegated, sched.Shared
		a.result.Changed = append(a.result.Changed, first)
	default:
		return true
	}
	return false
}

// fetch appends the events that are still there, reading those that came without an entry.
func (a *Attempt) fetchEvents(batch []sched.Event, events []*store.InboxEntry) ([]*store.InboxEntry, bool) {
	var unread []int64
	for _, e := range batch {
		if e.Entry == nil {
			unread = append(unread, e.Seq)
		}
	}
	var rows []store.InboxEntry
	if len(unread) > 0 {
		var err error
		if rows, err = a.Host.Inbox(store.InboxQuery{Seqs: unread, Limit: len(unread)}); err != nil {
			a.holdAfterRequestError(err)
			return nil, false
		}
	}
	for _, e := range batch {
		for i := 0; e.Entry == nil && i < len(rows); i++ {
			if e.Is(&rows[i]) && a.belongsToExecution(&rows[i]) {
				e.Entry = &rows[i]
			}
		}
		if e.Entry == nil { // another process may have handled it
			a.result.Gone, a.result.RowsMayBeStale = append(a.result.Gone, e.Seq), true
		} else {
			events = append(events, e.Entry)
		}
	}
	return events, true
}

func (a *Attempt) belongsToExecution(e *store.InboxEntry) bool {
	return e.DefinitionID == a.Task.Definition && e.ExecutionID == a.Task.Execution
}

// endBackoffs lets events be tried now, if a wake event asks for that. It goes into their rows, so that
// it reaches a guest and survives a restart.
func (a *Attempt) endBackoffs() bool {
	var upToSeq int64
	for _, wake := range a.events {
		if w := record.WakeIn(wake); len(w.Discarded) == 0 {
			upToSeq = max(upToSeq, cmp.Or(w.CancelledUpTo, math.MaxInt64))
		}
	}
	if upToSeq == 0 {
		return true
	}
	a.result.RowsMayBeStale = true
	tried, ok := a.fetchEvents(a.Task.MaybeInBackoff, nil)
	for _, e := range tried {
		if now := a.Host.Now(); !feed.RowOf(e).Due(now) && (e.Seq <= upToSeq || e.Replayed) { // a replay gives a new number
			e.RetryAt = now.Add(-time.Millisecond)
			if e.Passed {
				e.RetryAt = time.Time{} // a guest's clock may be behind
			}
			if !a.updateRow(e) {
				return false
			}
		}
		a.result.Changed = append(a.result.Changed, e)
	}
	return ok
}

// commit stores what the handlers made. If the database refuses it, it may be too much at once, or one
// event is to blame: so the next task handles fewer.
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

// Refused reports whether a commit can never be stored as it is.
func Refused(err error) bool {
	if err == nil || errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrOutcomeUnknown) {
		return false
	}
	return errors.Is(err, store.ErrInvalid) || errors.Is(err, store.ErrTooLarge) || failure.Refused(err)
}

// lost ends the task after a request has failed. No attempt is counted, and the next task reads again.
func (a *Attempt) holdAfterRequestError(err error) {
	a.result.RowsMayBeStale, a.result.Hold = true, sched.Conflict
	if !errors.Is(err, store.ErrConflict) {
		a.result.Hold = sched.DatabaseUnavailable
		a.Host.Unreachable(err)
	}
}

func (a *Attempt) updateRow(e *store.InboxEntry) bool {
	err := a.Host.Defer(*e)
	if err != nil {
		a.holdAfterRequestError(err)
	}
	return err == nil
}

// direct handles a call that has no row. So it records nothing: unless the commit is stored, the call goes
// through the inbox, and a failure shows again there.
func (a *Attempt) handleDirectCall() {
	if !a.Host.Begin() {
		return
	}
	out := a.Executor.Handle(append(a.eventBuffer[:0], &a.Task.Direct.Entry))
	a.Host.Returned()
	if out.Handled == 0 || a.Host.Cancelled() {
		return
	}
	a.Executor.Submit()
	var err error
	a.result.StoppedTimers, a.result.SentEventIDs, err = a.Executor.Commit()
	a.result.RowsMayBeStale = err != nil
}
