package invoke

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Call is a handler that runs.
type Call struct {
	Event   *store.InboxEntry
	Began   time.Time
	Timeout time.Duration
	Ctx     context.Context
	// InRun tells that it is a workflow's turn, which has no checkpoints.
	InRun bool
	// Creates tells that nothing is stored under the id of its execution.
	IsNewExecution bool
	// ChosenBy is [record.ChosenBy] of its execution.
	ChosenBy string
	// Prefix is [record.PrefixOf] its execution.
	Prefix string

	task      *Task
	cancel    context.CancelCauseFunc
	observed  *process.Handling // to the observer, if there is one
	code      Code
	isHung    atomic.Bool             // it goes on well after its timeout
	lackedRow atomic.Bool             // it has asked for the row that a direct call lacks
	journal   atomic.Pointer[Journal] // nil until the handler uses a checkpoint
	emitter   atomic.Pointer[emitter] // nil until it emits

	mu    sync.Mutex // keeps a restart of the timer from undoing its end
	timer *time.Timer
}

type callKey struct{}

// CallOf returns the call of a handler that ctx is derived from, or nil. It may have ended.
func CallOf(ctx context.Context) *Call {
	c, _ := ctx.Value(callKey{}).(*Call)
	return c
}

// InHandler reports whether ctx belongs to a handler that runs.
func InHandler(ctx context.Context) bool {
	c := CallOf(ctx)
	return c != nil && c.task.Call() == c
}

// Start makes the context for a handler that is about to run, whose name is for the observer. Call
// [Call.End] with its error.
func (t *Task) Start(handler string, timeout time.Duration, e *store.InboxEntry, carried record.Carried) *Call {
	t.Calls++
	c := &Call{task: t, Event: e, Began: time.Now(), Timeout: timeout}
	c.Ctx, c.cancel = context.WithCancelCause(t.Ctx)
	t.call.Store(c)
	if t.Cancelled() {
		c.cancel(fault.ErrStopped)
	}
	c.timer = time.AfterFunc(timeout, c.expire)
	if carried.Values != (store.Object{}) {
		c.Ctx = process.WithValues(c.Ctx, carried.Values)
	}
	if t.Process.Observed {
		c.observed = new(t.Handling(&e.Event, e.Attempts+1, nil))
		c.observed.Handler = handler
		c.observed.Within = carried.Span.Parent
		c.observed.WithinTracestate = carried.Span.State
		c.observed.First = e.Attempts == 0 && e.RetryAt.IsZero()
		if since := time.UnixMicro(feed.RowOf(e).Since); c.observed.First && since.After(inboxrow.DelegatedAt) {
			c.observed.Waited = max(0, c.Began.Sub(since))
		}
		c.Ctx = t.Process.Observer.Begin(c.Ctx, *c.observed)
	}
	return c
}

// Scope returns Ctx with a way back to the call: see [CallOf].
func (c *Call) HandlerContext() context.Context { return context.WithValue(c.Ctx, callKey{}, c) }

// HasCheckpoints reports whether the handler has used any.
func (c *Call) HasCheckpoints() bool { return c.journal.Load() != nil }

// needRow stops a direct call, which then goes through the inbox.
func (c *Call) stopIfDirect() error {
	if c.task.Scheduled.Direct == nil {
		return nil
	}
	c.lackedRow.Store(true)
	c.task.Cancel()
	return fault.ErrStopped
}

// LackedRow reports whether the handler was stopped because its event is not stored.
func (c *Call) LackedRow() bool { return c.lackedRow.Load() }

// ExpireAfter moves the end of the timeout, unless that has passed.
func (c *Call) ExpireAfter(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.timer.Stop() {
		c.timer.Reset(d)
	}
}

// expire cancels a handler's context, and frees its worker if it goes on all the same.
func (c *Call) expire() {
	c.cancel(fault.ErrTimeout)
	time.AfterFunc(sched.AbandonAfter, func() {
		c.isHung.Store(true)
		if t := c.task; t.Host.Stuck(c) {
			t.Process.Log.Error("fleet: a handler is still running after its context has ended, which blocks its execution; make it return when ctx is done", "definition", t.Scheduled.Definition, "kind", c.Event.Event.Kind, "execution", t.ID)
		}
	})
}

// Fails tells the observer, with the end of the call, that the handler has ended its execution as failed.
func (c *Call) MarkFailed(reason string) {
	if c.observed != nil {
		c.observed.Err, c.observed.Final = errors.New(reason), true
	}
}

// End returns the handler's error, with the reason if its context has ended.
func (c *Call) End(err error) error {
	c.task.call.Store(nil)
	c.mu.Lock()
	c.timer.Stop()
	c.mu.Unlock()
	err = fault.WithCause(c.Ctx, err)
	if c.observed != nil {
		c.observed.Took = time.Since(c.Began)
		if !c.observed.Final && !fault.IsAgain(err) {
			c.observed.Err = err
		}
		c.task.Process.Observer.End(c.Ctx, *c.observed)
	}
	c.cancel(nil)
	return err
}
