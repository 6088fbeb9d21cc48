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

// dueAtOnce is the due time of an event that is sent without a delay.
var dueAtOnce time.Time

// Executor is the [attempt.Executor] of one task. It handles the task's events, which all belong to one execution.
type Executor struct {
	ctx context.Context
	id  string // the execution's id
	def *Definition

	store   *actor.Store
	inbox   lookup.Events // the execution's events; FindLasting searches only parked, delayed and urgent ones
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

// Init prepares ex for a task, and copies to the task the two settings of d that package invoke needs. v is ex itself,
// unless another executor overrides some of its methods.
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

// Load sets ex.Stored. If mayUseCache is true, it prefers the result of the scheduler's prefetch. If there was no
// prefetch, it keeps the cached state that Init has put into ex.Stored, provided that [isCacheable] allows it. In all
// other cases it reads the execution.
func (ex *Executor) Load(mayUseCache bool) (err error) {
	prefetch := ex.task.Scheduled.Prefetch
	if mayUseCache && prefetch != nil {
		ex.Stored, err = ex.prepareLoaded(prefetch.Await())
		if err == nil {
			return nil
		}
		// The prefetch has failed, so the execution is read again below.
	}
	usesCachedState := mayUseCache && isCacheable(ex.Stored)
	if !usesCachedState {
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
	x.ID = ex.id
	x.ParentID = strings.Clone(x.ParentID)
	// The strings are equal, but the assignment replaces the one that points into the document.
	if x.DefinitionID == ex.def.Name {
		x.DefinitionID = ex.def.Name
	}
}

// prepareLoaded turns the result of a load into the execution that the task works on. A missing execution becomes a new
// one. An unreadable execution is ended if a request to cancel it is waiting, unless the definition has an OnCancel
// handler, which would need the unreadable state.
func (ex *Executor) prepareLoaded(x *store.Execution, err error) (*store.Execution, error) {
	switch {
	case err == nil:
		ex.detachIDs(x)
		return x, nil
	case errors.Is(err, store.ErrNotFound):
		x = record.New(ex.def.Name, ex.id)
		x.Priority = ex.def.Priority
		return x, nil
	case errors.Is(err, store.ErrInvalidData) && !ex.def.hasCancelHandler():
		return ex.cancelUnreadable(err)
	}
	return x, err
}

// cancelUnreadable ends an unreadable execution if a request to cancel it is waiting, and returns the ended execution.
// It returns loadErr if there is no request, or if the id belongs to another definition. If one of these two lookups
// fails, it returns the error of that lookup.
func (ex *Executor) cancelUnreadable(loadErr error) (*store.Execution, error) {
	ctx := ex.ctx
	request, err := ex.inbox.FindLasting(ctx, lifecycle.IsCancelRequest)
	if request == nil {
		return nil, cmp.Or(err, loadErr)
	}
	// The row's definition is a column of its own, so it can be read although the execution cannot.
	row, err := lookup.Execution(ctx, ex.store.Sync(), ex.id)
	if row.Definition != ex.def.Name {
		return nil, cmp.Or(err, loadErr)
	}
	if err := ex.task.Env.Control.EndUnreadable(ctx, ex.id, record.Cancelled, request.Seq, loadErr); err != nil {
		return nil, err
	}
	// EndUnreadable has replaced the row with a readable one.
	return ex.store.Load(ctx, ex.id).Await(ctx)
}

// isCacheable reports whether x may be used for later events without being loaded again. Only a stored, running
// execution may. An outdated copy of it is detected when the next commit conflicts. With any other status, events wait
// or are dropped without a commit, so an outdated copy would go unnoticed.
func isCacheable(x *store.Execution) bool {
	return x != nil && isStored(x) && x.Status == store.StatusRunning
}

// isStored reports whether x has a row in the database. A new execution has version 0 until its first commit.
func isStored(x *store.Execution) bool { return x.Version > 0 }

// Cache returns the state that the execution's next task may use instead of a load, or nothing if ex.Stored is not
// cacheable.
func (ex *Executor) Cache() sched.Cache {
	if !isCacheable(ex.Stored) {
		return sched.Cache{}
	}
	// A loaded execution keeps its whole document in memory, which counts against the cache's size limit. The store
	// reports that size only for a commit, so the execution is wrapped in one that is never sent.
	contents := hidden.Of(ex.store.Sync()).Contents(&store.Commit{Execution: ex.Stored})
	return sched.Cache{State: ex.Stored, Memo: ex.memo, LoadedBytes: contents.LoadedBytes}
}

// Declines reports whether this program leaves the delegated event e to other programs, because it cannot handle e.
// That is so if e needs a handler and the definition has none for its kind. If there is a handler, e is declined only
// if declinedBefore is true, which means that an earlier attempt in this process could not handle e.
func (ex *Executor) Declines(e *store.InboxEntry, declinedBefore bool) bool {
	// An event for a finished execution needs no handler, so any program can deal with it.
	if ex.def.staysFinished(ex.Stored, e) {
		return false
	}
	if ex.def.handlerForKind(e.Event.Kind) == nil {
		// A request to cancel and the abandoned end of a child both succeed without a handler: see dispatch.
		needsNoHandler := e.Event.Kind == record.CancelKind || isAbandonedChildEnd(e)
		return !needsNoHandler
	}
	return declinedBefore
}

// isAbandonedChildEnd reports whether e reports the end of a child, is delegated, and has had no attempt although it
// was sent more than five minutes ago. No running program seems to have a handler for such an event.
func isAbandonedChildEnd(e *store.InboxEntry) bool {
	const abandonedAfter = 5 * time.Minute
	isChildEnd := strings.HasPrefix(e.Event.Kind, record.ChildPrefix)
	isDelegated := e.Passed
	nobodyTookIt := isDelegated && e.Attempts == 0
	return isChildEnd && nobodyTookIt && time.Since(e.Event.CreatedTime) > abandonedAfter
}

// readUnparked reads the events with the given sequence numbers. It omits those that are parked or no longer exist.
func (ex *Executor) readUnparked(seqs []int64) ([]store.InboxEntry, error) {
	const parked = false
	return ex.process.Entries(ex.ctx, seqs, parked)
}

// dropWaiting removes events that wait behind the task's own, in a write of its own, and makes the scheduler forget
// them. answers has a reply for each call among the events, in order, and is stored too. The decision to remove the
// events was based on ex.Stored, so dropWaiting fails with a conflict if ex.Stored is outdated.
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
// asked to cancel. The scheduler has it called on another goroutine while Handle runs, and again after an error.
func (ex *Executor) CancelIfEnded() error {
	if ex.def.Job {
		if err := ex.interruptJob(); err != nil {
			return err
		}
	}
	x, err := ex.store.Load(ex.ctx, ex.id).Await(ex.ctx)
	isMissing := errors.Is(err, store.ErrNotFound)
	isFinished := err == nil && x.Status.Finished()
	// The handler of a reused id runs while the previous execution is still stored as finished. So a finished row means
	// that somebody has ended this execution only if its version has changed.
	if isFinished && x.Version != ex.Stored.Version {
		ex.task.Cancel()
	}
	// The row does not show whether the running work was deleted: it is also missing while a new execution handles its
	// first event, and a finished row may be an earlier job's. So look for the wake event that a deletion sends.
	if isMissing || isFinished {
		return ex.InterruptDeleted()
	}
	return err
}

// InterruptDeleted cancels the task if its execution has been deleted. It learns of that from the wake event that a
// deletion sends, which lists the events that were deleted too. While a handler is running, the list must include that
// handler's event, because the deletion may otherwise have been that of earlier work at the same id.
func (ex *Executor) InterruptDeleted() error {
	running := ex.task.Call()
	reportsDeletion := func(e *store.InboxEntry) bool {
		if e.Event.Kind != record.WakeKind {
			return false
		}
		wake := record.WakeIn(e)
		if running == nil {
			return wake.Deleted
		}
		return wake.Deleted && slices.Contains(wake.Discarded, running.Event.Seq)
	}
	deletion, err := ex.inbox.FindLasting(ex.ctx, reportsDeletion)
	if deletion != nil {
		ex.task.Cancel()
	}
	return err
}

var errHandlerNotStarted = errors.New("the handler has not begun")

// interruptJob cancels the task of a job if a waiting request to cancel applies to that job: see
// [lifecycle.InterruptsJob]. It never interrupts OnFailure, which may already have undone half of the job's work.
func (ex *Executor) interruptJob() error {
	var job *store.InboxEntry // the job's start event; nil while no handler is running
	if running := ex.task.Call(); running != nil {
		job = running.Event
	}
	switch {
	case job == nil && ex.def.OnFailure != nil:
		// It is not known yet whether the job's function or OnFailure will run. The error makes the scheduler repeat
		// the check later.
		return errHandlerNotStarted
	case job != nil && lifecycle.IsExhausted(job):
		// The job has used up its attempts, so the running handler is OnFailure.
		return nil
	}
	interruptsJob := func(e *store.InboxEntry) bool { return lifecycle.InterruptsJob(e, job) }
	request, err := ex.inbox.FindLasting(ex.ctx, interruptsJob)
	if request != nil {
		ex.task.Cancel()
	}
	return err
}
