package fleet

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/failure"
	"github.com/quorate/quorate/store"
)

// handle lets the handlers of events run, one after the other, and stores what they made.
func (l *line) handle(batch []item) (out outcome) {
	events, err := l.fetch(batch, &out)
	if !isRemembered(l.state) {
		l.state = nil
	}
	if err == nil && len(events) > 0 && l.q.outlet == nil && l.state == nil {
		l.state, err = l.load()
	}
	if err == nil && len(events) > 0 && l.isForOthers(events[0]) && !events[0].RetryAt.After(time.Now()) && !l.state.Status.Finished() {
		out.failed, out.until = events[0], time.Now().Add(unhandledPause)
		return out
	}
	switch {
	case len(events) > 0 && errors.Is(err, store.ErrInvalidData):
		l.unreadable(&out, events[0], err)
	case err != nil:
		l.away(&out, err)
	case len(events) == 0:
	case !l.isOwned(): // others have them, and this process forgets them in a moment
		out.pause()
	case l.q.outlet != nil && events[0].Event.Kind == wakeKind: // it has done its work
		l.store(&fold{events: events[:1], commit: store.Commit{Takes: []int64{events[0].Seq}}}, &out)
	case l.q.outlet != nil:
		l.deliver(events, &out)
	default:
		f := l.fold(events)
		l.r.mu.Lock()
		l.r.handled(l)
		l.r.mu.Unlock()
		l.store(f, &out)
	}
	return out
}

// fetch returns the events of a batch that can be handled now. It reads those of which only the
// numbers are known, and those that have waited for another attempt: somebody may have discarded
// them.
func (l *line) fetch(batch []item, out *outcome) ([]*store.InboxEntry, error) {
	now := time.Now()
	waits := func(i *item) bool { return i.retryAt().After(now) }
	var unknown []int64
	for _, i := range batch {
		if !waits(&i) && i.isUnknown() {
			unknown = append(unknown, i.seq)
		}
	}
	read := make(map[int64]*store.InboxEntry, len(unknown))
	if len(unknown) > 0 {
		entries, err := l.r.waiting(l.r.ctx, store.InboxQuery{Seqs: unknown, Limit: len(unknown)})
		if err != nil {
			return nil, err
		}
		for i := range entries {
			read[entries[i].Seq] = &entries[i]
		}
	}
	events := make([]*store.InboxEntry, 0, len(batch))
	for _, i := range batch {
		e := i.entry
		if waits(&i) {
			if len(events) == 0 {
				out.failed = e
			}
			break
		}
		if i.isUnknown() { // whatever it waited for, it is tried now: see wake
			if e = read[i.seq]; e == nil { // another process may have handled it
				l.state = nil
				out.done = append(out.done, i.seq)
				continue
			}
			if (i.entry != nil || i.until != 0) && e.RetryAt.After(now) { // another process has tried it meanwhile
				if len(events) == 0 {
					out.failed = e
				}
				break
			}
		}
		if len(events) > 0 && (e.Attempts > 0 || events[0].Attempts > 0) {
			break // what has failed is tried by itself
		}
		events = append(events, e)
	}
	return events, nil
}

// isRemembered reports whether a state may serve the next events. Others keep events from being handled,
// and no commit would find out that they are old.
func isRemembered(x *store.Execution) bool {
	return x != nil && x.Version > 0 && x.Status == store.StatusRunning
}

// run calls a handler.
func (l *line) run(h *handler, s *step, e *store.InboxEntry) error {
	c := l.begin(h.timeout, e)
	if span := l.r.observer.Traceparent(c.ctx); span != "" {
		s.SetTraceparent(span)
	}
	err := safely(func() error { return h.call(c.ctx, s) })
	h.took.Store(int64(time.Since(c.began)) + 1)
	return c.end(err)
}

// safely calls a function of the application, whose panic becomes an error.
func safely(f func() error) (err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &actor.PanicError{Value: v, Stack: debug.Stack()}
		}
	}()
	return f()
}

// store stores what a fold has made. If the database refuses it, perhaps it is too much at
// once, or one of its events is to blame: in its next turns the line handles fewer of them.
func (l *line) store(f *fold, out *outcome) {
	err := l.commit(f, out)
	l.most = 0
	switch {
	case refused(err) && len(f.events) > 1:
		l.most = len(f.events) / 2
	case refused(err):
		l.failed(out, f.events[0], err)
	case err != nil:
		l.lost(out, f.events, err)
	case errors.As(f.err, new(unreachable)):
		l.away(out, f.err)
	case f.failed != nil:
		l.failed(out, f.failed, f.err)
	case f.halted:
		out.until = time.Now().Add(haltPause)
		if l.isGuest() { // which nobody tells
			out.until = time.Now().Add(unhandledPause)
		}
	}
}

// haltPause is how long the events of a suspended execution wait before a look whether it still
// is, in case somebody has changed that without telling.
const haltPause = 5 * time.Minute

func (l *line) commit(f *fold, out *outcome) error {
	r := l.r
	if len(f.events) == 0 {
		return nil
	}
	if !f.ran {
		_, err := r.store.Drop(r.ctx, f.commit.Takes...).Await(r.ctx)
		if err == nil {
			out.done = append(out.done, f.commit.Takes...)
		}
		return err
	}
	if l.q.trace {
		if err := f.trace(); err != nil {
			return err
		}
	}
	committed, err := r.store.Commit(r.ctx, &f.commit).Await(r.ctx)
	if err != nil {
		return err
	}
	l.state = committed.Execution()
	out.done = append(out.done, f.commit.Takes...)
	out.stopped = append(out.stopped, f.commit.Stops...)
	if len(f.commit.Stops) > 0 {
		for i := range f.commit.Sends {
			out.set = append(out.set, f.commit.Sends[i].Event.ID)
		}
	}
	return nil
}

// refused reports whether a commit can never be stored as it is.
func refused(err error) bool {
	if err == nil || errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrOutcomeUnknown) {
		return false
	}
	return errors.Is(err, store.ErrInvalid) || errors.Is(err, store.ErrTooLarge) || failure.Refused(err)
}

// deliver hands messages to their publisher.
func (l *line) deliver(events []*store.InboxEntry, out *outcome) {
	if err := events[0].Err; err != nil {
		l.failed(out, events[0], Permanent(err))
		return
	}
	if bad := slices.IndexFunc(events, func(e *store.InboxEntry) bool { return e.Err != nil || e.Event.Kind == wakeKind }); bad > 0 {
		events = events[:bad]
	}
	messages := make([]Message, len(events))
	for i, e := range events {
		messages[i] = Message{ID: e.Event.ID, Execution: l.id, Data: e.Event.Data}
	}
	// Each call has its own time limit. This one is for a publisher that does not heed it.
	c := l.begin(slowCall+time.Duration(len(events)+2)*l.q.timeout, events[0])
	sent, err := l.q.outlet.deliver(c.ctx, messages, events[0].Attempts > 0)
	err = c.end(err)
	seqs := make([]int64, sent)
	for i := range seqs {
		seqs[i] = events[i].Seq
	}
	if _, dropErr := l.r.store.Drop(l.r.ctx, seqs...).Await(l.r.ctx); dropErr != nil {
		l.away(out, fmt.Errorf("messages that were delivered may come again: %w", dropErr))
		return
	}
	out.done = append(out.done, seqs...)
	if err != nil && sent < len(events) {
		l.failed(out, events[sent], err)
	}
}

// call is a handler that runs.
type call struct {
	line    *line
	event   *store.InboxEntry
	began   time.Time
	timeout time.Duration
	timer   *time.Timer     // ends a short one in time; nil for those that watch ends
	ctx     context.Context // for the handler
	cancel  context.CancelCauseFunc
	noted   atomic.Bool // with the event's row
	ended   bool        // it has run for too long
	shown   *Handling   // to the observer, if there is one
}

// begin makes the context for a handler that is about to run. Call end with its error.
func (l *line) begin(timeout time.Duration, e *store.InboxEntry) *call {
	c := &call{line: l, event: e, began: time.Now(), timeout: timeout}
	c.ctx, c.cancel = context.WithCancelCause(l.life())
	l.call.Store(c)
	if timeout < 10*longCall {
		c.timer = time.AfterFunc(timeout, func() { c.cancel(ErrTimeout) })
	}
	if l.r.isObserved() {
		c.shown = &Handling{Definition: l.q.name, Execution: l.id, Kind: e.Event.Kind, Handler: e.Event.Kind, Key: e.Event.ID, Attempt: e.Attempts + 1, Traceparent: traceOf(&e.Event)}
		switch {
		case l.q.outlet != nil:
			c.shown.Handler = strings.TrimPrefix(l.q.name, publisherName(""))
		case l.q.handlers[e.Event.Kind] == nil:
			c.shown.Handler = AnyKind
		}
		c.shown.First = e.Attempts == 0 && (e.RetryAt.IsZero() || e.Passed) // or it waited for a process that knows its kind
		if due := dueSince(e); c.shown.First && !due.IsZero() {
			c.shown.Waited = max(0, c.began.Sub(due))
		}
		c.ctx = l.r.observer.Begin(c.ctx, *c.shown)
	}
	return c
}

// end returns the handler's error, with the reason if its context has ended.
func (c *call) end(err error) error {
	l := c.line
	l.call.Store(nil)
	if c.timer != nil {
		c.timer.Stop()
	}
	if l.life().Err() != nil && c.noted.Load() { // until others take it over, nobody runs it
		e := *c.event
		e.Error = withoutNote(e.Error)
		l.r.store.Defer(l.r.ctx, e)
	}
	if cause := context.Cause(c.ctx); err != nil && cause != nil && !errors.Is(err, cause) {
		err = fmt.Errorf("%w: %w", cause, err)
	}
	if c.shown != nil {
		c.shown.Took = time.Since(c.began)
		if wait := (again{}); !errors.As(err, &wait) {
			c.shown.Err = err
		}
		l.r.observer.End(c.ctx, *c.shown)
	}
	c.cancel(nil)
	return err
}
