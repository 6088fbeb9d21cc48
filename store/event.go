package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
)

// Event is a message to or from an Execution, as the outbox holds it.
//
// An Event that was decoded from JSON remembers its text. Encoding it again
// keeps the literal text of all that was not changed, and fields that are not
// known here, in place. Copying an Event is cheap; it may be read concurrently.
type Event struct {
	// ID identifies the event, so that it takes effect once although it may be
	// delivered more than once. By default 32 lower-case hexadecimal digits.
	ID string
	// Kind is the application's name for the sort of event.
	Kind string
	// CreatedTime is when the event was made. Zero means null. JSON holds it in
	// RFC 3339 with up to nanoseconds.
	CreatedTime time.Time
	// ReceivedTime is when the event arrived. Zero means null.
	ReceivedTime time.Time
	// Data is the event's content.
	Data Object
	// Meta is what travels with the event and is not its content, such as the trace
	// that it belongs to.
	Meta Object

	origin *jsonDocument
}

// NewEvent returns an event with a new ID, created now (UTC). data is encoded as
// [NewObject] does; nil means {}. The error matches [ErrInvalid].
func NewEvent(kind string, data any) (Event, error) {
	e := Event{ID: NewID(), Kind: kind, CreatedTime: time.Now().UTC().Round(0)}
	if data == nil {
		return e, nil
	}
	var err error
	if e.Data, err = NewObject(data); err != nil {
		return Event{}, fmt.Errorf("store: data of a new event: %w", err)
	}
	return e, nil
}

// NewID returns a new identifier: 128 bits as 32 lower-case hexadecimal digits. They
// begin with the time, so that rows made about the same time lie side by side in every
// index, and a million executions take new ones as fast as an empty table does. Nothing
// else depends on the time in them.
func NewID() string { return ids.Ordered() }

var eventFields = [...]field{
	{"id", 0}, {"kind", 0}, {"created_time", loose}, {"received_time", loose}, {"data", 0}, {"meta", loose | sparse},
}

// values returns where the Go fields are, in the order of eventFields.
func (e *Event) values() [len(eventFields)]any {
	return [...]any{&e.ID, &e.Kind, &e.CreatedTime, &e.ReceivedTime, &e.Data, &e.Meta}
}

// MarshalJSON returns the event as JSON. It fails if a time is outside the years
// 0 to 9999, which RFC 3339 cannot hold. Note that json.Marshal escapes <, > and
// & in what it gets from here; a json.Encoder with SetEscapeHTML(false) does not.
func (e Event) MarshalJSON() ([]byte, error) { return e.appendJSON(nil) }

// UnmarshalJSON replaces the event by the one in data. It fails with an
// [*InvalidDataError] if data is not a JSON object with a text id that is not
// empty, or if its kind is not a text or its data not an object. A time that is
// not in RFC 3339 reads as zero and keeps its text until it is set.
func (e *Event) UnmarshalJSON(data []byte) error {
	parsed, err := parseEvent(string(data))
	if err != nil {
		return err
	}
	*e = parsed
	return nil
}

func parseEvent(text string) (Event, error) {
	d, err := parseDocument(text, eventFields[:])
	if err != nil {
		return Event{}, &InvalidDataError{Reason: err.Error()}
	}
	e := Event{origin: d}
	values := e.values()
	problem := d.read(eventFields[:], values[:])
	if problem == "" && e.ID == "" {
		problem = "id is missing or empty"
	}
	if problem != "" {
		return Event{}, &InvalidDataError{ID: e.ID, Reason: problem}
	}
	return e, nil
}

// appendJSON appends the event as compact JSON.
func (e *Event) appendJSON(dst []byte) ([]byte, error) {
	if e.ID == "" {
		return nil, errors.New("store: an event without an id")
	}
	values := e.values()
	return appendFields(dst, e.origin, eventFields[:], values[:])
}

var (
	_ json.Marshaler   = Event{}
	_ json.Unmarshaler = (*Event)(nil)
)
