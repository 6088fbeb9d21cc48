package record

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// A missing field together with an unknown key looks like a renamed field. But JSON from another service may have both
// and be harmless. An event therefore records whether its data was encoded from a Go struct, in which case the data
// shows the fields of that struct.

// typedKey is in the Meta of an event whose data was encoded from a Go struct. Releases up to 0.12 did not write it.
const typedKey = "quorate_typed"

// onlyTyped is the Meta of most events.
var onlyTyped, _ = store.ParseObject(`{"` + typedKey + `":true}`)

// MarkTyped records that an event's data was encoded from a Go struct.
func MarkTyped(e *store.Event) {
	if e.Meta == (store.Object{}) {
		e.Meta = onlyTyped
	} else {
		_ = e.Meta.Set(typedKey, true)
	}
}

// IsTyped reports whether [MarkTyped] was called for an event.
func IsTyped(e *store.Event) bool { return e.Meta.Has(typedKey) }

// HasFields reports whether a value is or holds a struct whose fields JSON writes.
func HasFields(v any) bool { return v != nil && statejson.HasFields(reflect.TypeOf(v)) }

// Payload is the data of an event, and whether it is typed.
type Payload struct {
	Data    store.Object
	IsTyped bool
}

// PayloadOf returns the payload of an event.
func PayloadOf(e *store.Event) Payload { return Payload{e.Data, IsTyped(e)} }

// PackPayload is [Pack] that refuses a value of which JSON would leave out a field.
func PackPayload(v any) (Payload, error) {
	data, err := Pack(v)
	if err == nil {
		err = statejson.CheckSkipped(v)
	}
	return Payload{data, HasFields(v)}, err
}

// NewPayload is [PackPayload] for a value that must encode to an object. A Payload is returned unchanged, and nil
// becomes {}.
func NewPayload(v any) (Payload, error) {
	if p, isEncoded := v.(Payload); isEncoded || v == nil {
		return p, nil
	}
	data, err := store.NewObject(v)
	if err != nil {
		return Payload{}, err
	}
	if err := statejson.CheckSkipped(v); err != nil {
		return Payload{}, &store.InvalidError{Field: "data", Reason: "cannot be encoded: " + err.Error()}
	}
	return Payload{data, HasFields(v)}, nil
}

// PutInto makes p the data of e, whose Kind must already be set. The fleet's own events are never marked as typed.
func (p Payload) PutInto(e *store.Event) {
	e.Data = p.Data
	if p.IsTyped && !strings.HasPrefix(e.Kind, OwnPrefix) && !strings.HasPrefix(e.Kind, ChildPrefix) {
		MarkTyped(e)
	}
}

// CheckNames returns an [ErrOtherInput] if the payload is typed, and one of its fields seems to have another name in t.
func (p Payload) CheckNames(t reflect.Type) error {
	if !p.IsTyped {
		return nil
	}
	if err := statejson.CheckRenamed(Unpack(p.Data), t); err != nil {
		return fmt.Errorf("%w: %w", ErrOtherInput, err)
	}
	return nil
}

// KeepPayload makes a payload the state of an execution.
func KeepPayload(x *store.Execution, p Payload) {
	x.Context = p.Data
	if p.IsTyped {
		_ = x.History.Set(typedKey, true)
	} else {
		x.History.Delete(typedKey)
	}
}

// KeptPayload returns the payload that [KeepPayload] has stored in x.
func KeptPayload(x *store.Execution) Payload { return Payload{x.Context, x.History.Has(typedKey)} }

// ErrIfAllLost returns an error if decoded is a struct with fields, and none of them matches a member of o. That
// happens when the fields were renamed.
func ErrIfAllLost(o store.Object, decoded any) error {
	v := reflect.ValueOf(decoded)
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct || v.NumField() == 0 || !v.IsZero() { // the common case
		return nil
	}
	t, stored := jsontype.Of(v.Type()), o.Keys()
	if len(t.Members) == 0 || len(stored) == 0 {
		return nil
	}
	decodedByFields := !t.Is(jsontype.Unmarshaler) && Unpack(o) == o.Raw()
	isKnown := func(name string) bool { return t.Member(name) != nil }
	if !decodedByFields || slices.ContainsFunc(stored, isKnown) {
		return nil
	}
	return fmt.Errorf("the type %s knows none of its fields: %s", t.Type, errortext.Storable(strings.Join(stored, ", "), 200))
}
