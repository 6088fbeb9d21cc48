package strictjson

import (
	"reflect"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// repairable are the traits of values that encoding/json may get wrong, or that may hide one.
const repairable = jsontype.PointerMarshaler | jsontype.Time | jsontype.Interface

func isMisencoded(v reflect.Value, t *jsontype.Type) bool {
	if !v.CanInterface() {
		return false
	}
	if t.Is(jsontype.Time) {
		at, _ := reflect.TypeAssert[time.Time](v)
		_, offset := at.Zone()
		return offset%60 != 0
	}
	return t.Is(jsontype.PointerMarshaler) && !v.CanAddr() // in a map or an interface
}

// repair replaces the misencoded values in text, which encoding/json made of v.
func repair(text string, v reflect.Value, t *jsontype.Type) (_ string, err error) {
	switch {
	case isMisencoded(v, t):
		if at, ok := reflect.TypeAssert[time.Time](v); ok {
			return encode(at.UTC())
		}
		return MarshalWithin(t, v.Interface())
	case !t.Contains(repairable), t.Is(jsontype.Marshaler):
		return text, nil
	case v.Kind() == reflect.Pointer, v.Kind() == reflect.Interface:
		if v.IsNil() {
			return text, nil
		}
		return repair(text, v.Elem(), jsontype.Within(t, v.Elem().Type()))
	}
	var entries map[string]reflect.Value
	if v.Kind() == reflect.Map {
		entries = jsontype.Entries(v)
	}
	isObject := v.Kind() == reflect.Struct || v.Kind() == reflect.Map
	i := 0
	text = jsontext.Rewrite(text, func(key, part string) (string, bool) {
		switch {
		case err != nil:
		case isObject != (key != ""): // A v2 method has given the value another shape.
		case v.Kind() == reflect.Struct:
			if f := t.Member(jsontext.Unquote(key)); f != nil {
				if part, err = repair(part, f.In(v), f.Type); err != nil {
					err = jsontype.InField(f.Name, err)
				}
			}
		case v.Kind() == reflect.Map:
			name := jsontext.Unquote(key)
			if entry, ok := entries[name]; ok {
				if part, err = repair(part, entry, t.Item); err != nil {
					err = jsontype.AtKey(name, err)
				}
			}
		case i < v.Len():
			if part, err = repair(part, v.Index(i), t.Item); err != nil {
				err = jsontype.AtIndex(i, err)
			}
			i++
		}
		return part, true
	})
	return text, err
}
