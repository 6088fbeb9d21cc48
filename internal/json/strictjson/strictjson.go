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
//   - A map with the tag option embed is refused if one of its keys would be read into a field.
//
// Some types are written without the tags that Go 1.27 added, and get a warning: see [jsontype.Bypassed]. The marshal
// methods that it added are always called, or the value is refused.
//
// Errors name the field.
func Marshal(v any) (string, error) {
	if jsontype.HasV2 && v != nil {
		return marshalV2(v, jsontype.Of(reflect.TypeOf(v)))
	}
	return MarshalWithin(nil, v)
}

// marshalV2 adds the warning and the checks for types that have two forms.
func marshalV2(v any, t *jsontype.Type) (string, error) {
	warnOfV2Rules(t)
	text, err := MarshalWithin(t, v)
	switch {
	case err != nil:
	case t.Contains(jsontype.Bypassed):
		err = checkForm(text, reflect.ValueOf(v), t)
	case t.Contains(jsontype.Retagged):
		err = checkUnmoved(text, t)
	}
	if err != nil {
		return "", err
	}
	return text, nil
}

// MarshalStandard is [Marshal] for a value that only [UnmarshalStandard] reads. It writes the v2 form of a value
// whose v1 form UnmarshalJSONFrom would misread.
func MarshalStandard(v any) (string, error) {
	text, err := Marshal(v)
	if !jsontype.HasV2 || v == nil {
		return text, err
	}
	t := jsontype.Of(reflect.TypeOf(v))
	if !t.Contains(jsontype.Bypassed) || !hasV2Reader(t) {
		return text, err
	}
	back := reflect.New(t.Type)
	isRead := err == nil && UnmarshalStandard([]byte(text), back.Interface()) == nil
	if isRead && sameFields(reflect.ValueOf(v), back.Elem(), t) {
		return text, nil
	}
	return marshalV2(v, jsontype.Standard(t.Type))
}

// MarshalWithin is [Marshal] for a part of a larger value: see [jsontype.Within].
func MarshalWithin(outer *jsontype.Type, v any) (string, error) {
	if v == nil {
		return "null", nil
	}
	value := reflect.ValueOf(v)
	t := jsontype.Within(outer, value.Type()).Written()
	if mayBeDirect(t) {
		if text, ok := encodeDirect(value, t); ok {
			return text, nil
		}
	}
	if t.Contains(jsontype.PointerMarshaler) && value.Kind() != reflect.Pointer {
		value = jsontype.Addressable(value)
		v = value.Addr().Interface()
	}
	text, err := encode(v)
	if err != nil {
		return "", locateEncodeError(value, t, err, maxPath)
	}
	if t.Contains(jsontype.Bypassed) { // encoding/json has obeyed the tags that t ignores.
		if err := jsontype.Walk(value, jsontype.Standard(t.Type), jsontype.Retagged, checkEmbeddedKeys); err != nil {
			return "", err
		}
	}
	// Valid text may contain the replacement too, so only the value tells whether anything was replaced.
	if strings.Contains(text, replacement) {
		if err := jsontype.Walk(value, t, jsontype.Value, checkText); err != nil {
			return "", err
		}
	}
	const checked = repairable | jsontype.Opaque | jsontype.Retagged | jsontype.PointerWriteOnly
	wrong := false
	err = jsontype.Walk(value, t, checked, func(v reflect.Value, t *jsontype.Type) error {
		if t.Is(jsontype.PointerWriteOnly) && !v.CanAddr() {
			return fmt.Errorf("%s would be stored without its MarshalJSONTo or AppendText, which needs a pointer", t)
		}
		if t.Is(jsontype.Opaque) && !v.IsZero() {
			return fmt.Errorf("%s would be stored as {}: JSON leaves out all its fields, such as %s", t, t.Skipped[0].Name)
		}
		wrong = wrong || isMisencoded(v, t)
		return checkEmbeddedKeys(v, t)
	})
	if err != nil {
		return "", err
	}
	if wrong {
		return repair(text, value, t)
	}
	return text, nil
}

// replacement is what encoding/json writes for a byte that is not valid UTF-8. It is U+FFFD, which only some releases
// of Go escape.
var replacement = func() string {
	text, _ := encode("\xff") // After an error the text is empty, so that every value is checked.
	return strings.Trim(text, `"`)
}()

func encode(v any) (string, error) {
	e := encoders.Get().(*encoder)
	defer e.release()
	if err := e.json.Encode(v); err != nil {
		return "", err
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
		marshaler := jsontype.Addressable(v).Addr().Interface()
		if jsontype.WritesInvalidText(marshaler) {
			return ErrText
		}
		switch m := marshaler.(type) {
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
