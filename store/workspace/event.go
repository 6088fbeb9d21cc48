package workspace

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Entry is an event to append to a log. Create one with [NewEntry].
type Entry struct {
	// ID identifies the event in its workspace; [NewID] makes one.
	ID string `json:"id"`
	// Headers hold optional metadata, such as the acting user, a correlation id or a trace context.
	Headers map[string]string `json:"headers,omitempty"`
	// Event is the application's data: a JSON object that begins with the key "type",
	// such as {"type":"order:placed","total":5}. Its bytes are kept as they are.
	Event json.RawMessage `json:"event"`
}

// Envelope is a stored event, with its position and timestamp.
type Envelope struct {
	// Seq is the event's position in the log. Positions start at 1, and have no gaps.
	Seq int64 `json:"seq"`
	// TS is when the event was appended, in UTC with microsecond precision. It never decreases
	// within a log: see "Timestamps" in the package comment.
	TS time.Time `json:"ts"`
	// Type is the event's type, from its JSON.
	Type string `json:"-"`
	Entry
}

// NewID returns a new event id of 32 hexadecimal digits. It begins with a timestamp, so that new
// events are adjacent in the index of ids.
func NewID() string { return ids.Ordered() }

// NewEntry returns an entry with a new id. Its event is the JSON of payload, with typ added under
// the key "type". payload must encode to a JSON object that lacks that key, or NewEntry fails with
// [ErrInvalid].
//
// To make publishing idempotent, set the entry's ID yourself, and treat a [*DuplicateError] whose
// Same is true as success. One duplicate fails the whole append, so Same is false if other entries
// of the append are new.
func NewEntry[T any](typ string, payload T) (Entry, error) {
	event, err := NewEvent(typ, payload)
	return Entry{ID: NewID(), Event: event}, err
}

// NewEvent encodes payload as a JSON object for [Entry.Event], and adds typ under the key "type".
// It fails like [NewEntry].
func NewEvent[T any](typ string, payload T) (json.RawMessage, error) {
	name, err := strictjson.Marshal(typ)
	if err != nil {
		return nil, invalid("type", err.Error())
	}
	body, err := strictjson.MarshalStandard(payload)
	if err != nil {
		return nil, invalid("payload", err.Error())
	}
	rest, ok := strings.CutPrefix(body, "{")
	if !ok {
		return nil, invalid("payload", "is not a JSON object")
	}
	out := append(append(make([]byte, 0, len(body)+len(name)+10), `{"type":`...), name...)
	if rest[0] != '}' {
		out = append(out, ',')
	}
	out = append(out, rest...)
	if _, err := typeOf(out); err != nil {
		return nil, err
	}
	return out, nil
}

// Decode unmarshals the JSON in e.Event into a T. That JSON includes the key "type".
func Decode[T any](e Envelope) (T, error) {
	var v T
	if err := strictjson.UnmarshalStandard(e.Event, &v); err != nil {
		return v, fmt.Errorf("event %q at %d: %w", e.ID, e.Seq, err)
	}
	return v, nil
}

var errType = invalid("Entry.Event", `is not a JSON object with one key "type", which comes first and is a text`)

// typeOf checks an event's JSON and returns its type.
func typeOf(event []byte) (string, error) {
	if err := checkDocument("Entry.Event", event); err != nil {
		return "", err
	}
	typ, usual := usualType(event)
	if !usual {
		dec := json.NewDecoder(bytes.NewReader(event))
		if tok, _ := dec.Token(); tok != json.Delim('{') {
			return "", errType
		}
		first := true
		for ; dec.More(); first = false {
			key, _ := dec.Token()
			var value json.RawMessage
			_ = dec.Decode(&value) // the document is known to be valid
			if first != (key == "type") || first && json.Unmarshal(value, &typ) != nil {
				return "", errType
			}
		}
		if first {
			return "", errType
		}
	}
	return typ, checkName("type of Entry.Event", typ)
}

// usualType returns the type of a valid event whose other keys and texts cannot hide a
// second "type", which spares it a decoder.
func usualType(event []byte) (string, bool) {
	rest, ok := bytes.CutPrefix(event, []byte(`{"type":"`))
	if !ok || bytes.Contains(rest, []byte(`type"`)) || bytes.Contains(rest, []byte(`\u`)) {
		return "", false
	}
	typ := rest[:bytes.IndexByte(rest, '"')]
	return string(typ), !bytes.Contains(typ, []byte(`\`))
}

// record is an entry, checked and encoded. It shares no memory with the caller's.
type record struct {
	entry   Entry
	typ     string
	headers string // as JSON; empty if there are none
	event   string
}

func encode(e Entry) (record, error) {
	if err := checkName("Entry.ID", e.ID); err != nil {
		return record{}, err
	}
	typ, err := typeOf(e.Event)
	if err != nil {
		return record{}, err
	}
	r := record{entry: e, typ: typ, event: string(e.Event)}
	r.entry.Event, r.entry.Headers = json.RawMessage(r.event), nil
	if len(e.Headers) > 0 {
		headers, err := strictjson.Marshal(e.Headers)
		if err != nil {
			return record{}, invalid("Entry.Headers", err.Error())
		}
		r.headers, r.entry.Headers = headers, maps.Clone(e.Headers)
		return r, checkDocument("Entry.Headers", []byte(headers))
	}
	return r, nil
}

// size estimates what the record takes on its way to the database.
func (r *record) size() int { return len(r.entry.ID) + len(r.typ) + len(r.headers) + len(r.event) + 96 }

// envelope returns the record as it is in the log.
func (r *record) envelope(seq, ts, zone int64) Envelope {
	return Envelope{Seq: seq, TS: instant(ts, zone), Type: r.typ, Entry: r.entry}
}

// instant returns a stored time, in a zone so many seconds east of UTC.
func instant(us, zone int64) time.Time {
	t := time.UnixMicro(us)
	if zone == 0 {
		return t.UTC()
	}
	return t.In(time.FixedZone("", int(zone)))
}
