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
	h.Alone.Store(true) // a turn commits by itself
	d.Handlers = map[string]*handlers.Handler{record.StartKind: h, record.CancelKind: h, lifecycle.AnyKind: h}
	d.Workflow, d.Halt, d.CreatedBy = true, true, []string{record.StartKind}
	sawEarly := new(atomic.Bool)
	return func(task *invoke.Task) attempt.Executor {
		t := &executor{
			ctx:      task.Ctx,
			id:       task.ID,
			def:      d,
			store:    task.Process.Store,
			inbox:    task.Events(),
			host:     task.Host,
			log:      task.Process.Log,
			process:  task.Process,
			task:     task,
			takeTurn: takeTurn,
			sawEarly: sawEarly,
		}
		t.handlers.Init(d, task, t)
		return t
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

	takeTurn turn.Handler
	sawEarly *atomic.Bool                   // this process has parked a message before the start of a run of the workflow
	turn     atomic.Pointer[runTurn]        // the one under way
	start    string                         // of the run that the last turn has written
	unsaved  []*runlog.Entry                // what a turn has put into its latest commit, until that is stored
	asked    map[*runlog.Entry]turn.Effects // by steps, with their outcomes
	blamed   bool                           // what they have asked for may be why a commit was refused
	others   []int64                        // the events beside its own that a turn's last commit takes
	closing  bool                           // the last turn has left a cleanup for later ones
	parking  error                          // why the run is parked for such a refusal

	dispensable omission // in the latest commit of a turn, until that is stored
}

func (t *executor) Load(cached bool) error { return t.handlers.Load(cached) }

func (t *executor) IsStateCurrent() (bool, error) { return t.handlers.IsStateCurrent() }

func (t *executor) Running() (*store.InboxEntry, string) { return t.task.Running() }

func (t *executor) Classify(e *store.InboxEntry, err error) attempt.Failure {
	return t.handlers.Classify(e, err)
}

func (t *executor) BeforePark(e *store.InboxEntry, f attempt.Failure) error {
	return t.handlers.BeforePark(e, f)
}

func (t *executor) Handle(events []*store.InboxEntry) attempt.Outcome {
	out := t.handlers.Handle(events)
	if out.NeedsWorker && t.task.Scheduled.WouldWait {
		if err := t.cancelChildrenEarly(events[0]); err != nil {
			return attempt.Outcome{Err: err}
		}
	}
	if t.closing {
		out.Ending = sched.Closing
	}
	if out.Err != nil && out.Handled == 0 && !fault.IsUnreachable(out.Err) {
		out.Err = t.keepOutcomes(out.Err)
	}
	return out
}

// Persist makes the executor an [attempt.Persister].
func (t *executor) Persist(write func() error) error { return t.task.Persist(write) }

func (t *executor) Submit() { t.handlers.Submit() }

func (t *executor) Commit() (stopped, set []string, err error) {
	if stopped, set, err = t.handlers.Commit(); attempt.Refused(err) {
		err = t.keepOutcomes(err)
	} else if errors.Is(err, store.ErrConflict) {
		t.rescue(nil)
	} else if err == nil && len(t.others) > 0 {
		t.host.Taken(t.others)
	}
	return stopped, set, err
}

// Cache leaves out a run that sleeps for long.
func (t *executor) Cache() sched.Cache {
	c := t.handlers.Cache()
	if c.State != nil {
		if h, _, _ := runlog.HeaderOf(c.State); h.Stamp == "" && h.Wake > time.Now().Add(time.Minute).UnixMicro() {
			return sched.Cache{}
		}
	}
	return c
}

var errNoTurn = errors.New("the turn has not begun")

// CancelIfEnded tells a turn of a request to cancel or to give up hung steps, and stops it if its execution was terminated.
func (t *executor) CancelIfEnded() error {
	now := t.turn.Load()
	if now == nil {
		return errNoTurn // the scheduler asks again
	}
	x, err := t.store.Load(t.ctx, t.id).Await(t.ctx)
	if err == nil && x.Status.Finished() && x.Version != now.version {
		t.task.Cancel()
		return nil
	} else if errors.Is(err, store.ErrNotFound) {
		err = t.handlers.InterruptDeleted()
	}
	if err != nil {
		return err
	}
	asked := false
	_, err = t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool {
		now.hangs.see(e)
		asked = asked || lifecycle.InterruptsTurn(e, now.call.Event, now.parent)
		return false
	})
	wasResumed := now.held.Load() && x != nil && x.Status != store.StatusSuspended
	if asked {
		now.requested.Store(true)
	}
	if asked || wasResumed {
		now.cancel.Do(func() { close(now.cancelled) })
	}
	return err
}
