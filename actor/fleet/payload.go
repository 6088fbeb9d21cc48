package fleet

import (
	"fmt"
	"reflect"
	"slices"
	"sync"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/store"
)

func packPayload(in any) (store.Object, error) {
	data, err := record.Pack(in)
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
func unpackInput[T any](o store.Object, in *T) error {
	if err := unpack(o, in); err != nil {
		return err
	}
	if lost := record.ErrIfAllLost(o, in); lost != nil && missesRequiredField[T](o) {
		return lost
	}
	return nil
}

// missesRequiredField reports whether data that T knows nothing of was meant for a field that T cannot do without.
func missesRequiredField[T any](o store.Object) bool {
	return statejson.CheckKnown(o.Raw(), reflect.TypeFor[T]()) != nil
}

// payloadReader returns what decodes the events of one handler. One with a state or with optional fields may not
// need their data, so it only warns if all of that is lost. Any handler warns if a part seems to be.
func payloadReader[T, S any](d *Definition[S], read func(store.Object, any) error) func(e *store.Event, v *T) error {
	var warned firstTimes
	return func(e *store.Event, v *T) error {
		if err := read(e.Data, v); err != nil {
			return Permanent(fmt.Errorf("the event's data: %w", err))
		}
		lost := record.ErrIfAllLost(e.Data, v)
		if lost == nil {
			unfilled := statejson.CheckFilled(record.Unpack(e.Data), v)
			if unfilled != nil && warned.isFirst(unfilled.Error()) {
				d.f.options.log.Warn("fleet: a field gets nothing of an event's data, which has an unknown key; "+
					"give the field that key as its json tag, or the option omitzero if it may be missing", "definition", d.d.name, "kind", e.Kind, "error", unfilled)
			}
			return nil
		}
		if d.d.job && missesRequiredField[T](e.Data) {
			return Permanent(fmt.Errorf("the event's data: %w", lost))
		}
		if warned.isFirst(lost.Error()) {
			d.f.options.log.Warn("fleet: a handler gets nothing of its event's data", "definition", d.d.name, "kind", e.Kind, "error", lost)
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
