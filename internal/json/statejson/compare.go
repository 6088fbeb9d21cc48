package statejson

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
)

var (
	errUnexported = errors.New("is unexported, so its value would be lost; export it, or tag it `json:\"-\"` if it need not be stored")
	errShadowed   = errors.New("shares its JSON name with another field, so its value would be lost")
)

// CheckSkipped returns an error that names a field which is set, and which encoding/json leaves out. The value must have been
// encoded without an error, so that it has no cycle.
func CheckSkipped(value any) error {
	if value == nil {
		return nil
	}
	v := reflect.ValueOf(value)
	t := jsontype.Of(v.Type()).Written()
	if !t.Contains(jsontype.Skips | jsontype.Interface) {
		return nil
	}
	return jsontype.Walk(v, t, jsontype.Skips|jsontype.Interface|jsontype.Unmarshaler, checkSkipped)
}

// checkSkipped refuses a value in a field that encoding/json leaves out.
func checkSkipped(v reflect.Value, t *jsontype.Type) error {
	if t.Is(jsontype.Unmarshaler) {
		return jsontype.ErrSkip // it may derive such fields from the others
	}
	for _, f := range t.Skipped {
		if field, err := v.FieldByIndexErr(f.Index); err != nil || field.IsZero() {
			continue
		}
		if f.IsExported() {
			return jsontype.InField(f.Name, errShadowed)
		}
		return jsontype.InField(f.Name, errUnexported)
	}
	return nil
}

// compare returns an error for the first place where back, which was decoded from the encoding of
// v, differs from it. Nil and empty are the same.
func compare(v, back reflect.Value, t *jsontype.Type) error {
	if t.Is(jsontype.Marshaler) && v.CanInterface() {
		if reflect.DeepEqual(v.Interface(), back.Interface()) {
			return nil
		}
		if !encodeAlike(v, back, t) {
			return compareDecoded(v, back, t)
		}
		// A type with both methods decides what is equal: 1.50 may come back as 1.5. Methods
		// that are promoted from an embedded field know nothing of the other fields.
		if t.Is(jsontype.Unmarshaler) && !embedsMarshaler(t) {
			return nil
		}
	}
	same := true
	switch kind := v.Kind(); {
	case t.Is(jsontype.Time):
		same = !v.CanInterface() || v.Interface().(time.Time).Equal(back.Interface().(time.Time))
	case kind == reflect.Interface: // keeps its JSON, not its Go type
		same = !back.IsNil() || encodeAlike(v, back, t)
	case kind == reflect.Pointer:
		if !v.IsNil() && !back.IsNil() {
			return compare(v.Elem(), back.Elem(), t.Item)
		}
		same = v.IsNil() == back.IsNil() || encodeAlike(v, back, t)
	case kind == reflect.Struct:
		for _, f := range t.Members {
			field, other := f.In(v), f.In(back)
			if f.Omits(field) && f.Omits(other) {
				continue
			}
			if err := compare(field, other, f.Type); err != nil {
				return jsontype.InField(f.Name, err)
			}
		}
	case kind == reflect.Slice, kind == reflect.Array:
		same = v.Len() == back.Len()
		for i := 0; same && i < v.Len(); i++ {
			if err := compare(v.Index(i), back.Index(i), t.Item); err != nil {
				return jsontype.AtIndex(i, err)
			}
		}
	case kind == reflect.Map:
		return compareMaps(v, back, t)
	case t.Type == reflect.TypeFor[json.Number](): // "" is written as 0
		same = encodeAlike(v, back, t)
	default:
		equal := v.Comparable() && v.Equal(back)
		same = equal || v.IsZero() && back.IsZero()
	}
	if !same {
		return differs(t)
	}
	return nil
}

// compareDecoded is for a value whose text differs from that of back. That means nothing if its method writes another
// text each time, as with a nonce. Such a value is kept if back has all of its parts, and decodes to itself again.
func compareDecoded(v, back reflect.Value, t *jsontype.Type) error {
	if !t.Is(jsontype.Unmarshaler) || encodeAlike(v, v, t) || hasLostAPart(v, back) {
		return differs(t)
	}
	again, decoded := roundTrip(back, t)
	if !decoded {
		return differs(t)
	}
	if reflect.DeepEqual(back.Interface(), again) {
		return nil
	}
	// If one value decodes to two, the type keeps its nonce, and a difference tells nothing.
	if once, _ := roundTrip(back, t); reflect.DeepEqual(again, once) {
		return differs(t)
	}
	return nil
}

// roundTrip returns what the encoding of a value decodes to.
func roundTrip(v reflect.Value, t *jsontype.Type) (back any, decoded bool) {
	text, err := strictjson.MarshalWithin(t, v.Interface())
	p := reflect.New(v.Type())
	if err != nil || strictjson.UnmarshalWithin(t, text, p.Interface()) != nil {
		return nil, false
	}
	return p.Elem().Interface(), true
}

// hasLostAPart reports whether a value, or one of its exported fields, has come back as zero.
func hasLostAPart(v, back reflect.Value) bool {
	v, back = reflect.Indirect(v), reflect.Indirect(back)
	if isEmpty(v) {
		return false
	}
	if isEmpty(back) {
		return true
	}
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		f := v.Type().Field(i)
		isEncoded := f.IsExported() && f.Tag.Get("json") != "-"
		if isEncoded && !isEmpty(v.Field(i)) && isEmpty(back.Field(i)) {
			return true
		}
	}
	return false
}

func isEmpty(v reflect.Value) bool {
	if v.Kind() == reflect.Slice || v.Kind() == reflect.Map {
		return v.Len() == 0
	}
	return !v.IsValid() || v.IsZero()
}

func compareMaps(v, back reflect.Value, t *jsontype.Type) error {
	if v.Len() != back.Len() {
		return differs(t)
	}
	others := jsontype.Entries(back)
	for name, entry := range jsontype.Entries(v) {
		other, ok := others[name]
		if !ok {
			return differs(t)
		}
		if err := compare(entry, other, t.Item); err != nil {
			return jsontype.AtKey(name, err)
		}
	}
	return nil
}

func differs(t *jsontype.Type) error {
	return fmt.Errorf("this %s would be read back as a different value; check the JSON methods of its type and of the types around it", t)
}

func embedsMarshaler(t *jsontype.Type) bool {
	if t.Kind() != reflect.Struct || t.NumField() == 1 {
		return false
	}
	for f := range t.Fields() {
		if f.Anonymous && jsontype.Within(t, f.Type).Deref().Is(jsontype.Marshaler|jsontype.Time) {
			return true
		}
	}
	return false
}

// encodeAlike ignores order, since a set is often written in the order of a map iteration.
func encodeAlike(a, b reflect.Value, t *jsontype.Type) bool {
	if !a.CanInterface() {
		return false
	}
	x, errX := strictjson.MarshalWithin(t, a.Interface())
	y, errY := strictjson.MarshalWithin(t, b.Interface())
	if errX != nil || errY != nil {
		return false
	}
	return x == y || sorted(x) == sorted(y)
}

func sorted(text string) string {
	var parts []string
	for key, part := range jsontext.Parts(text) {
		parts = append(parts, key+sorted(part))
	}
	switch {
	case text == "[]", text == "{}":
		return "null"
	case parts == nil:
		return text
	}
	slices.Sort(parts)
	return text[:1] + strings.Join(parts, ",") + text[len(text)-1:]
}
