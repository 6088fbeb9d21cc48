package fleet

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/executor/handlers"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/store"
)

// Failure describes why a job or event failed permanently. See [OnFailure] and [OnJobFailure].
type Failure struct {
	// Reason is the text of the last error. The error value is not available, because it may have occurred in
	// another process.
	Reason string
	// Attempts is the number of failed attempts.
	Attempts int
	// Data is the event's data.
	Data store.Object
}

// Error returns the Reason.
func (f Failure) Error() string { return f.Reason }

// OnFailure registers a failure handler, which runs when an event would otherwise be parked: after the event's last
// attempt, a [Permanent] error or a crash loop. The failure handler sees the state from before the event, and the
// event's Kind, Key and checkpoints. What it returns decides what happens next:
//
//   - If the failure handler returns nil, its changes are committed and the event is removed. The execution
//     continues unless the handler ends it, for example with s.Fail(failure).
//   - If the failure handler returns the [Failure] that it was given, the event is parked as if there were no
//     failure handler.
//   - If the failure handler returns [Reject] for a call, the event is removed, nothing changes, and the caller
//     gets the rejection.
//   - If the failure handler returns any other error, it is retried. After its last attempt, the event is parked with
//     both errors. [Fleet.Replay] then runs the failure handler again rather than the original handler, because part
//     of the work may have been undone.
//
// The failure handler has as many attempts as its definition, unless opts includes [WithMaxAttempts]. It runs under the limits of
// the event's own handler, and the execution's later events wait until it has finished.
//
// The failure handler runs whether the last attempt ended with an error, a panic, a timeout or a commit that
// the database rejected. It does not run for undeliverable events (see [WithStraysDropped]), unreadable rows
// or published messages, or after the execution has ended.
//
// The event is marked as failed before the failure handler starts. After a crash, the failure handler therefore runs
// again, but the event's original handler does not. The event is parked if the failure handler keeps crashing the
// process, or if a version of the program without a failure handler picks it up.
//
// OnFailure panics if the definition already has a failure handler, an option is invalid, or [Fleet.Run] is
// running.
func OnFailure[S any](d *Definition[S], handle func(ctx context.Context, s *Step[S], failure Failure) error, opts ...Option) {
	mustHaveFunction(d.d.name, handle != nil)
	inherited := d.d.options
	o, err := inherited.with(ofHandler, opts)
	if err == nil && len(o.limits) > len(inherited.limits) {
		err = &store.InvalidError{Field: "WithLimit", Reason: "does not apply to OnFailure, which uses the limits of the event's handler"}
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
