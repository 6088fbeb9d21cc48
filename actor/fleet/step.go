package fleet

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/record"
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
	*step
}

type step struct {
	id      string // of the execution
	attempt int
	first   bool // the execution has handled no event yet
	event   store.Event
	commit  store.Commit // the new state, and what shall happen beside it
	events  int          // that were sent or published
	hasSQL  bool         // Exec was called
	err     error        // of a method that cannot return one

	definition *definition // nil outside of its handlers

	family   *family          // before this step
	children []store.ChildRow // that have changed in it

	// own is the last state that held nothing but what its type knows, as text.
	own *string
}

// fail keeps the first error of a method that cannot return it, which fails the step.
func (s *step) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}

// Key identifies the event that is handled. It is the same each time the handler runs for
// it, so it can make calls to the outside idempotent. Let what you send with it be the same too:
// an amount that is in the event or the state, not one that is looked up at the time of the call.
// What several events may ask for, such as the payment of a month, needs a key that names that.
func (s *step) Key() string { return s.event.ID }

// Send sends an event to another execution, or to this one, once this step is stored.
func (s *step) Send(definition, id, kind string, data any) {
	s.SendAt(time.Time{}, definition, id, kind, data)
}

// SendAt is Send for an event that is due later: see [At].
func (s *step) SendAt(at time.Time, definition, id, kind string, data any) {
	s.fail(Permanent(cmp.Or(errIfOwn(id), errIfReserved(kind))))
	s.send(record.DueAt(at), "", definition, id, kind, data)
}

func (s *step) send(at time.Time, name, definition, id, kind string, data any) {
	if e, err := s.newEvent(kind, data); err == nil {
		if definition == "" || id == "" {
			s.fail(Permanent(fmt.Errorf("an event of the kind %q is sent to nobody: its definition is %q, its id %q", kind, definition, id)))
		}
		s.commit.Sends = append(s.commit.Sends, store.Send{DefinitionID: definition, ExecutionID: id, Event: e, At: at, Name: name})
	}
}

// newEvent returns an event whose id follows from the one that is handled, so that a handler
// that runs again sends the same ones.
func (s *step) newEvent(kind string, data any) (store.Event, error) {
	e := store.Event{Kind: kind, CreatedTime: time.Now().UTC()}
	if data != nil {
		var err error
		if e.Data, err = store.NewObject(data); err != nil {
			s.fail(Permanent(fmt.Errorf("the data of an event of the kind %q: %w", kind, err)))
			return e, s.err
		}
	}
	if trace := record.TraceOf(&s.event); trace != "" {
		s.fail(record.SetTrace(&e, trace))
	}
	s.events++
	sum := sha256.Sum256(fmt.Appendf(nil, "%s/%d", s.event.ID, s.events))
	e.ID = hex.EncodeToString(sum[:16])
	return e, s.err
}

// SetTraceparent makes span the one that events belong to which this step sends from now on.
// By default they belong to the span of the handler, if the fleet's [Observer] makes one, and
// otherwise to the one that sent the event that is handled.
func (s *step) SetTraceparent(span string) { s.fail(record.SetTrace(&s.event, span)) }

// After sets the timer of that name, in place of one that is set: its handler runs after d.
func (s *step) After(name string, d time.Duration) { s.At(name, time.Now().Add(d)) }

// At sets the timer of that name, in place of one that is set: its handler runs at t, or now if
// that has passed.
func (s *step) At(name string, t time.Time) {
	s.Stop(name)
	s.send(cmp.Or(record.DueAt(t), time.Now()), name, s.commit.Execution.DefinitionID, s.id, record.TimerPrefix+name, nil)
}

// Stop stops the timer of that name, if it is set. It does not run then, even if it was due.
func (s *step) Stop(name string) {
	record.Unschedule(s.commit.Execution, name)
	s.commit.Join(&store.Commit{Execution: s.commit.Execution, Stops: []string{name}})
}

// Publish hands data to a publisher of the fleet, at least once: see [Fleet.Publisher].
func (s *step) Publish(target string, data any) {
	s.fail(Permanent(errIfReserved(target)))
	s.send(time.Time{}, "", record.PublisherPrefix+target, s.id, target, data)
}

// Label gives the execution a label by which [store.ListQuery] finds it, such as its customer, in
// place of one of the same name. An empty value removes it.
func (s *step) Label(name, value string) {
	s.commit.Labels = append(s.commit.Labels, store.Label{Name: name, Value: value})
}

// Finish ends the execution. Its children go on. Later events for it are strays: see
// [WithStraysParked]. Its timers do not fire any more, but are listed until they are due.
func (s *step) Finish(outcome string) { s.end(store.StatusDone, outcome, "") }

// Fail ends the execution as failed, with the outcome "failed" and the error. This is about
// the work itself: a handler that could not do its part returns an error and runs again. The first
// 16 KiB of the error's text are kept.
func (s *step) Fail(err error) { s.end(store.StatusFailed, record.Failed, fmt.Sprint(err)) }

// Cancel ends the execution as cancelled, and asks its children to end too. This is how a handler of
// [OnCancel] does what happens without one.
func (s *step) Cancel(outcome string) { s.end(store.StatusCancelled, outcome, "") }

// Result sets what the parent gets when this execution ends, now or in a later step, encoded as a JSON
// object.
func (s *step) Result(v any) {
	result, err := store.NewObject(v)
	if err == nil {
		err = record.SetResult(s.commit.Execution, result)
	}
	if err != nil {
		s.fail(Permanent(fmt.Errorf("the result: %w", err)))
	}
}

func (s *step) end(status store.Status, outcome, reason string) {
	record.End(s.commit.Execution, status, outcome, reason)
}
