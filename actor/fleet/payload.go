package fleet

import (
	"fmt"
	"sync"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/strictjson"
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
// value of which all was lost.
func unpackInput[T any](o store.Object, in *T) error {
	if err := unpack(o, in); err != nil {
		return err
	}
	return record.ErrIfAllLost(o, in)
}

// payloadReader returns what decodes the events of one handler. One with a state may not need their data, so
// it only warns, once, if all of that is lost.
func payloadReader[T, S any](d *Definition[S], read func(store.Object, any) error) func(e *store.Event, v *T) error {
	var warned sync.Once
	return func(e *store.Event, v *T) error {
		if err := read(e.Data, v); err != nil {
			return Permanent(fmt.Errorf("the event's data: %w", err))
		}
		lost := record.ErrIfAllLost(e.Data, v)
		if lost != nil && d.d.job {
			return Permanent(fmt.Errorf("the event's data: %w", lost))
		} else if lost != nil {
			warned.Do(func() {
				d.f.options.log.Warn("fleet: a handler gets nothing of its event's data", "definition", d.d.name, "kind", e.Kind, "error", lost)
			})
		}
		return nil
	}
}
