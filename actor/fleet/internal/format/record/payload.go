package record

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/errortext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/store"
)

// ErrIfAllLost reports whether a struct with fields has got none of those of an object, as after a renaming.
func ErrIfAllLost(o store.Object, decoded any) error {
	v := reflect.ValueOf(decoded)
	for v.Kind() == reflect.Pointer {
		v = v.Elem()
	}
	if v.Kind() != reflect.Struct || v.NumField() == 0 || !v.IsZero() { // as most of the time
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
