package jsontype

import (
	"encoding"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
)

// ErrSkip is returned by the visitor of a [Walk] to skip what is inside a value.
var ErrSkip = errors.New("skip this value")

// Walk calls visit for each value in v, outermost first, whose type has one of the traits. It does
// not look inside a [Marshaler], and looks inside interfaces only if traits has [Interface]. It
// stops at the first error and adds the path to it. v must have no cycle.
func Walk(v reflect.Value, t *Type, traits Traits, visit func(reflect.Value, *Type) error) error {
	if !t.Contains(traits) {
		return nil
	}
	if t.Is(traits) {
		if err := visit(v, t); err == ErrSkip {
			return nil
		} else if err != nil {
			return err
		}
	}
	return Children(v, t, func(v reflect.Value, t *Type) error { return Walk(v, t, traits, visit) })
}

// Children calls visit for each value that encoding/json finds directly inside v. It stops at the
// first error and adds the child's name to its path.
func Children(v reflect.Value, t *Type, visit func(reflect.Value, *Type) error) error {
	if t.Is(Marshaler) {
		return nil
	}
	switch v.Kind() {
	case reflect.Interface:
		if !v.IsNil() {
			return visit(v.Elem(), Within(t, v.Elem().Type()))
		}
	case reflect.Pointer:
		if !v.IsNil() {
			return visit(v.Elem(), t.Item)
		}
	case reflect.Struct:
		for i := range t.Members {
			f := &t.Members[i]
			if field := f.In(v); !f.Omits(field) {
				if err := visit(field, f.Type); err != nil {
					return InField(f.Name, err)
				}
			}
		}
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			if err := visit(v.Index(i), t.Item); err != nil {
				return AtIndex(i, err)
			}
		}
	case reflect.Map:
		for entry := v.MapRange(); entry.Next(); {
			if err := visit(entry.Value(), t.Item); err != nil {
				return AtKey(KeyName(entry.Key()), err)
			}
		}
	}
	return nil
}

// Omits reports whether the omitzero option leaves this value of the field out.
func (f *Field) Omits(v reflect.Value) bool {
	if !f.OmitZero {
		return false
	}
	if v.IsZero() {
		return true
	}
	if !v.CanInterface() || !f.Type.Is(Zeroer|Time) {
		return false
	}
	if v.Kind() != reflect.Pointer {
		v = Addressable(v).Addr()
	}
	z, ok := reflect.TypeAssert[zeroer](v)
	return ok && z.IsZero()
}

// Addressable returns v, or a shallow copy if v has no address.
func Addressable(v reflect.Value) reflect.Value {
	if v.CanAddr() {
		return v
	}
	c := reflect.New(v.Type()).Elem()
	c.Set(v)
	return c
}

// KeyName returns the name that encoding/json gives a map key.
func KeyName(key reflect.Value) string {
	if HasV2 && isAppendedKey(key.Type()) && reflect.Indirect(key).IsValid() {
		if m, ok := reflect.TypeAssert[encoding.TextAppender](key); ok {
			text, _ := m.AppendText(nil) // Encoding the map reports the error.
			return string(text)
		}
	}
	return V1KeyName(key)
}

// isAppendedKey reports whether encoding/json calls AppendText on map keys of a type.
func isAppendedKey(t reflect.Type) bool {
	return HasV2 && t.Kind() != reflect.String && t.Implements(reflect.TypeFor[encoding.TextAppender]())
}

// V1KeyName returns the name of a map key in the v1 form.
func V1KeyName(key reflect.Value) string {
	if key.Kind() == reflect.String {
		return key.String()
	}
	m, marshals := reflect.TypeAssert[encoding.TextMarshaler](key)
	switch {
	case key.Kind() == reflect.Pointer && key.IsNil():
		return ""
	case marshals:
		text, _ := m.MarshalText() // encoding the map reports the error
		return string(text)
	case key.CanInt():
		return strconv.FormatInt(key.Int(), 10)
	case key.CanUint():
		return strconv.FormatUint(key.Uint(), 10)
	}
	return fmt.Sprint(key)
}

// Entries returns the values of a map by their JSON names.
func Entries(m reflect.Value) map[string]reflect.Value {
	entries := make(map[string]reflect.Value, m.Len())
	for key, value := range m.Seq2() {
		entries[KeyName(key)] = value
	}
	return entries
}

// pathError says where in a value an error arose.
type pathError struct {
	path string
	err  error
}

func (e *pathError) Error() string {
	return "field " + strings.TrimPrefix(e.path, ".") + ": " + e.err.Error()
}

func (e *pathError) Unwrap() error { return e.err }

// InField puts a field's name in front of the path of err.
func InField(name string, err error) error { return within("."+name, err) }

// AtIndex puts a list index in front of the path of err.
func AtIndex(i int, err error) error { return within(fmt.Sprintf("[%d]", i), err) }

// AtKey puts a map key in front of the path of err.
func AtKey(key string, err error) error { return within(fmt.Sprintf("[%.100q]", key), err) }

func within(step string, err error) error {
	if inner, ok := err.(*pathError); ok {
		return &pathError{step + inner.path, inner.err}
	}
	return &pathError{step, err}
}
