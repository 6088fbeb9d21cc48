package flow

import (
	"errors"
	"reflect"
)

// This file makes the results that dry runs get for unfinished steps. For a step that returns struct{ OK bool; N int },
// one dry run gets {false, 0}, and a scout with usesNonZeroValues gets {true, 1}.

// invented returns the placeholder that a dry run gets instead of a result. s may be nil.
func invented[T any](s *scout) (value T) {
	if s != nil && s.usesNonZeroValues {
		fill(reflect.ValueOf(&value).Elem(), 3)
	}
	return value
}

// fill sets v, and its exported fields down to depth levels, to non-zero values. Code commonly returns early on a
// result that is false, empty or nil.
func fill(v reflect.Value, depth int) {
	switch {
	case !v.CanSet():
	case v.Kind() == reflect.Bool:
		v.SetBool(true)
	case v.Kind() == reflect.String:
		v.SetString("1")
	case v.CanInt():
		v.SetInt(1)
	case v.CanUint():
		v.SetUint(1)
	case v.CanFloat():
		v.SetFloat(1)
	case depth == 0:
	case v.Kind() == reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem(), depth-1)
	case v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
		fill(v.Index(0), depth-1)
	case v.Kind() == reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i), depth-1)
		}
	}
}

var errQuantity = errors.New("the dry run needs a result that it must not invent")

// stopAtQuantity ends the dry run of a scout with stopsAtUnknownQuantity before it gets an invented number or list. A
// loop that advances by such a value would never end, and nothing can stop a function that only computes. s may be nil.
func (s *scout) stopAtQuantity(r *Run, result reflect.Type) {
	if s != nil && s.stopsAtUnknownQuantity && hasQuantity(result) {
		r.abort(errQuantity)
	}
}

// hasQuantity reports whether t contains anything other than strings and booleans.
func hasQuantity(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return t.Kind() != reflect.String && t.Kind() != reflect.Bool
	}
	for field := range t.Fields() {
		if hasQuantity(field.Type) {
			return true
		}
	}
	return false
}
