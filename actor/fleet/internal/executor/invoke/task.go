// Package invoke calls the application's code on behalf of an executor. It gives the code its context, enforces its
// timeout, runs its middleware, stores its checkpoints and stream entries, and reports to the observer. An executor
// reaches the worker only through this package.
//
// Three types are nested in each other:
//
//   - A [Task] is the work on some events of one execution.
//   - A [Call] is one call within a task: of a handler, a job's function, a workflow's turn or a publisher.
//   - A [Code] is one attempt of the application's function within a call. A handler's call has one, and a turn has one
//     for each attempt of a step.
package invoke

import (
	"context"
	"os"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Env is shared by all tasks of one call of Fleet.Run.
type Env struct {
	News     process.News // limits how often a warning is repeated
	Control  control.Operator
	Drops    DropLog
	Stopping context.Context // ends when the context of Run ends
}

// Host is what a task needs from the worker that runs it.
type Host interface {
	// MayStart reports whether a new handler may start now: the task is not cancelled, and its lease, lock and permits
	// are valid.
	MayStart() bool
	// IsSoleHandler reports whether a handler that is already running is still the only one of its execution. Unlike
	// MayStart, it stays true after the slot has been handed over to another process.
	IsSoleHandler() bool
	// Stuck frees the task's worker if the call is still running, and reports whether it did.
	Stuck(*Call) bool
	// Yield lets other tasks use the task's worker until Resume: see [sched.Core.Yield].
	Yield(size int)
	// Resume waits for a worker, and reports whether the application's code may run again.
	Resume() bool
	// Fork waits until the CPU has room for code that runs in parallel with other code of the task. Call join when that
	// code has returned. Fork fails if ctx ends meanwhile, or if the process may start no more code.
	Fork(ctx context.Context) (join func(), ok bool)
	// LogUnreachable logs that a request to the database has failed.
	LogUnreachable(error)
	// Watch returns the events that wait behind the task's own, and arranges for ring to be called when more arrive.
	// ring must not block. See [sched.Core.Watch].
	Watch(ring func()) sched.PendingEvents
	// EventsConsumed makes the scheduler forget waiting events that the task has removed from the inbox.
	EventsConsumed(seqs []int64)
}

// Task is the work on some events of one execution. The worker creates it, and passes it to an executor.
type Task struct {
	Ctx       context.Context // for database requests and handlers; it outlives the context of Run
	Process   *process.Process
	Env       *Env
	Host      Host
	Scheduled *sched.Task
	ID        string // the execution's id
	Calls     int    // how many calls have been started
	// Unrecorded is true for a job with WithoutRecord. Its execution may never be stored, so it cannot have a stream:
	// nothing would end or remove that stream.
	Unrecorded bool
	// OwnTransaction is true if each commit with SQL of the application gets a transaction of its own.
	OwnTransaction bool
	// Submitted is the future of the commit that [Task.SubmitHandled] has sent, or nil.
	Submitted *actor.CommitFuture
	// Undelivered holds replies that the worker delivers once the task has ended.
	Undelivered []store.Reply

	call         atomic.Pointer[Call] // the running call, or nil
	cancelled    atomic.Bool
	isWriting    atomic.Bool                        // true while Persist runs
	emitter      atomic.Pointer[emitter]            // the emitter of the last call that has written to the stream
	stopRetrying atomic.Pointer[context.CancelFunc] // stops Persist from retrying its latest write
}

// Call returns the running call, or nil.
func (t *Task) Call() *Call { return t.call.Load() }

// HasEmitted reports whether a handler of the task has tried to write to the stream.
func (t *Task) HasEmitted() bool { return t.emitter.Load() != nil }

// IsDirect reports whether the task handles a direct call, whose event is not stored in the inbox.
func (t *Task) IsDirect() bool { return t.Scheduled.Direct != nil }

// RunsCode reports whether the application's code may be running. That is so during a call, unless the call is a
// workflow's turn that is waiting for its commit.
func (t *Task) RunsCode() bool { return t.Call() != nil && !t.isWriting.Load() }

// Cancel cancels the context of the running call and of any later call. It also stops [Task.Persist] from retrying.
func (t *Task) Cancel() {
	t.cancelled.Store(true)
	if c := t.call.Load(); c != nil {
		c.cancel(fault.ErrStopped)
	}
	if stopRetrying := t.stopRetrying.Load(); stopRetrying != nil {
		(*stopRetrying)()
	}
}

// Cancelled reports whether Cancel was called.
func (t *Task) Cancelled() bool { return t.cancelled.Load() }

// Running returns the event of the running call, or nil, and a note for the event's row that operators can read. The
// note says since when and in which process the handler runs. Executors use Running to implement attempt.Executor.
func (t *Task) Running() (event *store.InboxEntry, note string) {
	c := t.call.Load()
	if c == nil {
		return nil, ""
	}
	host, _ := os.Hostname()
	note = inboxrow.Note(c.Began, os.Getpid(), host)
	if c.isHung.Load() {
		return c.Event, inboxrow.Hung(note)
	}
	// Vouched adds that the handler is not hung. That statement expires unless it is renewed, as after a crash.
	return c.Event, inboxrow.Vouched(note, time.Now())
}

// WaitingEvents returns a reader for the execution's events in the inbox.
func (t *Task) WaitingEvents() lookup.Events { return t.Process.EventsOf(t.Scheduled.Definition, t.ID) }

// Handling describes an attempt of the event e for the observer.
func (t *Task) Handling(e *store.Event, attempt int, err error) process.Handling {
	sender := record.SpanOf(e)
	return process.Handling{
		Definition: t.Scheduled.Definition, Execution: t.ID, Kind: e.Kind, Key: e.ID, Attempt: attempt,
		Traceparent: sender.Parent, Tracestate: sender.State, Err: err,
	}
}
