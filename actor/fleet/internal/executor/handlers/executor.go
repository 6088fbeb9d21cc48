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

// Executor is the [attempt.Executor] of one task. It handles the task's events, which all belong to one execution.
type Executor struct {
	ctx context.Context
	id  string // the execution's id
	def *Definition

	store   *actor.Store
	inbox   lookup.Events // the execution's events in the inbox; FindLasting searches only parked, delayed and urgent ones
	host    invoke.Host
	log     *slog.Logger
	process *process.Process
	task    *invoke.Task // starts and cancels the application's code
	variant Variant      // the executor itself, or the executor of package runs that contains it

	// Stored is the execution as it was last loaded or committed. Its version is 0 if it has never been stored. The
	// state after the events of the batch is in batch.commit.
	Stored *store.Execution
	memo   string // cached between tasks for effects.Step.Memo
	batch  batch

	submission submission
	memory     *jobMemory // the pooled allocation that contains this executor; nil unless the definition is a job
}

// Variant has the methods that package runs overrides for workflows. Executor calls them through this interface, and is
// itself the implementation for jobs and handlers.
type Variant interface {
	// ApplyVerdict carries out the verdict on an event.
	ApplyVerdict(v lifecycle.Verdict, e *store.InboxEntry) error
	// StartCall creates the context for a call of h and starts its timeout. The observer sees the call under name.
	StartCall(name string, h *Handler, s *effects.Step, e *store.InboxEntry) *invoke.Call
	// Invoke runs the application's code for a call that StartCall has begun.
	Invoke(c *invoke.Call, h *Handler, s *effects.Step) error
}

// NewExecutor returns the executor for a task. The executors of jobs come from a pool: see [jobMemory].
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

// Init prepares ex for a task. v is ex itself, unless another executor overrides some of its methods.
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

// Running returns the event whose handler is running and the running note for its row, or nil.
func (ex *Executor) Running() (*store.InboxEntry, string) { return ex.task.Running() }

// Load sets ex.Stored. If cached is true, it uses the scheduler's prefetched load or the cached state where it can.
// Otherwise it reads the execution.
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

// load reads the execution from the store. It returns a new execution if none is stored.
func (ex *Executor) load() (*store.Execution, error) {
	return ex.prepareLoaded(ex.store.Load(ex.ctx, ex.id).Await(ex.ctx))
}

// detachIDs replaces x's ids with equal strings that do not point into the loaded document. The ids are copied into
// the events that the execution sends, so each pending timer would otherwise keep a whole state in memory.
func (ex *Executor) detachIDs(x *store.Execution) {
	x.ID, x.ParentID = ex.id, strings.Clone(x.ParentID)
	// The strings are equal, but the assignment replaces the one that points into the document.
	if x.DefinitionID == ex.def.Name {
		x.DefinitionID = ex.def.Name
	}
}

// prepareLoaded turns the result of a load into the execution that the task works on. A missing execution becomes a new
// one. An unreadable one is cancelled if that was requested and no cleanup handler needs its state.
func (ex *Executor) prepareLoaded(x *store.Execution, err error) (*store.Execution, error) {
	if err == nil {
		ex.detachIDs(x)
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

// cancelUnreadable ends an unreadable execution if a request to cancel it is waiting, and returns the ended execution.
// That needs no state. If there is no request, or the id belongs to another definition, it returns loadErr.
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

// isCacheable reports whether x may be used for later events without being loaded again. Only a stored, running
// execution may. An outdated copy of it is detected when the next commit conflicts. With any other status, events wait
// or are dropped without a commit, so an outdated copy would go unnoticed.
func isCacheable(x *store.Execution) bool {
	return x != nil && x.Version > 0 && x.Status == store.StatusRunning
}

// Cache returns the state that the execution's next task may use instead of a load.
func (ex *Executor) Cache() sched.Cache {
	if !isCacheable(ex.Stored) {
		return sched.Cache{}
	}
	contents := hidden.Of(ex.store.Sync()).Contents(&store.Commit{Execution: ex.Stored})
	return sched.Cache{State: ex.Stored, Memo: ex.memo, LoadedBytes: contents.LoadedBytes}
}

// Declines reports whether this program leaves the delegated event e to other programs, because it cannot handle e.
// declinedBefore is true if an earlier attempt in this process has found that out.
func (ex *Executor) Declines(e *store.InboxEntry, declinedBefore bool) bool {
	// An event for a finished execution needs no handler, so any program can deal with it.
	if ex.Stored.Status.Finished() && !ex.def.Restarts(ex.Stored, e) {
		return false
	}
	if ex.def.handlerForKind(e.Event.Kind) == nil {
		// A request to cancel needs no handler, and neither does the end of a child that no program has taken.
		return e.Event.Kind != record.CancelKind && !isAbandonedChildEnd(e)
	}
	return declinedBefore
}

// isAbandonedChildEnd reports whether e is the end of a child that has been delegated for so long, without any attempt,
// that no running program seems to have a handler for it.
func isAbandonedChildEnd(e *store.InboxEntry) bool {
	isChildEnd := strings.HasPrefix(e.Event.Kind, record.ChildPrefix)
	nobodyTookIt := e.Passed && e.Attempts == 0
	return isChildEnd && nobodyTookIt && time.Since(e.Event.CreatedTime) > 5*time.Minute
}

// dropWaiting removes events that wait behind the task's own, stores the replies to them, and makes the scheduler
// forget them. It fails with a conflict if ex.Stored is outdated.
func (ex *Executor) dropWaiting(events []*store.InboxEntry, answers []store.Reply) error {
	err := ex.process.DropFor(ex.ctx, ex.Stored, events, answers)
	if err == nil {
		ex.host.EventsConsumed(process.Seqs(events))
	}
	return err
}

// IsStateCurrent reports whether ex.Stored is still the version that the database has.
func (ex *Executor) IsStateCurrent() (bool, error) {
	x, err := ex.load()
	return err == nil && x.Version == ex.Stored.Version, err
}

// CancelIfEnded cancels the running handler if its execution has been ended or deleted, or if it is a job that was
// asked to cancel. It is called on another goroutine while Handle runs.
func (ex *Executor) CancelIfEnded() error {
	if ex.def.Job {
		if err := ex.interruptJob(); err != nil {
			return err
		}
	}
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	// The handler of a reused id runs while the previous execution is still stored as finished. So a finished row means
	// that somebody has ended this execution only if its version has changed.
	if err == nil && x.Status.Finished() && x.Version != ex.Stored.Version {
		ex.task.Cancel()
	}
	// A missing row may be a new execution, and a finished row may be an earlier job's. Neither shows whether the
	// running work was deleted, so look for the wake event that a deletion sends.
	if errors.Is(err, store.ErrNotFound) || err == nil && x.Status.Finished() {
		return ex.InterruptDeleted()
	}
	return err
}

// InterruptDeleted cancels the task if a wake event reports that the execution was deleted, together with the event
// whose handler is running.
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

// interruptJob cancels a running job if a request to cancel was sent after it. It does not interrupt OnFailure.
func (ex *Executor) interruptJob() error {
	var job *store.InboxEntry
	if c := ex.task.Call(); c != nil {
		job = c.Event
	}
	switch {
	case job == nil && ex.def.OnFailure != nil:
		// It is not known yet whether the job's function or OnFailure will run. After an error the scheduler asks
		// again.
		return errHandlerNotStarted
	case job != nil && lifecycle.IsExhausted(job):
		return nil
	}
	request, err := ex.inbox.FindLasting(ex.ctx, func(e *store.InboxEntry) bool { return lifecycle.InterruptsJob(e, job) })
	if request != nil {
		ex.task.Cancel()
	}
	return err
}
