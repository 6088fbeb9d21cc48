// Package requestlog records the requests of one attempt of a handler, job or step. A checkpoint lets a later attempt
// skip work, so it has to save the requests of that work.
//
// Nothing takes effect before the commit of a successful attempt. The attempt that reads a checkpoint has the saved
// requests restored, as if it had made them. Work that fails permanently therefore still has no effect.
//
// The package does no I/O. The JSON of [Item] is a stored format.
package requestlog

import (
	"encoding/json"
	"fmt"
	"time"

	"github.com/quorate/quorate/store"
)

// Kind is the kind of a request. Its values are stored.
type Kind string

// The kinds, with the fields of [Request] that each uses.
const (
	Send   Kind = "send"   // Event
	Child  Kind = "child"  // Event, Chosen
	Exec   Kind = "exec"   // SQL, Args
	Timer  Kind = "timer"  // Name, Event
	Stop   Kind = "stop"   // Name
	Cron   Kind = "cron"   // Name, Value, Zone
	Label  Kind = "label"  // Name, Value
	Result Kind = "result" // Value
	End    Kind = "end"    // Status, Value, Reason
	// Entry represents a stream entry that may be a heading, with its digest in Value. It has already taken effect.
	Entry Kind = "entry"
	// Failed represents a request that could not be made, and has Err. It is never stored.
	Failed Kind = "failed"
)

// Adds reports whether a second request of this kind has a second effect. For the other kinds it replaces the first.
func (k Kind) Adds() bool { return k == Send || k == Child || k == Exec }

// Request is one thing that code has asked for.
type Request struct {
	Kind   Kind         `json:"kind"`
	Event  Event        `json:"event,omitzero"`
	Chosen bool         `json:"chosen,omitzero"` // the code has chosen the child's id
	SQL    string       `json:"sql,omitzero"`
	Args   Args         `json:"args,omitzero"`
	Name   string       `json:"name,omitzero"`
	Value  string       `json:"value,omitzero"`
	Zone   string       `json:"zone,omitzero"`
	Status store.Status `json:"status,omitzero"`
	Reason string       `json:"reason,omitzero"`
	Err    error        `json:"-"`
}

// Event is an event with its address. Data and Meta are strings, so that encoding does not change their JSON.
type Event struct {
	Definition string  `json:"definition"`
	Execution  string  `json:"execution"`
	ID         string  `json:"id"`
	Kind       string  `json:"kind"`
	Data       string  `json:"data"`
	Meta       string  `json:"meta"`
	Due        Instant `json:"due,omitzero"`
}

// EventOf returns the event of a send.
func EventOf(s store.Send) Event {
	return Event{
		Definition: s.DefinitionID, Execution: s.ExecutionID, Due: instantOf(s.At),
		ID: s.Event.ID, Kind: s.Event.Kind, Data: s.Event.Data.Raw(), Meta: s.Event.Meta.Raw(),
	}
}

// Send returns the request's event as it is sent now.
func (r *Request) Send() (store.Send, error) {
	data, err := store.ParseObject(r.Event.Data)
	if err != nil {
		return store.Send{}, err
	}
	meta, err := store.ParseObject(r.Event.Meta)
	if err != nil {
		return store.Send{}, err
	}
	event := store.Event{ID: r.Event.ID, Kind: r.Event.Kind, CreatedTime: time.Now().UTC(), Data: data, Meta: meta}
	return store.Send{DefinitionID: r.Event.Definition, ExecutionID: r.Event.Execution, Event: event, At: r.Event.Due.time(), Name: r.Name}, nil
}

// Instant is a time of any year, with the offset of its zone. Its zero value is the zero time.
type Instant struct {
	Seconds int64 `json:"s"` // since the zero time
	Nanos   int   `json:"ns,omitzero"`
	Offset  int   `json:"offset,omitzero"`
}

func instantOf(t time.Time) Instant {
	_, offset := t.Zone()
	return Instant{Seconds: t.Unix() - time.Time{}.Unix(), Nanos: t.Nanosecond(), Offset: offset}
}

func (i Instant) time() time.Time {
	t := time.Unix(i.Seconds+time.Time{}.Unix(), int64(i.Nanos))
	if i.Offset == 0 {
		return t.UTC()
	}
	return t.In(time.FixedZone("", i.Offset))
}

// Coverage says how a checkpoint covers a request, which determines whether a later attempt makes the request again.
// Its values are stored.
type Coverage string

// The ways in which a request can be covered.
const (
	// Uncovered is a request that no checkpoint has covered.
	Uncovered Coverage = ""
	// Early is an uncovered request from before its attempt's first Recall. Every attempt makes it.
	Early Coverage = "early"
	// Skipped was made in the function of a Memo, or between two cursors. No later attempt reaches that code.
	Skipped Coverage = "skipped"
	// BeforeFirstCursor was made before its attempt's first cursor of a name: for the first page, or before the loop.
	BeforeFirstCursor Coverage = "opening"
	// OtherGoroutine was made by another goroutine, which may or may not have worked for the checkpoint.
	OtherGoroutine Coverage = "beside"
)

// Item is a request together with when and where it was made.
type Item struct {
	Request
	// Attempt grows from one attempt to the next. Nth numbers the requests within an attempt.
	Attempt int64 `json:"attempt"`
	Nth     int   `json:"nth"`
	// At is when it was made, in milliseconds since 1970.
	At int64 `json:"at"`
	// Page numbers the cursor that has covered the request, among the cursors of its attempt, from 1.
	Page     int      `json:"page,omitzero"`
	Coverage Coverage `json:"standing,omitzero"`
	// Unread is true if the attempt had not read that cursor, so the request may be [Early] in the next attempt.
	Unread bool `json:"unread,omitzero"`
}

// identity identifies an item, which several checkpoints may have saved.
type identity struct {
	attempt int64
	nth     int
}

func (i *Item) identity() identity { return identity{i.Attempt, i.Nth} }

// Decode reads a list of items.
func Decode(text []byte) ([]Item, error) {
	var items []Item
	if err := json.Unmarshal(text, &items); err != nil {
		return nil, err
	}
	for i := range items {
		switch kind := items[i].Kind; kind {
		case Send, Child, Exec, Timer, Stop, Cron, Label, Result, End, Entry:
		default:
			return nil, fmt.Errorf("unknown kind of request %.50q", kind)
		}
	}
	return items, nil
}
