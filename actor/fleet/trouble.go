package fleet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
)

// away puts a line off without counting an attempt: the database does not answer.
func (l *line) away(out *outcome, err error) {
	r := l.r
	out.pause()
	if r.isNews("database") {
		r.log.Warn("fleet: events have to wait for the database", "execution", l.id, "error", err)
	}
}

// isNews reports whether something is to be logged that may hold for many events, which is so once
// a minute.
func (r *runner) isNews(what string) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	now := time.Now()
	if now.Before(r.quiet[what]) {
		return false
	}
	r.quiet[what] = now.Add(time.Minute)
	return true
}

// lost finds out which events are still there after a commit that was not stored.
func (l *line) lost(out *outcome, events []*store.InboxEntry, err error) {
	l.state = nil
	if !errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrOutcomeUnknown) {
		l.away(out, err)
		return
	}
	if err := l.there(out, events); err != nil {
		l.away(out, err)
	}
}

// there notes which events are gone.
func (l *line) there(out *outcome, events []*store.InboxEntry) error {
	seqs := make([]int64, len(events))
	for i, e := range events {
		seqs[i] = e.Seq
	}
	left, err := l.r.waiting(l.r.ctx, store.InboxQuery{Seqs: seqs, Limit: len(seqs)})
	if err != nil {
		return err
	}
	for _, seq := range seqs {
		if !slices.ContainsFunc(left, func(e store.InboxEntry) bool { return e.Seq == seq }) {
			out.done = append(out.done, seq)
		}
	}
	return nil
}

// unhandledPause is how long an event waits whose kind is not known here, and which no other
// process has handled meanwhile.
const unhandledPause = 30 * time.Second

// failed notes the failure of a handler, and parks the event after the last attempt. It does
// not count if the event is gone, if somebody else has changed the execution meanwhile, or if
// the handler had to stop because its process gives the execution back.
func (l *line) failed(out *outcome, e *store.InboxEntry, err error) {
	r := l.r
	if l.life().Err() != nil || !l.fresh(out, e) {
		return
	}
	next := *e
	next.Error = textOf(err)
	h := l.q.handler(e.Event.Kind)
	o := &l.q.options
	if h != nil {
		o = &h.options
	}
	var wait again
	var forever permanent
	switch {
	case errors.Is(err, errUnhandled):
		if r.isNews("kind/" + l.q.name) {
			r.log.Warn("fleet: events wait for a process that knows their kind", "definition", l.q.name, "kind", e.Event.Kind, "execution", l.id)
		}
		out.until = time.Now().Add(unhandledPause)
		next.RetryAt, next.Passed, next.Error = time.Time{}, true, cmp.Or(e.Error, next.Error)
	case errors.As(err, &wait):
		next.RetryAt = time.Now().Add(wait.after)
	default:
		next.Attempts++
		next.Parked = next.Attempts >= o.maxAttempts || errors.As(err, &forever)
		const most = 5 * time.Minute
		pause := min(min(o.firstPause, most)<<min(next.Attempts-1, 20), most)
		next.RetryAt = time.Now().Add(pause/2 + rand.N(pause/2+1))
	}
	var panicked *actor.PanicError
	if errors.As(err, &panicked) {
		next.Error += "\n" + string(panicked.Stack[:min(len(panicked.Stack), maxText)])
	}
	if next.Parked {
		next.RetryAt = time.Time{}
		if l.q.halt && !l.halt(out, e, err) {
			return
		}
		r.log.Error("fleet: an event is parked", "definition", l.q.name, "kind", e.Event.Kind, "execution", l.id, "event", e.Event.ID, "attempts", next.Attempts, "error", textOf(err))
	}
	if _, err := r.store.Defer(r.ctx, next).Await(r.ctx); err != nil {
		l.away(out, err)
		return
	}
	if next.Attempts > e.Attempts {
		r.observer.Failed(Handling{Definition: l.q.name, Execution: l.id, Kind: e.Event.Kind, Key: e.Event.ID, Attempt: next.Attempts, Traceparent: traceOf(&e.Event), Err: err}, next.Parked)
	}
	if next.Parked {
		out.done = append(out.done, e.Seq)
	} else {
		out.failed = &next
	}
}

// maxText is how much of an error is kept. It may quote whatever it likes.
const maxText = 16 << 10

func textOf(err error) string {
	text := err.Error()
	if len(text) > maxText {
		text = strings.ToValidUTF8(text[:maxText], "") + "..."
	}
	return text
}

// unreadable notes why an event waits whose execution cannot be read.
func (l *line) unreadable(out *outcome, e *store.InboxEntry, err error) {
	next := *e
	next.Error, next.RetryAt, next.Attempts = textOf(err), time.Now().Add(unhandledPause), max(1, next.Attempts) // nobody has put it off
	if _, err := l.r.store.Defer(l.r.ctx, next).Await(l.r.ctx); err != nil {
		l.away(out, err)
		return
	}
	if l.r.isNews("unreadable/" + l.q.name) {
		l.r.log.Error("fleet: an execution cannot be read, so its events wait", "definition", l.q.name, "execution", l.id, "error", next.Error)
	}
	out.failed = &next
}

// fresh reports whether a handler that failed had seen the newest state, and its event is there.
func (l *line) fresh(out *outcome, e *store.InboxEntry) bool {
	gone := len(out.done)
	if l.q.outlet != nil {
		if err := l.there(out, []*store.InboxEntry{e}); err != nil {
			l.away(out, err)
			return false
		}
		return len(out.done) == gone
	}
	newest := l.r.store.Load(l.r.ctx, l.id)
	err := l.there(out, []*store.InboxEntry{e})
	x, loadErr := newest.Await(l.r.ctx)
	version := int64(0)
	if loadErr == nil {
		version = x.Version
	} else if !errors.Is(loadErr, store.ErrNotFound) {
		err = errors.Join(err, loadErr)
	}
	switch {
	case err != nil:
		l.away(out, err)
	case len(out.done) == gone && version == l.state.Version:
		return true
	}
	l.state = nil
	return false
}

// longCall is how long a handler runs before that is noted with its event, for those who ask
// why an execution does not move.
const longCall = time.Second

// runningSince begins the note about a handler that runs for long, behind the last error.
const runningSince = "running since "

func withoutNote(text string) string {
	text, _, _ = strings.Cut(text, runningSince)
	return strings.TrimSuffix(text, "\n")
}

// watch ends the contexts of handlers that run for too long, until ctx ends.
func (r *runner) watch(ctx context.Context) {
	host, _ := os.Hostname()
	for retry.Sleep(ctx, longCall) {
		for _, c := range r.longCalls() {
			switch {
			case c.ended:
				r.giveUp(c)
			case time.Since(c.began) > c.timeout:
				c.ended = true
				c.cancel(ErrTimeout)
			}
			if c.noted.Swap(true) {
				continue
			}
			e := *c.event
			note := fmt.Sprintf("%s\n%s%s in process %d on %s", withoutNote(e.Error), runningSince, c.began.UTC().Format(time.RFC3339), os.Getpid(), host)
			e.Error = strings.TrimPrefix(note, "\n")
			r.store.Defer(ctx, e) // it may fail: the next one tells
		}
	}
}

// giveUp makes room for others beside a handler that does not heed the end of its context.
func (r *runner) giveUp(c *call) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if l := c.line; l.placed && l.call.Load() == c {
		r.log.Error("fleet: a handler goes on although its context has ended; its execution stands still", "definition", l.q.name, "kind", c.event.Event.Kind, "execution", l.id)
		r.handled(l)
	}
}

func (r *runner) longCalls() (calls []*call) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.pool.working == 0 {
		return nil
	}
	for _, p := range r.parts {
		for _, l := range p.lines {
			if c := l.call.Load(); c != nil && time.Since(c.began) > longCall {
				calls = append(calls, c)
			}
		}
	}
	return calls
}
