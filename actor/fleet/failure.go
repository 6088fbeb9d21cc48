package fleet

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// Failure says why the handler of an event was given up: see [OnFailure].
type Failure struct {
	// Reason is the text of the last error. The error itself may have occurred in another process.
	Reason string
	// Attempts is how often the handler has failed.
	Attempts int
	// Data is the event's data.
	Data store.Object
}

// Error returns the Reason.
func (f Failure) Error() string { return f.Reason }

// OnFailure sets the handler that runs in place of parking: after an event's last attempt, a
// [Permanent] error or a crash loop. It gets the state from before the event, and the event's Kind,
// Key and checkpoints. If it returns nil, its step takes the event, and the execution goes on unless
// the step ends it, as s.Fail(failure) does.
//
// If it returns failure itself, it declines: the event is parked as without this handler. If it
// fails in any other way, the event is parked too, but [Fleet.Replay] calls this handler again, since
// it may have undone part of the work. It has one attempt, unless opts has [WithMaxAttempts].
//
// OnFailure panics if the definition has such a handler already, an option is wrong, or [Fleet.Run]
// is under way.
func OnFailure[S any](d *Definition[S], handle func(ctx context.Context, s *Step[S], failure Failure) error, opts ...Option) {
	inherited := d.d.options
	inherited.maxAttempts = 1
	o, err := inherited.with(ofHandler, opts)
	if err == nil && len(o.limits) > len(inherited.limits) {
		err = &store.InvalidError{Field: "WithLimit", Reason: "means nothing here: the limits of the event's handler apply"}
	}
	must("OnFailure of "+d.d.name, err)
	d.f.mu.Lock()
	defer d.f.mu.Unlock()
	d.f.mustNotRun(d.d.name)
	if d.d.onFailure != nil {
		panic(fmt.Sprintf("fleet: %s has two OnFailure handlers", d.d.name))
	}
	d.d.onFailure = d.newHandler(o, func(ctx context.Context, s *Step[S]) error {
		e := callOf(ctx).event
		failure := Failure{Reason: e.ExhaustedBy, Attempts: e.ExhaustedAfter, Data: e.Event.Data}
		s.Attempt -= e.ExhaustedAfter
		err := handle(ctx, s, failure)
		if err == error(failure) { // one that wraps it says that the handler has tried
			return errDeclined
		}
		return err
	})
}

var errDeclined = errors.New("no OnFailure handler takes the event")

// declining stands in where a newer program has given up an event, and this one has no OnFailure.
var declining = &handler{options: presets, call: func(context.Context, *step) error { return errDeclined }}

func isExhausted(e *store.InboxEntry) bool { return e.ExhaustedAfter > 0 }

// handlerFor returns the handler whose turn it is for an event, or nil.
func (d *definition) handlerFor(e *store.InboxEntry) *handler {
	switch h := d.handler(e.Event.Kind); {
	case h == nil, !isExhausted(e):
		return h
	case d.onFailure == nil:
		return declining
	}
	return d.onFailure
}

// explainLast completes a failure with what OnFailure means for it.
func (t *task) explainLast(e *store.InboxEntry, f *attempt.Failure) {
	switch {
	case errors.Is(f.Err, errDeclined):
		f.Kind, f.Err, f.Text = attempt.Declined, errors.New(e.ExhaustedBy), e.ExhaustedBy
	case isExhausted(e) && (f.Kind == attempt.Retry || f.Kind == attempt.Permanent):
		f.Text = "OnFailure: " + f.Text + "\nThe event had failed with: " + e.ExhaustedBy
	case t.q.onFailure != nil && t.reachesHandler(e, f.Err):
		f.HasFallback, f.Reason = true, textOf(f.Err)
	}
}

// reachesHandler reports whether a failed event has a handler, and a state for it to work on.
func (t *task) reachesHandler(e *store.InboxEntry, err error) bool {
	x := t.state
	return e.Err == nil && e.Event.Kind != record.WakeKind && t.q.handler(e.Event.Kind) != nil &&
		x != nil && x.DefinitionID == t.q.name && (!x.Status.Finished() || t.q.restarts(x, e)) &&
		!errors.Is(err, ErrStray) && !errors.Is(err, errFirstParked)
}
