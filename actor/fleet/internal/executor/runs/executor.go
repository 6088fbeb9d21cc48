// Package runs is the executor of workflows. It builds on the executor of package handlers, and differs in two ways: it
// carries out the verdicts that only runs get, and it calls package flow for a turn instead of calling a handler.
//
// A run is an execution. A turn is the handling of one of its events, such as the start, a message, the run's single
// timer, or the end of a child.
//
// A turn commits before each step of the workflow. That commit stores the previous step's outcome and the next step's
// start in the journal. If another process has taken over, the commit conflicts on the execution's version, so the
// stale worker starts no further step. A run's first commit has no version to compare, so it is refused if the event is
// gone. Checkpoints could not hold the journal, because they are deleted with their event and ignore the version.
//
// The event stays in the inbox until the turn's last commit, so that the run is resumed after a crash. Delivering an
// event to a run a second time must therefore change nothing.
package runs

import (
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/executor/handlers"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// Define turns d into a workflow whose events are all handled by takeTurn. It returns the function that creates the
// executor for each task.
func Define(d *handlers.Definition, takeTurn turn.Handler) func(*invoke.Task) attempt.Executor {
	h := &handlers.Handler{Policy: d.Policy}
	h.WritesWhileRunning.Store(true) // A turn commits before each step.
	d.Handlers = map[string]*handlers.Handler{record.StartKind: h, record.CancelKind: h, lifecycle.AnyKind: h}
	d.Workflow = true
	d.Halt = true // A parked event suspends the run, so that no later event overtakes it.
	d.CreatedBy = []string{record.StartKind}
	sawEarlyMessage := new(atomic.Bool)
	return func(task *invoke.Task) attempt.Executor {
		ex := &executor{
			ctx:             task.Ctx,
			id:              task.ID,
			def:             d,
			store:           task.Process.Store,
			inbox:           task.WaitingEvents(),
			host:            task.Host,
			log:             task.Process.Log,
			process:         task.Process,
			task:            task,
			takeTurn:        takeTurn,
			sawEarlyMessage: sawEarlyMessage,
		}
		ex.handlers.Init(d, task, ex)
		return ex
	}
}

// executor is the [attempt.Executor] of one task of a workflow. It is also the [handlers.Variant] of the executor that
// it contains.
type executor struct {
	ctx context.Context
	id  string // the run's id
	def *handlers.Definition

	store   *actor.Store
	inbox   lookup.Events // the events that wait for the run
	host    invoke.Host
	log     *slog.Logger
	process *process.Process
	task    *invoke.Task // starts and cancels the turns

	// handlers does everything that is the same for runs and other executions. It holds the stored state and the next
	// commit.
	handlers handlers.Executor

	takeTurn turn.Handler
	// sawEarlyMessage is true once this process has parked a message that arrived before the start of its run. All
	// tasks of the workflow share it.
	sawEarlyMessage *atomic.Bool
	// currentTurn is the turn that is running, or nil. CancelIfEnded reads it on another goroutine.
	currentTurn atomic.Pointer[runTurn]
	// otherTakenSeqs lists the events, other than the turn's own, that the turn's last commit removes.
	otherTakenSeqs []int64
	// cleanupPending is true if the last turn left the run cancelled or failed, but not yet finished.
	cleanupPending bool

	// These fields describe the turn's latest commit until it is stored. They are needed to recover if it fails.
	runStartID     string                         // Header.Start of the run that the commit writes
	unsavedEntries []*runlog.Entry                // the commit's journal entries
	stepEffects    map[*runlog.Entry]turn.Effects // the effects of the steps whose outcomes it stores
	omittable      omission                       // what it could leave out

	// storeOutcomes sets these fields during that recovery.
	committedEffectsAlone bool  // a step's effects were tried in a commit of their own
	parkReason            error // why the run must be parked after a step's effects were refused, or nil
}

// The next five methods of [attempt.Executor] are the same for runs as for other executions.

func (ex *executor) Load(cached bool) error { return ex.handlers.Load(cached) }

func (ex *executor) IsStateCurrent() (bool, error) { return ex.handlers.IsStateCurrent() }

func (ex *executor) Running() (*store.InboxEntry, string) { return ex.task.Running() }

func (ex *executor) Classify(e *store.InboxEntry, err error) attempt.Failure {
	return ex.handlers.Classify(e, err)
}

func (ex *executor) BeforePark(e *store.InboxEntry, f attempt.Failure) error {
	return ex.handlers.BeforePark(e, f)
}

// Handle handles events as package handlers does, and then does what only runs need. If a request to cancel has to wait
// for a worker, it cancels the run's children at once: see cancel_children.go. If a turn has failed, it stores the
// outcomes of the turn's steps, unless the error is a conflict or an unreachable database.
func (ex *executor) Handle(events []*store.InboxEntry) attempt.Outcome {
	out := ex.handlers.Handle(events)
	if out.NeedsWorker && ex.task.Scheduled.WouldWait {
		if err := ex.cancelChildrenEarly(events[0]); err != nil {
			return attempt.Outcome{Err: err}
		}
	}
	if ex.cleanupPending {
		out.Ending = sched.Closing // The scheduler learns that the run needs a worker for its cleanup.
	}
	// A turn never joins a batch that already has events, so only the first event can have had one.
	firstEventFailed := out.Err != nil && out.Handled == 0
	if firstEventFailed && !fault.IsUnreachable(out.Err) {
		out.Err = ex.recoverFromFailure(out.Err)
	}
	return out
}

// Persist implements [attempt.Persister].
func (ex *executor) Persist(write func() error) error { return ex.task.Persist(write) }

func (ex *executor) Submit() { ex.handlers.Submit() }

// Commit waits for the turn's last commit: see [handlers.Executor.Commit]. If the commit is refused or conflicts,
// Commit stores the outcomes of its steps separately, so that those steps do not run again. If it succeeds, Commit
// makes the scheduler forget the other events that the turn has removed from the inbox.
func (ex *executor) Commit() (stoppedTimers, sentEventIDs []string, err error) {
	stoppedTimers, sentEventIDs, err = ex.handlers.Commit()
	switch {
	case attempt.Refused(err):
		err = ex.recoverFromFailure(err)
	case errors.Is(err, store.ErrConflict):
		ex.rescueOutcomes()
	case err == nil && len(ex.otherTakenSeqs) > 0:
		ex.host.EventsConsumed(ex.otherTakenSeqs) // The attempt reports only the task's own events as gone.
	}
	return stoppedTimers, sentEventIDs, err
}

// Cache returns the state that the run's next task may use instead of a load. It returns nothing for a run whose timer
// is more than a minute away, because such states would fill the cache, and are rarely needed before they are evicted.
// The exception is a run that package flow keeps in memory, which the stamp in its header shows.
func (ex *executor) Cache() sched.Cache {
	c := ex.handlers.Cache()
	if c.State == nil {
		return c
	}
	h, _, _ := runlog.HeaderOf(c.State)
	isKeptInMemory := h.Stamp != ""
	if !isKeptInMemory && hasDistantTimer(h) {
		return sched.Cache{}
	}
	return c
}

// hasDistantTimer reports whether the run has a timer that is due in more than a minute.
func hasDistantTimer(h runlog.Header) bool {
	return h.Wake > time.Now().Add(time.Minute).UnixMicro()
}

var errTurnNotStarted = errors.New("the turn has not begun")

// CancelIfEnded checks, on another goroutine, whether the running turn has to react to something. It cancels the task
// if the run was terminated or deleted. It interrupts the turn if a request to cancel is waiting, or if the run was
// suspended and has been resumed. It also passes on an operator's request to give up hung steps.
func (ex *executor) CancelIfEnded() error {
	current := ex.currentTurn.Load()
	if current == nil {
		return errTurnNotStarted // After an error the scheduler asks again.
	}
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	// The turn of a reused id may begin while the previous run is still stored as finished. So a finished row means
	// that somebody has ended this run only if its version has changed.
	wasEndedByOther := err == nil && x.Status.Finished() && x.Version != current.version
	if wasEndedByOther {
		ex.task.Cancel()
		return nil
	}
	// A new run has no row either until its first commit. So InterruptDeleted cancels the task only if it finds a wake
	// event that reports a deletion.
	if errors.Is(err, store.ErrNotFound) {
		err = ex.handlers.InterruptDeleted()
	}
	if err != nil {
		return err
	}
	return current.interruptIfNeeded(x)
}

// interruptIfNeeded closes the channel of [runTurn.Cancelled] if a request to cancel is waiting, or if the run was
// suspended and has been resumed. The same search of the inbox also finds an operator's request to give up hung steps,
// which is carried out here. stored is the run as it was just read from the database, or nil if there is none.
func (t *runTurn) interruptIfNeeded(stored *store.Execution) error {
	hasCancelRequest := false
	err := t.executor.visitLasting(func(e *store.InboxEntry) {
		t.hungSteps.giveUpIfRequested(e)
		hasCancelRequest = hasCancelRequest || lifecycle.InterruptsTurn(e, t.call.Event, t.parent)
	})
	isActive := stored != nil && stored.Status != store.StatusSuspended
	wasResumed := t.maybeSuspended.Load() && isActive
	if hasCancelRequest {
		t.cancelRequested.Store(true)
	}
	if hasCancelRequest || wasResumed {
		t.interruptOnce.Do(func() { close(t.interrupted) })
	}
	return err
}

// visitLasting calls visit for each of the run's events that is parked, delayed or urgent.
func (ex *executor) visitLasting(visit func(*store.InboxEntry)) error {
	_, err := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) (isFound bool) {
		visit(e)
		return false
	})
	return err
}
