package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
)

// Event is a message to or from an execution. Create one with [NewEvent].
//
// An Event that was decoded from JSON preserves that JSON: when it is encoded again, unchanged and
// unknown fields keep their text and position. An Event is cheap to copy, and safe to read
// concurrently.
type Event struct {
	// ID identifies the event, so that a repeated delivery can be recognised. NewEvent sets it to
	// 32 lower-case hexadecimal digits.
	ID string
	// Kind is the application's name for the type of event, such as "paid".
	Kind string
	// CreatedTime is when the event was created. It is stored in RFC 3339 format with up to
	// nanosecond precision, or as null if it is zero.
	CreatedTime time.Time
	// ReceivedTime is when the event arrived. Zero means null.
	ReceivedTime time.Time
	// Data is the event's content.
	Data Object
	// Meta holds metadata, such as a tracing context.
	Meta Object

	origin *jsonDocument
}

// NewEvent returns an event of the given kind, such as "paid", with a new id and the current time
// in UTC. It encodes data with [NewObject], and treats nil as {}. Any error matches [ErrInvalid].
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

// NewID returns a new 128-bit id as 32 lower-case hexadecimal digits. The id begins with a
// timestamp, so that new rows are adjacent in indexes and inserts stay fast in large tables.
// Nothing else depends on that timestamp.
func NewID() string { return ids.Ordered() }

var eventFields = [...]field{
	{"id", 0}, {"kind", 0}, {"created_time", loose}, {"received_time", loose}, {"data", 0}, {"meta", loose | sparse},
}

// values returns where the Go fields are, in the order of eventFields.
func (e *Event) values() [len(eventFields)]any {
	return [...]any{&e.ID, &e.Kind, &e.CreatedTime, &e.ReceivedTime, &e.Data, &e.Meta}
}

// MarshalJSON returns the event as JSON. It fails if a time is outside the years 0 to 9999, the
// range of RFC 3339. See [Object.MarshalJSON] about HTML escaping.
func (e Event) MarshalJSON() ([]byte, error) { return e.appendJSON(nil) }

// UnmarshalJSON decodes data into e, replacing its contents. It returns an [*InvalidDataError] if
// data is not a JSON object with a non-empty string "id", if "kind" is not a string, or if "data"
// is not an object. A time that is not in RFC 3339 format reads as zero, and is preserved until you
// set the field.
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
