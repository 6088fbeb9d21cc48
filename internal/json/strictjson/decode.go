package strictjson

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// Unmarshal decodes valid compact JSON into v, a pointer to a zero value, as encoding/json does,
// but for one thing: in an interface, a number that float64 would round becomes a [json.Number].
// Errors name the field.
func Unmarshal(text string, v any) error { return UnmarshalWithin(nil, text, v) }

// UnmarshalWithin is [Unmarshal] for a part of a larger value: see [jsontype.Within].
func UnmarshalWithin(outer *jsontype.Type, text string, v any) error {
	t := jsontype.Within(outer, reflect.TypeOf(v))
	if jsontype.HasV2 && outer == nil {
		warnOfV2Rules(t)
	}
	p := reflect.ValueOf(v)
	isTarget := p.Kind() == reflect.Pointer && !p.IsNil()
	if isTarget && mayBeDirect(t) && decodeDirect(text, p.Elem(), t.Item) {
		return nil
	}
	if jsontype.HasV2 && isTarget && t.Contains(twoForms) {
		return decodeEitherForm(text, v, t, decodeAndLocate)
	}
	return decodeAndLocate(text, v, t)
}

// UnmarshalStandard is [json.Unmarshal], except that it also reads values that were stored without the v2 tags.
// It calls UnmarshalJSONFrom even if [Unmarshal] would not, because the application may have written the text itself.
func UnmarshalStandard(data []byte, v any) error {
	p := reflect.ValueOf(v)
	if !jsontype.HasV2 || p.Kind() != reflect.Pointer || p.IsNil() {
		return json.Unmarshal(data, v)
	}
	t := jsontype.Of(p.Type())
	warnOfV2Rules(t)
	if !t.Contains(twoForms) {
		return json.Unmarshal(data, v)
	}
	if hasV2Reader(t) {
		t = jsontype.Standard(t.Type)
	}
	return decodeEitherForm(string(data), v, t, decodeStandard)
}

// hasV2Reader reports whether encoding/json would call UnmarshalJSONFrom for some part of t.
func hasV2Reader(t *jsontype.Type) bool {
	return jsontype.Standard(t.Type).Contains(jsontype.SharesDecoder)
}

// A decoder uses encoding/json to decode text into v, a pointer of the type t.
type decoder func(text string, v any, t *jsontype.Type) error

func decodeStandard(text string, v any, _ *jsontype.Type) error {
	return json.Unmarshal([]byte(text), v)
}

// twoForms are the traits of types whose stored values encoding/json may misread.
const twoForms = jsontype.Bypassed | jsontype.Retagged

// decodeEitherForm reads the v1 form itself, and passes any other text to standard.
func decodeEitherForm(text string, v any, t *jsontype.Type, standard decoder) error {
	var compact bytes.Buffer
	if err := json.Compact(&compact, []byte(text)); err != nil {
		return err
	}
	text = compact.String()
	if hasV1Form(text, t.Item) && standard.readV1Form(text, reflect.ValueOf(v).Elem(), t.Item) {
		return nil
	}
	t = jsontype.Standard(t.Type)
	moved, err := MoveFields(text, t)
	if err != nil {
		return err
	}
	// Only the v1 rules can have written a struct with the option format, and encoding/json would refuse to read it.
	if holdsFormatted(moved, t) && standard.readV1Form(text, reflect.ValueOf(v).Elem(), jsontype.V1(t.Type).Item) {
		return nil
	}
	return standard(moved, v, t)
}

func decodeAndLocate(text string, v any, t *jsontype.Type) error {
	if err := decode(text, v, t); err != nil {
		return locateDecodeError(text, t, err, maxPath)
	}
	return nil
}

func decode(text string, v any, t *jsontype.Type) error {
	if !t.Contains(jsontype.Interface) {
		return json.Unmarshal([]byte(text), v)
	}
	d := json.NewDecoder(strings.NewReader(text))
	d.UseNumber()
	err := d.Decode(v)
	restoreFloats(reflect.ValueOf(v), t)
	return err
}

// restoreFloats applies [withFloats] to each interface in v that encoding/json has filled.
func restoreFloats(v reflect.Value, t *jsontype.Type) {
	hasOwnDecoder := t.Is(jsontype.Unmarshaler) && !t.Is(jsontype.SharesDecoder)
	if !t.Contains(jsontype.Interface) || hasOwnDecoder {
		return
	}
	switch v.Kind() {
	case reflect.Interface:
		if !v.IsNil() {
			v.Set(reflect.ValueOf(withFloats(v.Interface())))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			restoreFloats(v.Elem(), t.Item)
		}
	case reflect.Struct:
		for _, f := range t.Members {
			restoreFloats(f.In(v), f.Type)
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			restoreFloats(v.Index(i), t.Item)
		}
	case reflect.Map:
		if m, ok := reflect.TypeAssert[map[string]any](v); ok {
			withFloats(m)
			return
		}
		for _, key := range v.MapKeys() {
			entry := jsontype.Addressable(v.MapIndex(key))
			restoreFloats(entry, t.Item)
			v.SetMapIndex(key, entry)
		}
	}
}

// withFloats replaces each json.Number in v that a float64 can hold.
func withFloats(v any) any {
	switch v := v.(type) {
	case json.Number:
		if f, ok := ExactFloat(string(v)); ok {
			return f
		}
	case []any:
		for i := range v {
			v[i] = withFloats(v[i])
		}
	case map[string]any:
		for key, entry := range v {
			v[key] = withFloats(entry)
		}
	}
	return v
}

// ExactFloat accepts an integer that prints the same again, and a fraction of up to 17 digits,
// which is how other languages print a float64.
func ExactFloat(literal string) (float64, bool) {
	f, err := strconv.ParseFloat(literal, 64)
	if err != nil {
		return 0, false
	}
	if !strings.ContainsAny(literal, ".eE") {
		return f, len(literal) <= 15 || strconv.FormatFloat(f, 'f', -1, 64) == literal
	}
	mantissa, _, _ := strings.Cut(strings.ToLower(literal), "e")
	digits := strings.Trim(mantissa, "-0.")
	return f, len(digits)-strings.Count(digits, ".") <= 17 && (f != 0 || digits == "")
}

// locateDecodeError adds to err the path of the innermost value that fails to decode.
func locateDecodeError(text string, t *jsontype.Type, err error, depth int) error {
	if t = t.Deref(); depth == 0 || t.Is(jsontype.Unmarshaler) {
		return err
	}
	try := func(part string, t *jsontype.Type) error {
		v := reflect.New(t.Type)
		if err := decode(part, v.Interface(), jsontype.Within(t, v.Type())); err != nil {
			return locateDecodeError(part, t, err, depth-1)
		}
		return nil
	}
	i := 0
	for key, part := range jsontext.Parts(text) {
		switch kind := t.Kind(); {
		case key != "" && kind == reflect.Struct:
			if f := t.Member(jsontext.Unquote(key)); f != nil && !f.Quoted {
				if err := try(part, f.Type); err != nil {
					return jsontype.InField(f.Name, err)
				}
			}
		case key != "" && kind == reflect.Map:
			if err := try(part, t.Item); err != nil {
				return jsontype.AtKey(jsontext.Unquote(key), err)
			}
		case key == "" && (kind == reflect.Slice || kind == reflect.Array):
			if err := try(part, t.Item); err != nil {
				return jsontype.AtIndex(i, err)
			}
		}
		i++
	}
	return err
}
