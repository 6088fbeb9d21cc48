package statejson

import (
	"fmt"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontype"
)

// CheckFilled returns an error if text is an object with data under a key that the struct does not have, while a field
// that it requires has got nothing. [CheckKnown] says which fields are optional. decoded is what text has given.
func CheckFilled(text string, decoded any) error {
	v := reflect.ValueOf(decoded)
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct {
		return nil
	}
	p := place{t: formOfText(text, v.Type())}
	if !isStruct(p.t) || !lacksRequired(p.t, v) { // which spares most payloads a second reading
		return nil
	}
	c := compareFields(withFieldsMoved(text, p.t), p, Origin{})
	if len(c.lost) == 0 {
		return nil
	}
	for _, f := range c.absent {
		if isRequired(f) {
			return fmt.Errorf("the value for %s has %.200s but no %s", v.Type(), c.likeliestFor(f), f.Name)
		}
	}
	return nil
}

func isRequired(f *jsontype.Field) bool { return isAlwaysWritten(f) && !mayBeNil(f) }

func mayBeNil(f *jsontype.Field) bool {
	return f.Type.Kind() == reflect.Pointer || f.Type.Kind() == reflect.Interface
}

// lacksRequired reports whether a field that the struct requires is zero.
func lacksRequired(t *jsontype.Type, v reflect.Value) bool {
	for i := range t.Members {
		if f := &t.Members[i]; isRequired(f) && f.In(v).IsZero() {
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
