package fleet

import (
	"fmt"
	"reflect"
	"slices"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

func packPayload(in any) (record.Payload, error) {
	data, err := record.PackPayload(in)
	if err != nil {
		return data, &store.InvalidError{Field: "payload", Reason: "cannot be encoded: " + err.Error()}
	}
	return data, nil
}

func unpack(o store.Object, v any) error {
	if text := record.Unpack(o); text != o.Raw() {
		return strictjson.Unmarshal(text, v)
	}
	return decode(o, v)
}

// unpackInput is unpack for a function that has nothing else to work on, so that it must not run on a
// value whose fields were renamed.
func unpackInput(o store.Object, in any) error {
	if err := unpack(o, in); err != nil {
		return err
	}
	if lost := record.ErrIfAllLost(o, in); lost != nil && missesRequiredField(o, in) {
		return lost
	}
	return nil
}

// missesRequiredField reports whether data that the type of *v knows nothing of was meant for one of its required fields.
func missesRequiredField(o store.Object, v any) bool {
	return statejson.CheckKnown(o.Raw(), reflect.TypeOf(v).Elem()) != nil
}

// checkNames leaves an event to another program, if a field of its payload has another name in the type of *v.
func checkNames(p record.Payload, v any) error {
	if err := p.CheckNames(reflect.TypeOf(v).Elem()); err != nil {
		return fault.Mismatch(err)
	}
	return nil
}

// payloadReader decodes the data of an event into the value that v points to.
type payloadReader func(e *store.Event, v any) error

// newPayloadReader returns the reader for one handler. Nothing tells which fields a payload that is not typed should
// have. A handler with a state or with optional fields may not need its data, so it only warns if all of that is lost.
// Any handler warns if a part seems to be.
func (f *Fleet) newPayloadReader(d *definition, read func(store.Object, any) error) payloadReader {
	var warned firstTimes
	return func(e *store.Event, v any) error {
		if err := checkNames(record.PayloadOf(e), v); err != nil {
			return err
		}
		if err := read(e.Data, v); err != nil {
			return fault.BadValue(fmt.Errorf("the event's data: %w", err))
		}
		lost := record.ErrIfAllLost(e.Data, v)
		if lost == nil {
			unfilled := statejson.CheckFilled(record.Unpack(e.Data), v)
			if unfilled != nil && warned.isFirst(unfilled.Error()) {
				f.options.log.Warn("fleet: an event's data has an unknown key, and no value for a field of the handler's input; "+
					"give the field that key as its json tag, or the option omitzero if it may be missing", "definition", d.name, "kind", e.Kind, "error", unfilled)
			}
			return nil
		}
		if d.job && missesRequiredField(e.Data, v) {
			return fault.BadValue(fmt.Errorf("the event's data: %w", lost))
		}
		if warned.isFirst(lost.Error()) {
			f.options.log.Warn("fleet: a handler gets nothing of its event's data, because no field matches; check the json tags", "definition", d.name, "kind", e.Kind, "error", lost)
		}
		return nil
	}
}

// firstTimes lets each of a few warnings through once, so that a harmless one does not hide the others.
type firstTimes struct {
	mu   sync.Mutex
	seen []string
}

const maxFirstTimes = 16

func (f *firstTimes) isFirst(warning string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.seen) == maxFirstTimes || slices.Contains(f.seen, warning) {
		return false
	}
	f.seen = append(f.seen, warning)
	return true
}
