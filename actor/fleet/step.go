package fleet

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Step is passed to a handler, and represents the handling of one event. Its methods request effects, such as
// sending an event or setting a timer. If the handler returns nil, those effects are committed atomically
// with the new State. A Step is not the same as a workflow step.
type Step[S any] struct {
	// State is the execution's state. Modify it in place.
	State S
	// ID is the execution's id, and Kind is the event's kind.
	ID, Kind string
	// Attempt is the attempt number, starting at 1. Attempts interrupted by a crash or a shutdown are not
	// counted.
	Attempt int
	step
}

// step has the methods of a Step, and hides all others of what it leads to.
type step struct{ to *effects.Step }

// Key returns an idempotency key for the current event, to pass to other services. It is the same in every
// attempt. The request that you send with the key should be the same in every attempt too, so take values
// such as an amount from the event or the state, rather than looking them up.
//
// Different events have different keys. If several events can trigger the same operation, such as one month's
// payment, build your own key that identifies the operation.
func (s step) Key() string { return s.to.Event.ID }

// Send sends an event to another execution, or to this one. The event is stored with the handler's commit, so it is
// sent only if the handler succeeds.
func (s step) Send(definition, id, kind string, data any) {
	s.SendAt(time.Time{}, definition, id, kind, data)
}

// SendAt is like [Step.Send], but schedules the event for the given time. See [At].
func (s step) SendAt(at time.Time, definition, id, kind string, data any) {
	s.to.SendAt(at, definition, id, kind, data)
}

// SetTraceparent sets the parent span, as a W3C traceparent header, for events that this step sends afterwards. The
// default is the handler's span if the fleet's [Observer] creates one, and otherwise the span that sent the current
// event.
func (s step) SetTraceparent(span string) { s.to.Check(record.SetTrace(&s.to.Event, span)) }

// After sets the named timer to fire after d, replacing any timer of that name. Register its handler with
// [OnTimer].
func (s step) After(name string, d time.Duration) { s.At(name, time.Now().Add(d)) }

// At sets the named timer to fire at t, replacing any timer of that name. If t is in the past, the timer
// fires immediately.
func (s step) At(name string, t time.Time) { s.to.At(name, t) }

// Stop removes the named timer, if it is set. The timer's handler does not run, even if the timer was already
// due.
func (s step) Stop(name string) { s.to.Stop(name) }

// Publish stores a message with this step's commit. The publisher for target then delivers it at least once
// (see [Fleet.Publisher]).
func (s step) Publish(target string, data any) { s.to.Publish(target, data) }

// Label sets a label on the execution, such as its customer, so that a [store.ListQuery] can find the execution. The
// new label replaces any label of the same name, and an empty value removes the label. By default the name and value
// together can have up to 1,024 bytes (see [store.Limits]).
func (s step) Label(name, value string) { s.to.Label(name, value) }

// Finish ends the execution as done. outcome is your own word for how it ended, such as "paid". The
// execution's children keep running. By default, later events for it are parked (see [WithStraysDropped]).
// Its timers no longer fire, but remain listed until their due time.
func (s step) Finish(outcome string) { s.to.End(store.StatusDone, outcome, "") }

// Fail ends the execution as failed, with the outcome "failed" and the first 16 KiB of the error's text. Use
// it for a final business failure. To have the event retried, return an error from the handler instead.
func (s step) Fail(err error) { s.to.End(store.StatusFailed, record.Failed, fmt.Sprint(err)) }

// Cancel ends the execution as cancelled, and requests the cancellation of its children. An [OnCancel]
// handler calls it to get the default behaviour of [Fleet.Cancel].
func (s step) Cancel(outcome string) { s.to.End(store.StatusCancelled, outcome, "") }

// Result sets the value that the parent receives when this execution ends, whether in this step or a later
// one. v must encode to a JSON object.
func (s step) Result(v any) {
	s.to.Result(v)
	record.ResultMark.Set(s.to.Commit.Execution, record.ShapeOf(v))
}
