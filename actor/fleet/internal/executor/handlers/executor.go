package handlers

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// Executor is the [attempt.Executor] of one task.
type Executor struct {
	ctx context.Context
	id  string // of the execution
	def *Definition

	store   *actor.Store
	inbox   lookup.Events // the events that wait for the execution
	host    invoke.Host
	log     *slog.Logger
	process *process.Process
	task    *invoke.Task // starts and cancels the application's code
	variant Variant

	// State is the execution as it is stored.
	Stored *store.Execution
	memo   string // see effects.Step
	batch  batch

	submission submission
	memory     *jobMemory // in which it lies, or nil
}

// Variant is what an executor that is built on this one may do in its own way.
type Variant interface {
	// Apply carries out the verdict on an event.
	ApplyVerdict(v lifecycle.Verdict, e *store.InboxEntry) error
	// StartCall begins the call of a handler, which has a name for the observer.
	StartCall(name string, h *Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call
	// Invoke calls a handler.
	Invoke(c *invoke.Call, h *Handler, s *effects.Step) error
}

// NewExecutor returns the executor of a task.
func (d *Definition) NewExecutor(task *invoke.Task) attempt.Executor {
	if d.Job {
		m := jobMemoryPool.Get().(*jobMemory)
		m.executor.Init(d, task, &m.executor)
		m.executor.memory = m
		return &m.executor
	}
	ex := new(Executor)
	ex.Init(d, task, ex)
	return ex
}

// Init prepares an executor for a task.
func (ex *Executor) Init(d *Definition, task *invoke.Task, v Variant) {
	task.Unrecorded = d.Unrecorded
	task.OwnTransaction = d.OwnTransaction
	*ex = Executor{
		ctx:     task.Ctx,
		id:      task.ID,
		def:     d,
		store:   task.Process.Store,
		inbox:   task.WaitingEvents(),
		host:    task.Host,
		log:     task.Process.Log,
		process: task.Process,
		task:    task,
		variant: v,
		Stored:  task.Scheduled.Cache.State,
		memo:    task.Scheduled.Cache.Memo,
	}
}

func (ex *Executor) Running() (*store.InboxEntry, string) { return ex.task.Running() }

func (ex *Executor) Load(cached bool) (err error) {
	if p := ex.task.Scheduled.Prefetch; cached && p != nil {
		if ex.Stored, err = ex.prepareLoaded(p.Await()); err == nil {
			return nil
		}
	}
	if !cached || !isCacheable(ex.Stored) {
		ex.Stored, err = ex.load()
	}
	return err
}

// load returns the execution as it is stored, or a new one.
func (ex *Executor) load() (*store.Execution, error) {
	return ex.prepareLoaded(ex.store.Load(ex.ctx, ex.id).Await(ex.ctx))
}

// detachNames replaces the names that are pieces of a loaded document with equal strings. They address the events that
// the execution sends, so each pending timer would otherwise keep a whole state in memory.
func (ex *Executor) detachNames(x *store.Execution) {
	x.ID, x.ParentID = ex.id, strings.Clone(x.ParentID)
	if x.DefinitionID == ex.def.Name {
		x.DefinitionID = ex.def.Name
	}
}

func (ex *Executor) prepareLoaded(x *store.Execution, err error) (*store.Execution, error) {
	if err == nil {
		ex.detachNames(x)
	}
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New(ex.def.Name, ex.id)
		x.Priority = ex.def.Priority
		return x, nil
	case errors.Is(err, store.ErrInvalidData) && ex.def.handlerForKind(record.CancelKind) == nil:
		return ex.cancelUnreadable(err)
	}
	return x, err
}

// cancelUnreadable ends an execution that cannot be read if a request to cancel waits, since that
// needs no state. Otherwise it returns broken.
func (ex *Executor) cancelUnreadable(loadErr error) (*store.Execution, error) {
	ctx := ex.ctx
	cancel, err := ex.inbox.FindLasting(ctx, lifecycle.IsCancelRequest)
	if cancel == nil {
		return nil, cmp.Or(err, loadErr)
	}
	if row, err := lookup.Execution(ctx, ex.store.Sync(), ex.id); row.Definition != ex.def.Name {
		return nil, cmp.Or(err, loadErr)
	}
	if err := ex.task.Env.Control.EndUnreadable(ctx, ex.id, record.Cancelled, cancel.Seq, loadErr); err != nil {
		return nil, err
	}
	return ex.store.Load(ctx, ex.id).Await(ctx)
}

// isRemembered reports whether a state may serve the next events. Others keep events from being handled,
// and no commit would find out that they are old.
func isCacheable(x *store.Execution) bool {
	return x != nil && x.Version > 0 && x.Status == store.StatusRunning
}

func (ex *Executor) Cache() sched.Cache {
	if !isCacheable(ex.Stored) {
		return sched.Cache{}
	}
	contents := hidden.Of(ex.store.Sync()).Contents(&store.Commit{Execution: ex.Stored})
	return sched.Cache{State: ex.Stored, Memo: ex.memo, LoadedBytes: contents.LoadedBytes}
}

func (ex *Executor) Declines(e *store.InboxEntry, declinedBefore bool) bool {
	if ex.Stored.Status.Finished() && !ex.def.Restarts(ex.Stored, e) {
		return false
	}
	if ex.def.handlerForKind(e.Event.Kind) == nil {
		return e.Event.Kind != record.CancelKind && !isAbandonedChildEnd(e)
	}
	return declinedBefore
}

// isUnheard reports whether the end of a child has waited for so long that there is no program any more
// that handles it.
func isAbandonedChildEnd(e *store.InboxEntry) bool {
	isChildEnd := strings.HasPrefix(e.Event.Kind, record.ChildPrefix)
	nobodyTookIt := e.Passed && e.Attempts == 0
	return isChildEnd && nobodyTookIt && time.Since(e.Event.CreatedTime) > 5*time.Minute
}

// dropWaiting is DropFor for events that wait behind the task's own, which the scheduler then has to forget.
func (ex *Executor) dropWaiting(events []*store.InboxEntry, answers []store.Reply) error {
	err := ex.process.DropFor(ex.ctx, ex.Stored, events, answers)
	if err == nil {
		ex.host.Taken(process.Seqs(events))
	}
	return err
}

func (ex *Executor) IsStateCurrent() (bool, error) {
	x, err := ex.load()
	return err == nil && x.Version == ex.Stored.Version, err
}

func (ex *Executor) CancelIfEnded() error {
	if ex.def.Job {
		if err := ex.interruptJob(); err != nil {
			return err
		}
	}
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	if err == nil && x.Status.Finished() && x.Version != ex.Stored.Version { // a reused id runs on a finished row
		ex.task.Cancel()
	}
	if errors.Is(err, store.ErrNotFound) || err == nil && x.Status.Finished() { // that may be an earlier job's
		return ex.InterruptDeleted()
	}
	return err
}

// InterruptDeleted cancels a handler whose event was deleted with its execution.
func (ex *Executor) InterruptDeleted() error {
	c := ex.task.Call()
	wake, err := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) bool {
		if e.Event.Kind != record.WakeKind {
			return false
		}
		news := record.WakeIn(e)
		return news.Deleted && (c == nil || slices.Contains(news.Discarded, c.Event.Seq))
	})
	if wake != nil {
		ex.task.Cancel()
	}
	return err
}

var errHandlerNotStarted = errors.New("the handler has not begun")

// interruptJob cancels a running job if a request to cancel was sent after it. OnFailure may complete.
func (ex *Executor) interruptJob() error {
	var job *store.InboxEntry
	if c := ex.task.Call(); c != nil {
		job = c.Event
	}
	switch {
	case job == nil && ex.def.OnFailure != nil:
		return errHandlerNotStarted // the scheduler asks again
	case job != nil && lifecycle.IsExhausted(job):
		return nil
	}
	request, err := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) bool { return lifecycle.InterruptsJob(e, job) })
	if request != nil {
		ex.task.Cancel()
	}
	return err
}
