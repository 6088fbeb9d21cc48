// Package invoke calls the application's code for a task of the scheduler: with its timeout, its
// checkpoints, and word to the observer. It is all that an executor knows of the worker.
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

// Env is what the tasks of one call of Run share.
type Env struct {
	News     process.News
	Control  control.Operator
	Drops    DropLog
	Stopping context.Context // ends with that of Run
}

// Host is the worker's side of a task.
type Host interface {
	// Owned reports whether a handler may start at this moment.
	Owned() bool
	// Entitled reports whether a running handler is still the only one of its execution.
	Entitled() bool
	// Stuck frees the task's worker if a call still runs, and reports whether it did.
	Stuck(*Call) bool
	// Yield is [sched.Core.Yield]. Resume waits for a worker, and reports whether code may run again.
	Yield(size int)
	Resume() bool
	// Fork waits until the CPU has room for code that runs in parallel with other code of the task. Call join when that code
	// has returned. Fork fails if ctx ends meanwhile, or if the process may start no more code.
	Fork(ctx context.Context) (join func(), ok bool)
	// Unreachable tells operators that the database does not answer.
	Unreachable(error)
	// Watch is [sched.Core.Watch], whose Ring calls a function that must not block. Taken is [sched.Core.EventsConsumed].
	Watch(ring func()) sched.PendingEvents
	Taken(seqs []int64)
}

// Task is the work on some events of one execution.
type Task struct {
	Ctx       context.Context // for requests and handlers; it outlives that of Run
	Process   *process.Process
	Env       *Env
	Host      Host
	Scheduled *sched.Task
	ID        string // of the execution
	Calls     int    // of handlers
	// Unrecorded tells that the execution may never be stored, so that nothing would end or remove a stream.
	Unrecorded bool
	// OwnTransaction tells that each commit with SQL gets a real transaction.
	OwnTransaction bool
	// Submitted is the future of [Task.SubmitHandled], or nil.
	Submitted *actor.CommitFuture
	// Undelivered are replies that the worker hands over when the task has ended.
	Undelivered []store.Reply

	call         atomic.Pointer[Call]
	cancelled    atomic.Bool
	isWriting    atomic.Bool                        // see Persist
	emitter      atomic.Pointer[emitter]            // of the last call that has emitted
	stopRetrying atomic.Pointer[context.CancelFunc] // ends the pauses of the last write that was repeated
}

// Call returns the handler that runs, or nil.
func (t *Task) Call() *Call { return t.call.Load() }

// RunsCode reports whether a handler runs, and is not a workflow's turn that waits for its commit.
func (t *Task) RunsCode() bool { return t.Call() != nil && !t.isWriting.Load() }

// Cancel ends the context of the handler that runs, and lets no other one start.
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

// Running is a method of attempt.Executor.
func (t *Task) Running() (*store.InboxEntry, string) {
	c := t.call.Load()
	if c == nil {
		return nil, ""
	}
	host, _ := os.Hostname()
	note := inboxrow.Note(c.Began, os.Getpid(), host)
	if c.isHung.Load() {
		return c.Event, inboxrow.Hung(note)
	}
	return c.Event, inboxrow.Vouched(note, time.Now())
}

// Events selects the events that wait for the execution.
func (t *Task) WaitingEvents() lookup.Events { return t.Process.EventsOf(t.Scheduled.Definition, t.ID) }

// Handling describes an attempt to the observer.
func (t *Task) Handling(e *store.Event, attempt int, err error) process.Handling {
	sender := record.SpanOf(e)
	return process.Handling{
		Definition: t.Scheduled.Definition, Execution: t.ID, Kind: e.Kind, Key: e.ID, Attempt: attempt,
		Traceparent: sender.Parent, Tracestate: sender.State, Err: err,
	}
}
