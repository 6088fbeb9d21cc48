package statejson

import (
	"fmt"
	"iter"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// UnknownFieldError says that a step might misplace or erase a field that the type does not declare.
type UnknownFieldError struct {
	// Path is the JSON names that lead to the field, joined by dots, without indexes and map keys.
	Path   string
	reason string
}

func (e *UnknownFieldError) Error() string {
	return fmt.Sprintf("field %s is unknown to this program, and %s", e.Path, e.reason)
}

// surplus is stored data that the type does not hold: an unknown field, or digits or elements that do not fit.
type surplus struct {
	path     string
	isNarrow bool
}

func (s surplus) refuse(reason string) error {
	if s.isNarrow {
		return errNarrow(s.path)
	}
	return &UnknownFieldError{s.path, reason}
}

// custom types have a format of their own: see custom.go.
const custom = jsontype.Marshaler | jsontype.Unmarshaler

func isStruct(t *jsontype.Type) bool {
	return t.Kind() == reflect.Struct && !t.Is(custom|jsontype.Time)
}

// isReshaped reports whether text is not the object or list that the kind of t calls for, because a v2 method has written it.
// Such a text is taken as a whole, like that of a custom type.
func isReshaped(text string, t *jsontype.Type) bool {
	if !jsontype.HasV2 || !t.Is(jsontype.Bypassed|jsontype.WriteOnly) || text == "null" {
		return false
	}
	switch t.Kind() {
	case reflect.Struct, reflect.Map:
		return text[0] != '{'
	case reflect.Slice, reflect.Array:
		return text[0] != '['
	}
	return true
}

// place is a position in the state's type.
type place struct {
	t      *jsontype.Type
	prefix string // of the paths of its fields
}

func (p place) path() string { return strings.TrimSuffix(p.prefix, ".") }

// child returns the place of a part that [jsontext.Parts] yields, if the type has one for it.
func (p place) child(key string) (place, bool) {
	switch t := p.t.Deref(); {
	case t.Is(custom):
	case t.Item != nil:
		return place{t.Item, p.prefix}, true
	case key != "":
		if f := t.Member(jsontext.Unquote(key)); f != nil {
			return place{f.Type, p.prefix + f.Name + "."}, true
		}
	}
	return place{}, false
}

// containers yields each object and list in text, including text itself, that decodes into a struct,
// map, slice, array or custom type. It does not look inside a custom type.
func containers(text string, p place) iter.Seq2[string, place] {
	return func(yield func(string, place) bool) { yieldContainers(text, p, yield) }
}

func yieldContainers(text string, p place, yield func(string, place) bool) bool {
	if p.t = p.t.Deref(); p.t.Is(jsontype.Interface) || !isContainer(text) {
		return true
	}
	if isReshaped(text, p.t) {
		return true
	}
	if !yield(text, p) {
		return false
	}
	for key, part := range jsontext.Parts(text) {
		if !isContainer(part) { // Its place would cost an allocation.
			continue
		}
		if inner, ok := p.child(key); ok && !yieldContainers(part, inner, yield) {
			return false
		}
	}
	return true
}

// surplusWithin returns some of the surplus in text, at any depth.
func surplusWithin(text string, p place) (_ surplus, found bool) {
	for container, p := range containers(text, p) {
		if p.t.Is(custom) {
			v := examine(container, p)
			if s, found := v.firstIn(container, v.base, p); found {
				return s, true
			}
			continue
		}
		if path, found := narrowPart(container, p); found {
			return surplus{path, true}, true
		}
		if !isStruct(p.t) {
			continue
		}
		for key := range jsontext.Parts(container) {
			if name := jsontext.Unquote(key); p.t.Member(name) == nil {
				return surplus{path: p.prefix + name}, true
			}
		}
	}
	return surplus{}, false
}

// checkSpellings refuses two names that differ only in case, such as "id" and "ID", where the type
// declares one: encoding/json has decoded both into it, so the handler saw a wrong value.
func checkSpellings(stored string, root place) error {
	for object, p := range containers(stored, root) {
		if p.t.Kind() != reflect.Struct || p.t.Is(jsontype.Marshaler) || object[0] != '{' {
			continue
		}
		spelled := make(map[*jsontype.Field]string)
		for key := range jsontext.Parts(object) {
			name := jsontext.Unquote(key)
			f := p.t.Member(name)
			if other, seen := spelled[f]; f != nil && seen && other != name {
				if name == f.Name {
					name = other
				}
				return &UnknownFieldError{p.prefix + name, "would be mistaken for " + f.Name}
			}
			spelled[f] = name
		}
	}
	return nil
}
