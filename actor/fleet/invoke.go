package fleet

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/actor/fleet/internal/sched"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// call is a handler that runs.
type call struct {
	task   *task
	event  *store.InboxEntry
	began  time.Time
	ctx    context.Context // for the handler
	cancel context.CancelCauseFunc
	shown  *Handling // to the observer, if there is one

	scope   handlerContext
	journal atomic.Pointer[journal] // nil until the handler uses a checkpoint

	mu      sync.Mutex // keeps a restart of the timer from undoing its end
	timer   *time.Timer
	timeout time.Duration
}

// handlerContext leads from a handler's context to its call. It is part of the call, which spares
// the allocation of [context.WithValue].
type handlerContext struct {
	context.Context
	call *call
}

type callKey struct{}

func (c *handlerContext) Value(key any) any {
	if key == (callKey{}) {
		return c.call
	}
	return c.Context.Value(key)
}

// callOf returns the call of a handler that ctx is derived from, or nil. It may have ended.
func callOf(ctx context.Context) *call {
	c, _ := ctx.Value(callKey{}).(*call)
	return c
}

// run calls a handler.
func (t *task) run(h *handler, s *step, e *store.InboxEntry) error {
	c := t.begin(h.timeout, e)
	if span := t.r.observer.Traceparent(c.ctx); span != "" {
		s.SetTraceparent(span)
	}
	c.scope = handlerContext{c.ctx, c}
	err := safely(func() error { return h.call(&c.scope, s) })
	if c.journal.Load() != nil {
		h.checkpoints.Store(true)
	}
	h.took.Store(int64(time.Since(c.began)) + 1)
	return c.end(err)
}

// begin makes the context for a handler that is about to run. Call end with its error.
func (t *task) begin(timeout time.Duration, e *store.InboxEntry) *call {
	t.calls++
	c := &call{task: t, event: e, began: time.Now(), timeout: timeout}
	c.ctx, c.cancel = context.WithCancelCause(t.r.ctx)
	if t.call.Store(c); t.Cancelled() {
		c.cancel(ErrStopped)
	}
	c.timer = time.AfterFunc(timeout, c.expire)
	if t.r.isObserved() {
		c.shown = &Handling{Definition: t.q.name, Execution: t.id, Kind: e.Event.Kind, Handler: e.Event.Kind, Key: e.Event.ID, Attempt: e.Attempts + 1, Traceparent: record.TraceOf(&e.Event)}
		switch {
		case t.q.outlet != nil:
			c.shown.Handler = strings.TrimPrefix(t.q.name, record.PublisherPrefix)
		case isExhausted(e):
			c.shown.Handler = "OnFailure"
		case t.q.handlers[e.Event.Kind] == nil:
			c.shown.Handler = AnyKind
		}
		c.shown.First = e.Attempts == 0 && (e.RetryAt.IsZero() || e.Passed) // or it waited for a process that knows its kind
		if since := time.UnixMicro(feed.RowOf(e).Since); c.shown.First && since.After(inboxrow.DelegatedAt) {
			c.shown.Waited = max(0, c.began.Sub(since))
		}
		c.ctx = t.r.observer.Begin(c.ctx, *c.shown)
	}
	return c
}

// restartTimeout gives the handler its whole timeout again, unless that has passed.
func (c *call) restartTimeout() { c.expireAfter(c.timeout) }

func (c *call) expireAfter(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.timer.Stop() {
		c.timer.Reset(d)
	}
}

// expire cancels a handler's context, and frees its worker if it goes on all the same.
func (c *call) expire() {
	c.cancel(ErrTimeout)
	time.AfterFunc(sched.Patience, func() {
		t, stuck := c.task, false
		t.r.input(func(core *sched.Core) { stuck = t.call.Load() == c && core.Stuck(t.attempt.Task) })
		if stuck {
			t.r.log.Error("fleet: a handler goes on although its context has ended; its execution stands still", "definition", t.q.name, "kind", c.event.Event.Kind, "execution", t.id)
		}
	})
}

// end returns the handler's error, with the reason if its context has ended.
func (c *call) end(err error) error {
	c.task.call.Store(nil)
	c.mu.Lock()
	c.timer.Stop()
	c.mu.Unlock()
	if cause := context.Cause(c.ctx); err != nil && cause != nil && !errors.Is(err, cause) {
		err = fmt.Errorf("%w: %w", cause, err)
	}
	if c.shown != nil {
		c.shown.Took = time.Since(c.began)
		if !errors.As(err, new(again)) {
			c.shown.Err = err
		}
		c.task.r.observer.End(c.ctx, *c.shown)
	}
	c.cancel(nil)
	return err
}

func (t *task) Running() (*store.InboxEntry, string) {
	c := t.call.Load()
	if c == nil {
		return nil, ""
	}
	host, _ := os.Hostname()
	return c.event, inboxrow.Note(c.began, os.Getpid(), host)
}
