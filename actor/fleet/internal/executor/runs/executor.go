// Package runs is the executor of workflows. It carries out the verdicts that only runs get, and takes a turn of
// package flow in place of each handler. It leaves the rest to an executor of package handlers.
//
// A run is an execution, and a turn is the handling of one of its events: the start, a message, its one timer, or a
// child's end.
//
// A commit goes before each step. It stores the previous step's outcome and the next step's start in the journal. A
// stale worker loses that commit by the execution's version, so it starts no further step. A run's first commit has
// no version to compare, so it is refused if the event is gone. Checkpoints could not hold a journal: they end with
// their event, and ignore the version.
//
// The event stays in the inbox until the turn's last commit, and so brings the run back after a crash. Delivering an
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

// Define makes a definition a workflow, and returns what makes its executors.
func Define(d *handlers.Definition, takeTurn turn.Handler) func(*invoke.Task) attempt.Executor {
	h := &handlers.Handler{Policy: d.Policy}
	h.WritesWhileRunning.Store(true) // a turn commits by itself
	d.Handlers = map[string]*handlers.Handler{record.StartKind: h, record.CancelKind: h, lifecycle.AnyKind: h}
	d.Workflow, d.Halt, d.CreatedBy = true, true, []string{record.StartKind}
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

// executor is the [attempt.Executor] of one task, and the [handlers.Variant] of its own handlers.
type executor struct {
	ctx context.Context
	id  string // of the run
	def *handlers.Definition

	store   *actor.Store
	inbox   lookup.Events // the events that wait for the run
	host    invoke.Host
	log     *slog.Logger
	process *process.Process
	task    *invoke.Task // starts and cancels the turns

	// handlers does all in which a run is like any execution. It holds the stored state and the next commit.
	handlers handlers.Executor

	takeTurn              turn.Handler
	sawEarlyMessage       *atomic.Bool                   // this process has parked a message before the start of a run of the workflow
	currentTurn           atomic.Pointer[runTurn]        // the one under way
	runStartID            string                         // of the run that the last turn has written
	unsavedEntries        []*runlog.Entry                // what a turn has put into its latest commit, until that is stored
	stepEffects           map[*runlog.Entry]turn.Effects // by steps, with their outcomes
	committedEffectsAlone bool                           // what they have asked for may be why a commit was refused
	alsoTaken             []int64                        // the events beside its own that a turn's last commit takes
	cleanupPending        bool                           // the last turn has left a cleanup for later ones
	parkReason            error                          // why the run is parked for such a refusal

	omittable omission // in the latest commit of a turn, until that is stored
}

func (ex *executor) Load(cached bool) error { return ex.handlers.Load(cached) }

func (ex *executor) IsStateCurrent() (bool, error) { return ex.handlers.IsStateCurrent() }

func (ex *executor) Running() (*store.InboxEntry, string) { return ex.task.Running() }

func (ex *executor) Classify(e *store.InboxEntry, err error) attempt.Failure {
	return ex.handlers.Classify(e, err)
}

func (ex *executor) BeforePark(e *store.InboxEntry, f attempt.Failure) error {
	return ex.handlers.BeforePark(e, f)
}

func (ex *executor) Handle(events []*store.InboxEntry) attempt.Outcome {
	out := ex.handlers.Handle(events)
	if out.NeedsWorker && ex.task.Scheduled.WouldWait {
		if err := ex.cancelChildrenEarly(events[0]); err != nil {
			return attempt.Outcome{Err: err}
		}
	}
	if ex.cleanupPending {
		out.Ending = sched.Closing
	}
	if out.Err != nil && out.Handled == 0 && !fault.IsUnreachable(out.Err) {
		out.Err = ex.recoverFromRefusal(out.Err)
	}
	return out
}

// Persist makes the executor an [attempt.Persister].
func (ex *executor) Persist(write func() error) error { return ex.task.Persist(write) }

func (ex *executor) Submit() { ex.handlers.Submit() }

func (ex *executor) Commit() (stopped, set []string, err error) {
	if stopped, set, err = ex.handlers.Commit(); attempt.Refused(err) {
		err = ex.recoverFromRefusal(err)
	} else if errors.Is(err, store.ErrConflict) {
		ex.rescueOutcomes(nil)
	} else if err == nil && len(ex.alsoTaken) > 0 {
		ex.host.Taken(ex.alsoTaken)
	}
	return stopped, set, err
}

// Cache leaves out a run that sleeps for long.
func (ex *executor) Cache() sched.Cache {
	c := ex.handlers.Cache()
	if c.State != nil {
		if h, _, _ := runlog.HeaderOf(c.State); h.Stamp == "" && h.Wake > time.Now().Add(time.Minute).UnixMicro() {
			return sched.Cache{}
		}
	}
	return c
}

var errTurnNotStarted = errors.New("the turn has not begun")

// CancelIfEnded tells a turn of a request to cancel or to give up hung steps, and stops it if its execution was terminated.
func (ex *executor) CancelIfEnded() error {
	current := ex.currentTurn.Load()
	if current == nil {
		return errTurnNotStarted // the scheduler asks again
	}
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	if err == nil && x.Status.Finished() && x.Version != current.version {
		ex.task.Cancel()
		return nil
	} else if errors.Is(err, store.ErrNotFound) {
		err = ex.handlers.InterruptDeleted()
	}
	if err != nil {
		return err
	}
	hasCancelRequest := false
	_, err = ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) bool {
		current.hungSteps.giveUpIfRequested(e)
		hasCancelRequest = hasCancelRequest || lifecycle.InterruptsTurn(e, current.call.Event, current.parent)
		return false
	})
	wasResumed := current.maybeSuspended.Load() && x != nil && x.Status != store.StatusSuspended
	if hasCancelRequest {
		current.cancelRequested.Store(true)
	}
	if hasCancelRequest || wasResumed {
		current.interruptOnce.Do(func() { close(current.interrupted) })
	}
	return err
}
