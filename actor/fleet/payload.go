package fleet

import (
	"fmt"
	"reflect"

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

func unpack(p record.Payload, v any) error {
	if text := record.Unpack(p.Data); text != p.Data.Raw() {
		return strictjson.Unmarshal(text, v)
	}
	return decode(p, v)
}

// unpackInput is unpack for a function that has nothing else to work on. It refuses JSON of an unknown writer that
// would leave the input empty.
func unpackInput(p record.Payload, in any) error {
	if err := unpack(p, in); err != nil || p.Shape != "" {
		return err
	}
	return statejson.CheckKnown(record.Unpack(p.Data), reflect.TypeOf(in).Elem())
}

// checkNames leaves an event to another program if the type of *v must not be used for p.
func checkNames(p record.Payload, v any) error {
	if err := p.CheckNames(reflect.TypeOf(v).Elem()); err != nil {
		return fault.Mismatch(err)
	}
	return nil
}

// readEvent decodes the data of an event into the value that v points to.
func readEvent(e *store.Event, v any, read func(record.Payload, any) error) error {
	p := record.PayloadOf(e)
	if err := checkNames(p, v); err != nil {
		return err
	}
	if err := read(p, v); err != nil {
		return fault.BadValue(fmt.Errorf("the event's data: %w", err))
	}
	return nil
}
