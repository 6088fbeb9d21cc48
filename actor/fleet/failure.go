package fleet

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/executor/handlers"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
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
//
// It runs whether the last attempt ended in an error, a panic, a timeout or a commit that the database refused, and under
// the limits of the event's handler. It does not run for strays, unreadable rows or published messages, nor once the
// execution has ended. If it returns [Reject] for a call, the event is done and changes nothing, and the caller gets the
// rejection.
//
// The event is marked as given up before this handler begins. So after a crash this handler runs again, and the event's own
// does not. The event is parked if this handler keeps crashing the process, or by a version of the program that has no such
// handler.
//
// Later events of the execution wait until this handler is done. If it fails, the event is parked with both errors.
func OnFailure[S any](d *Definition[S], handle func(ctx context.Context, s *Step[S], failure Failure) error, opts ...Option) {
	mustHaveFunction(d.d.name, handle != nil)
	inherited := d.d.options
	inherited.maxAttempts = 1
	o, err := inherited.with(ofHandler, opts)
	if err == nil && len(o.limits) > len(inherited.limits) {
		err = &store.InvalidError{Field: "WithLimit", Reason: "means nothing here: the limits of the event's handler apply"}
	}
	must("OnFailure of "+d.d.name, err)
	defer d.f.defining(d.d.name)()
	if d.d.handlers.OnFailure != nil {
		panic(fmt.Sprintf("fleet: %s has two OnFailure handlers", d.d.name))
	}
	d.d.handlers.OnFailure = d.newHandler(o, func(ctx context.Context, s *Step[S]) error {
		e := invoke.CallOf(ctx).Event
		failure := Failure{Reason: e.ExhaustedBy, Attempts: e.ExhaustedAfter, Data: e.Event.Data}
		s.Attempt -= e.ExhaustedAfter
		err := handle(ctx, s, failure)
		if err == error(failure) { // one that wraps it says that the handler has tried
			return handlers.ErrDeclined
		}
		return err
	})
}
