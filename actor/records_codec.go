package actor

import (
	"errors"
	"fmt"
	"reflect"
	"runtime/debug"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/store"
)

// valueCodec converts between the value of a record and the Context of its execution. Values are pointers to its type.
type valueCodec struct {
	of   reflect.Type
	json *statejson.Codec
}

func newValueCodec(t reflect.Type) valueCodec {
	return valueCodec{of: t, json: statejson.New(t)}
}

// decode sets value, which must be zero, to the Context of e. op names the operation in the error for a panic.
func (vc valueCodec) decode(op string, e *store.Execution, value any) (err error) {
	defer recoverJSONMethod(op, e.ID, &err)
	if _, err := vc.json.Decode(e.Context.Raw(), "", value); err != nil {
		// The cause may quote the data, which an InvalidDataError never does.
		return fmt.Errorf("%w: %v", &store.InvalidDataError{ID: e.ID, Reason: "does not fit the type " + vc.of.String()}, err)
	}
	return nil
}

// encode replaces the Context of e with value, and keeps the stored fields that the type does not declare.
func (vc valueCodec) encode(op string, e *store.Execution, value any) (err error) {
	defer recoverJSONMethod(op, e.ID, &err)
	text, err := vc.json.Encode(e.Context.Raw(), new(string), value)
	if err != nil {
		return unstorableValue(err)
	}
	if text[0] != '{' {
		return &store.InvalidError{Field: "Value", Reason: "does not encode as a JSON object; use a struct, or a map that is not nil"}
	}
	object, err := store.ParseObject(text)
	if err != nil {
		return unstorableValue(err)
	}
	e.Context = object
	return nil
}

// unstorableValue converts an error of the encoder, whose own messages speak of the handlers of a fleet.
func unstorableValue(err error) error {
	if unknown, ok := errors.AsType[*statejson.UnknownFieldError](err); ok {
		const format = "the change could lose or misplace the stored field %s, which the type lacks; declare it to make this change"
		err = fmt.Errorf(format, unknown.Path)
	} else if mismatch, ok := errors.AsType[*statejson.MismatchError](err); ok {
		err = mismatch.Cause
	}
	return &store.InvalidError{Field: "Value", Reason: "cannot be stored: " + err.Error()}
}

// recoverJSONMethod turns a panic in a JSON method of the record with the given id into an error. It must be deferred.
func recoverJSONMethod(op, id string, err *error) {
	if v := recover(); v != nil {
		*err = notApplied(op, fmt.Errorf("a JSON method of the record %q: %w", id, &PanicError{Value: v, Stack: debug.Stack()}))
	}
}
