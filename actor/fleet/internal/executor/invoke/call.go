package invoke

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Call is one call of a handler, a job's function, a workflow's turn or a publisher. It lasts from [Task.Start] to
// [Call.End].
type Call struct {
	Event   *store.InboxEntry
	Began   time.Time
	Timeout time.Duration
	Ctx     context.Context
	// InRun is true if the call is a turn of a workflow run. A turn cannot use a [Checkpoints].
	InRun bool
	// IsNewExecution is true if nothing is stored under the execution's id yet.
	IsNewExecution bool
	// ChosenBy is the execution's parent if that parent has chosen the id: see [record.ChosenBy].
	ChosenBy string
	// Tenant and ParentID are those of the execution.
	Tenant   record.Tenant
	ParentID string

	task              *Task
	cancel            context.CancelCauseFunc
	observed          *process.Handling                // what the observer is told; nil without an observer
	code              Code                             // the handler's attempt; the steps of a turn each have their own
	isHung            atomic.Bool                      // the handler was still running well after its timeout
	neededStoredEvent atomic.Bool                      // a direct call was stopped because it needs its event's row
	checkpoints       atomic.Pointer[Checkpoints]      // nil until the handler uses a checkpoint
	emitter           atomic.Pointer[emitter]          // nil until the handler writes to its stream
	ownCancel         atomic.Pointer[actor.DoneFuture] // nil until a job cancels itself

	mu    sync.Mutex  // keeps ExpireAfter from restarting a timer that End has stopped
	timer *time.Timer // calls expire at the timeout
}

type callKey struct{}

// CallOf returns the call of the handler or turn that ctx is derived from, or nil. The call may have ended.
func CallOf(ctx context.Context) *Call {
	c, _ := ctx.Value(callKey{}).(*Call)
	return c
}

// InHandler reports whether ctx belongs to a handler or turn that is still running.
func InHandler(ctx context.Context) bool {
	c := CallOf(ctx)
	return c != nil && c.isRunning()
}

// isRunning reports whether the call has not ended yet.
func (c *Call) isRunning() bool { return c.task.Call() == c }

// Start begins a call for the event e. It creates the call's context, starts the timeout, and tells the observer, if
// there is one. The parameter handler is the name under which the observer sees the call, and carried holds the context
// values and the trace span that the call inherits. The caller must then run the application's code, and pass its error
// to [Call.End].
func (t *Task) Start(handler string, timeout time.Duration, e *store.InboxEntry, carried record.Carried) *Call {
	t.Calls++
	c := &Call{task: t, Event: e, Began: time.Now(), Timeout: timeout}
	c.Ctx, c.cancel = context.WithCancelCause(t.Ctx)
	t.call.Store(c)
	// This check follows the store above, so that a concurrent Cancel either finds the call or is noticed here.
	if t.Cancelled() {
		c.cancel(fault.ErrStopped)
	}
	c.timer = time.AfterFunc(timeout, c.expire)
	if carried.Values != (store.Object{}) {
		c.Ctx = process.WithValues(c.Ctx, carried.Values)
	}
	if t.Process.Observed {
		c.beginObserving(handler, carried)
	}
	return c
}

// beginObserving tells the observer that the call begins, and keeps the description in c.observed for [Call.End]. The
// context that the observer returns becomes the call's context.
func (c *Call) beginObserving(handler string, carried record.Carried) {
	t, e := c.task, c.Event
	c.observed = new(t.Handling(&e.Event, e.Attempts+1, nil))
	c.observed.Handler = handler
	c.observed.Within = carried.Span.Parent
	c.observed.WithinTracestate = carried.Span.State
	isFirstAttempt := e.Attempts == 0 && e.RetryAt.IsZero()
	c.observed.First = isFirstAttempt
	// The time in the queue is reported only for a first attempt. It is unknown if the row's due time has been replaced
	// with a marker, such as that of a delegated event.
	queuedSince := time.UnixMicro(record.RowOf(e).Since)
	isRealTime := queuedSince.After(inboxrow.DelegatedAt)
	if isFirstAttempt && isRealTime {
		c.observed.Waited = max(0, c.Began.Sub(queuedSince))
	}
	c.Ctx = t.Process.Observer.Begin(c.Ctx, *c.observed)
}

// HandlerContext returns a child of c.Ctx in which [CallOf] finds c.
func (c *Call) HandlerContext() context.Context { return context.WithValue(c.Ctx, callKey{}, c) }

// HasCheckpoints reports whether the handler has read or written a checkpoint.
func (c *Call) HasCheckpoints() bool { return c.checkpoints.Load() != nil }

// stopIfDirect is called before an operation that needs the event's row in the inbox. A direct call has no row, so
// stopIfDirect cancels it and returns an error, and the event then goes through the inbox. For any other call it
// returns nil.
func (c *Call) stopIfDirect() error {
	if !c.task.IsDirect() {
		return nil
	}
	c.neededStoredEvent.Store(true)
	c.task.Cancel()
	return fault.ErrStopped
}

// NeededStoredEvent reports whether this is a direct call that was stopped because it needed its event to be stored.
func (c *Call) NeededStoredEvent() bool { return c.neededStoredEvent.Load() }

// ExpireAfter makes the call time out after d from now. It does nothing if the call has already timed out or ended.
func (c *Call) ExpireAfter(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	wasPending := c.timer.Stop()
	if wasPending {
		c.timer.Reset(d)
	}
}

// expire cancels the call's context at its timeout. If the handler ignores that and is still running after
// sched.AbandonAfter, its worker is freed for other tasks and an error is logged.
func (c *Call) expire() {
	c.cancel(fault.ErrTimeout)
	time.AfterFunc(sched.AbandonAfter, func() {
		// [Task.Running] shows this flag to operators. It has no effect if the call has ended.
		c.isHung.Store(true)
		t := c.task
		wasWorkerFreed := t.Host.Stuck(c) // Stuck does nothing if the call has ended meanwhile.
		if wasWorkerFreed {
			t.Process.Log.Error("fleet: a handler is still running after its context has ended, which blocks its execution; make it return when ctx is done",
				"definition", t.Scheduled.Definition, "kind", c.Event.Event.Kind, "execution", t.ID)
		}
	})
}

// MarkFailed records that the handler has ended its execution as failed, although it returned no error. [Call.End]
// reports that to the observer.
func (c *Call) MarkFailed(reason string) {
	if c.observed != nil {
		c.observed.Err = errors.New(reason)
		c.observed.Final = true
	}
}

// End ends the call: it stops the timeout, tells the observer and cancels the context. err is the handler's error. End
// returns it, with the cause added if the context had already ended.
func (c *Call) End(err error) error {
	c.task.call.Store(nil)
	c.mu.Lock()
	c.timer.Stop()
	c.mu.Unlock()
	err = fault.WithCause(c.Ctx, err)
	if c.observed != nil {
		c.observed.Took = time.Since(c.Began)
		// The observer gets err, unless MarkFailed has already set a reason, or err only asks to run the handler again.
		wasMarkedFailed := c.observed.Final
		if !wasMarkedFailed && !fault.IsAgain(err) {
			c.observed.Err = err
		}
		c.task.Process.Observer.End(c.Ctx, *c.observed)
	}
	c.cancel(nil)
	return err
}
