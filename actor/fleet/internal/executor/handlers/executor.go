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
	State *store.Execution
	memo  string // see effects.Step
	batch batch

	submission submission
	memory     *jobMemory // in which it lies, or nil
}

// Variant is what an executor that is built on this one may do in its own way.
type Variant interface {
	// Apply carries out the verdict on an event.
	Apply(v lifecycle.Verdict, e *store.InboxEntry) error
	// StartCall begins the call of a handler, which has a name for the observer.
	StartCall(name string, h *Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call
	// Invoke calls a handler.
	Invoke(c *invoke.Call, h *Handler, s *effects.Step) error
}

// NewExecutor returns the executor of a task.
func (d *Definition) NewExecutor(task *invoke.Task) attempt.Executor {
	if d.Job {
		m := recycled.Get().(*jobMemory)
		m.executor.Init(d, task, &m.executor)
		m.executor.memory = m
		return &m.executor
	}
	t := new(Executor)
	t.Init(d, task, t)
	return t
}

// Init prepares an executor for a task.
func (t *Executor) Init(d *Definition, task *invoke.Task, v Variant) {
	task.Unrecorded = d.Unrecorded
	task.OwnTransaction = d.OwnTransaction
	*t = Executor{
		ctx:     task.Ctx,
		id:      task.ID,
		def:     d,
		store:   task.Process.Store,
		inbox:   task.Events(),
		host:    task.Host,
		log:     task.Process.Log,
		process: task.Process,
		task:    task,
		variant: v,
		State:   task.Scheduled.Cache.State,
		memo:    task.Scheduled.Cache.Memo,
	}
}

func (t *Executor) Running() (*store.InboxEntry, string) { return t.task.Running() }

func (t *Executor) Load(cached bool) (err error) {
	if p := t.task.Scheduled.Prefetch; cached && p != nil {
		if t.State, err = t.loaded(p.Await()); err == nil {
			return nil
		}
	}
	if !cached || !isRemembered(t.State) {
		t.State, err = t.load()
	}
	return err
}

// load returns the execution as it is stored, or a new one.
func (t *Executor) load() (*store.Execution, error) {
	return t.loaded(t.store.Load(t.ctx, t.id).Await(t.ctx))
}

// detachNames replaces the names that are pieces of a loaded document with equal strings. They address the events that
// the execution sends, so each pending timer would otherwise keep a whole state in memory.
func (t *Executor) detachNames(x *store.Execution) {
	x.ID, x.ParentID = t.id, strings.Clone(x.ParentID)
	if x.DefinitionID == t.def.Name {
		x.DefinitionID = t.def.Name
	}
}

func (t *Executor) loaded(x *store.Execution, err error) (*store.Execution, error) {
	if err == nil {
		t.detachNames(x)
	}
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New(t.def.Name, t.id)
		x.Priority = t.def.Priority
		return x, nil
	case errors.Is(err, store.ErrInvalidData) && t.def.handler(record.CancelKind) == nil:
		return t.cancelUnreadable(err)
	}
	return x, err
}

// cancelUnreadable ends an execution that cannot be read if a request to cancel waits, since that
// needs no state. Otherwise it returns broken.
func (t *Executor) cancelUnreadable(broken error) (*store.Execution, error) {
	ctx := t.ctx
	cancel, err := t.inbox.FindLasting(ctx, lifecycle.IsCancelRequest)
	if cancel == nil {
		return nil, cmp.Or(err, broken)
	}
	if row, err := lookup.Execution(ctx, t.store.Sync(), t.id); row.Definition != t.def.Name {
		return nil, cmp.Or(err, broken)
	}
	if err := t.task.Env.Control.EndUnreadable(ctx, t.id, record.Cancelled, cancel.Seq, broken); err != nil {
		return nil, err
	}
	return t.store.Load(ctx, t.id).Await(ctx)
}

// isRemembered reports whether a state may serve the next events. Others keep events from being handled,
// and no commit would find out that they are old.
func isRemembered(x *store.Execution) bool {
	return x != nil && x.Version > 0 && x.Status == store.StatusRunning
}

func (t *Executor) Cache() sched.Cache {
	if !isRemembered(t.State) {
		return sched.Cache{}
	}
	contents := hidden.Of(t.store.Sync()).Contents(&store.Commit{Execution: t.State})
	return sched.Cache{State: t.State, Memo: t.memo, LoadedBytes: contents.LoadedBytes}
}

func (t *Executor) Declines(e *store.InboxEntry, before bool) bool {
	if t.State.Status.Finished() && !t.def.Restarts(t.State, e) {
		return false
	}
	if t.def.handler(e.Event.Kind) == nil {
		return e.Event.Kind != record.CancelKind && !isUnheard(e)
	}
	return before
}

// isUnheard reports whether the end of a child has waited for so long that there is no program any more
// that handles it.
func isUnheard(e *store.InboxEntry) bool {
	isChildEnd := strings.HasPrefix(e.Event.Kind, record.ChildPrefix)
	nobodyTookIt := e.Passed && e.Attempts == 0
	return isChildEnd && nobodyTookIt && time.Since(e.Event.CreatedTime) > 5*time.Minute
}

// dropWaiting is DropFor for events that wait behind the task's own, which the scheduler then has to forget.
func (t *Executor) dropWaiting(events []*store.InboxEntry, answers []store.Reply) error {
	err := t.process.DropFor(t.ctx, t.State, events, answers)
	if err == nil {
		t.host.Taken(process.Seqs(events))
	}
	return err
}

func (t *Executor) IsStateCurrent() (bool, error) {
	x, err := t.load()
	return err == nil && x.Version == t.State.Version, err
}

func (t *Executor) CancelIfEnded() error {
	if t.def.Job {
		if err := t.interruptJob(); err != nil {
			return err
		}
	}
	x, err := t.store.Load(t.ctx, t.id).Await(t.ctx)
	if err == nil && x.Status.Finished() && x.Version != t.State.Version { // a reused id runs on a finished row
		t.task.Cancel()
	}
	if errors.Is(err, store.ErrNotFound) || err == nil && x.Status.Finished() { // that may be an earlier job's
		return t.InterruptDeleted()
	}
	return err
}

// InterruptDeleted cancels a handler whose event was deleted with its execution.
func (t *Executor) InterruptDeleted() error {
	c := t.task.Call()
	wake, err := t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool {
		if e.Event.Kind != record.WakeKind {
			return false
		}
		news := record.WakeIn(e)
		return news.Deleted && (c == nil || slices.Contains(news.Discarded, c.Event.Seq))
	})
	if wake != nil {
		t.task.Cancel()
	}
	return err
}

var errNoCall = errors.New("the handler has not begun")

// interruptJob cancels a running job if a request to cancel was sent after it. OnFailure may complete.
func (t *Executor) interruptJob() error {
	var job *store.InboxEntry
	if c := t.task.Call(); c != nil {
		job = c.Event
	}
	switch {
	case job == nil && t.def.OnFailure != nil:
		return errNoCall // the scheduler asks again
	case job != nil && lifecycle.IsExhausted(job):
		return nil
	}
	request, err := t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool { return lifecycle.InterruptsJob(e, job) })
	if request != nil {
		t.task.Cancel()
	}
	return err
}
