package statejson

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontype"
)

// CheckFilled returns an error if text is an object with data under a key that the struct does not have, while a field
// that it requires has got nothing. [CheckKnown] says which fields are optional. decoded is what text has given.
func CheckFilled[T any](text string, decoded *T) error {
	v := reflect.ValueOf(decoded)
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct || !hasZeroField(v) { // which spares most payloads a second reading
		return nil
	}
	p := place{t: jsontype.Of(v.Type())}
	if !isStruct(p.t) {
		return nil
	}
	c := compareFields(text, p, nil)
	if len(c.lost) == 0 {
		return nil
	}
	for _, f := range c.absent {
		if isAlwaysWritten(f) && !mayBeNil(f) {
			return fmt.Errorf("the value for %s has %.200s but no %s", v.Type(), c.likeliestFor(f), f.Name)
		}
	}
	return nil
}

func mayBeNil(f *jsontype.Field) bool {
	return f.Type.Kind() == reflect.Pointer || f.Type.Kind() == reflect.Interface
}

// hasZeroField reports whether a struct may have a field without a value. It does not look into embedded ones.
func hasZeroField(v reflect.Value) bool {
	for i := range v.NumField() {
		if v.Field(i).IsZero() || v.Type().Field(i).Anonymous {
			return true
		}
	}
	return false
}

// likeliestFor returns the unknown key that is a field's name with underscores, or else the first.
func (c fields) likeliestFor(f *jsontype.Field) string {
	for _, lost := range c.lost {
		if strings.EqualFold(strings.ReplaceAll(lost.name, "_", ""), f.Name) {
			return lost.name
		}
	}
	return c.lost[0].name
}
