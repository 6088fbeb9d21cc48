package fleet

import (
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// Step is one event on its way through a handler. What its methods ask for happens together
// with the new State, if the handler returns nil.
type Step[S any] struct {
	// State is the execution's. Change it in place.
	State S
	// ID is the execution, Kind the event's kind.
	ID, Kind string
	// Attempt is 1 the first time that the event is handled. It does not count tries that
	// were cut short by a crash or a shutdown.
	Attempt int
	step
}

// step has the methods of a Step, and hides all others of what it leads to.
type step struct{ to *effects.Step }

// Key identifies the event that is handled. It is the same each time the handler runs for
// it, so it can make calls to the outside idempotent. Let what you send with it be the same too:
// an amount that is in the event or the state, not one that is looked up at the time of the call.
// What several events may ask for, such as the payment of a month, needs a key that names that.
func (s step) Key() string { return s.to.Event.ID }

// Send sends an event to another execution, or to this one, once this step is stored.
func (s step) Send(definition, id, kind string, data any) {
	s.SendAt(time.Time{}, definition, id, kind, data)
}

// SendAt is Send for an event that is due later: see [At].
func (s step) SendAt(at time.Time, definition, id, kind string, data any) {
	s.to.SendAt(at, definition, id, kind, data)
}

// SetTraceparent makes span the one that events belong to which this step sends from now on.
// By default they belong to the span of the handler, if the fleet's [Observer] makes one, and
// otherwise to the one that sent the event that is handled.
func (s step) SetTraceparent(span string) { s.to.Check(record.SetTrace(&s.to.Event, span)) }

// After sets the timer of that name, in place of one that is set: its handler runs after d.
func (s step) After(name string, d time.Duration) { s.At(name, time.Now().Add(d)) }

// At sets the timer of that name, in place of one that is set: its handler runs at t, or now if
// that has passed.
func (s step) At(name string, t time.Time) { s.to.At(name, t) }

// Stop stops the timer of that name, if it is set. It does not run then, even if it was due.
func (s step) Stop(name string) { s.to.Stop(name) }

// Publish hands data to a publisher of the fleet, at least once: see [Fleet.Publisher].
func (s step) Publish(target string, data any) { s.to.Publish(target, data) }

// Label gives the execution a label by which [store.ListQuery] finds it, such as its customer, in
// place of one of the same name. An empty value removes it. Name and value together have at most
// 1,024 bytes by default: see [store.Limits].
func (s step) Label(name, value string) { s.to.Label(name, value) }

// Finish ends the execution. Its children go on. Later events for it are strays: see
// [WithStraysParked]. Its timers do not fire any more, but are listed until they are due.
func (s step) Finish(outcome string) { s.to.End(store.StatusDone, outcome, "") }

// Fail ends the execution as failed, with the outcome "failed" and the error. This is about
// the work itself: a handler that could not do its part returns an error and runs again. The first
// 16 KiB of the error's text are kept.
func (s step) Fail(err error) { s.to.End(store.StatusFailed, record.Failed, fmt.Sprint(err)) }

// Cancel ends the execution as cancelled, and asks its children to end too. This is how a handler of
// [OnCancel] does what happens without one.
func (s step) Cancel(outcome string) { s.to.End(store.StatusCancelled, outcome, "") }

// Result sets what the parent gets when this execution ends, now or in a later step, encoded as a JSON
// object.
func (s step) Result(v any) { s.to.Result(v) }
