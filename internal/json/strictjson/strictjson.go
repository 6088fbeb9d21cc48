// Package strictjson encodes and decodes Go values as JSON without changing what they say.
package strictjson

import (
	"bytes"
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"sync"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontype"
)

// ErrText says that a value holds text that is not valid UTF-8.
var ErrText = errors.New("holds text that is not valid UTF-8")

// Marshal returns v as compact JSON, without the escapes that only HTML needs. It differs from
// encoding/json where that loses data in silence:
//
//   - A marshal method with a pointer receiver is called wherever the value is.
//   - A time whose zone offset has seconds, which RFC 3339 cannot express, is written in UTC.
//   - Text that is not valid UTF-8 gives [ErrText].
//   - A struct that holds data but has no field to encode, as most errors do, is refused.
//
// Errors name the field.
func Marshal(v any) (string, error) {
	if v == nil {
		return "null", nil
	}
	value := reflect.ValueOf(v)
	t := jsontype.Of(value.Type())
	if text, ok := encodeDirect(value, t); ok {
		return text, nil
	}
	if t.Contains(jsontype.PointerMarshaler) && value.Kind() != reflect.Pointer {
		value = jsontype.Addressable(value)
		v = value.Addr().Interface()
	}
	text, err := encode(v)
	if err != nil {
		return "", locateEncodeError(value, t, err, maxPath)
	}
	// What is replaced becomes the escape \ufffd. A valid U+FFFD is written as it is, but
	// a text that is JSON already may hold the escape, and keeps it.
	if strings.Contains(text, `\ufffd`) {
		if err := jsontype.Walk(value, t, jsontype.Value, checkText); err != nil {
			return "", err
		}
	}
	wrong := false
	err = jsontype.Walk(value, t, repairable|jsontype.Opaque, func(v reflect.Value, t *jsontype.Type) error {
		if t.Is(jsontype.Opaque) && !v.IsZero() {
			return fmt.Errorf("%s would be stored as {}: JSON leaves out all its fields, such as %s", t, t.Skipped[0].Name)
		}
		wrong = wrong || isMisencoded(v, t)
		return nil
	})
	if err != nil {
		return "", err
	}
	if wrong {
		return repair(text, value, t)
	}
	return text, nil
}

func encode(v any) (string, error) {
	e := encoders.Get().(*encoder)
	defer e.release()
	if err := e.json.Encode(v); err != nil {
		return "", fmt.Errorf("cannot be encoded: %w", err)
	}
	return string(bytes.TrimSuffix(e.text.Bytes(), []byte("\n"))), nil
}

// encoder is used again, so that its buffer has grown already.
type encoder struct {
	text bytes.Buffer
	json *json.Encoder
}

var encoders = sync.Pool{New: func() any {
	e := &encoder{}
	e.json = json.NewEncoder(&e.text)
	e.json.SetEscapeHTML(false)
	return e
}}

// maxPooled keeps one large value from holding a buffer for ever.
const maxPooled = 1 << 20

func (e *encoder) release() {
	if e.text.Cap() <= maxPooled {
		e.text.Reset()
		encoders.Put(e)
	}
}

// maxPath bounds the search for the field that caused an error, since the value may be cyclic.
const maxPath = 16

// locateEncodeError adds to err the path of the innermost value that fails to encode.
func locateEncodeError(v reflect.Value, t *jsontype.Type, err error, depth int) error {
	if depth == 0 {
		return err
	}
	inner := jsontype.Children(v, t, func(v reflect.Value, t *jsontype.Type) error {
		if !v.CanInterface() {
			return nil
		}
		if _, err := encode(jsontype.Addressable(v).Addr().Interface()); err != nil {
			return locateEncodeError(v, t, err, depth-1)
		}
		return nil
	})
	if inner != nil {
		return inner
	}
	return err
}

func checkText(v reflect.Value, t *jsontype.Type) error {
	valid := true
	switch {
	case t.Is(jsontype.Marshaler) && v.CanInterface():
		switch m := jsontype.Addressable(v).Addr().Interface().(type) {
		case json.Marshaler: // its output is taken as it is
		case encoding.TextMarshaler:
			text, err := m.MarshalText()
			valid = err != nil || utf8.Valid(text)
		}
	case v.Kind() == reflect.String:
		valid = utf8.ValidString(v.String())
	case v.Kind() == reflect.Map:
		for key := range v.Seq() {
			valid = valid && utf8.ValidString(jsontype.KeyName(key))
		}
	}
	if !valid {
		return ErrText
	}
	return nil
}
