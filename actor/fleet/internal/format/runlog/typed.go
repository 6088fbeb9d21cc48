package runlog

import (
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Typed is an error whose exported fields hold all of its data.
type Typed struct {
	Type  string          `json:"type"`
	Value json.RawMessage `json:"value"`
	// Shape is that of the error's type. Releases up to 0.12 did not write it.
	Shape statejson.Shape `json:"shape,omitempty"`
	// Wrapped holds the error's fields of type error, by name.
	Wrapped map[string]*Error `json:"wrapped,omitempty"`
}

const (
	maxTyped      = 16
	maxRepeated   = 4        // beyond this many errors, only the first of each type is stored
	maxTypedBytes = 16 << 10 // for all values together
)

// collectTyped adds err and its causes to e.Typed, the outermost first.
func (e *Error) collectTyped(err error) {
	if err == nil || len(e.Typed) >= maxTyped {
		return
	} else if stored, ok := err.(*Error); ok {
		for _, typed := range stored.Typed {
			e.addTyped(typed)
		}
		return
	}
	if typed, ok := newTyped(err); ok {
		e.addTyped(typed)
	}
	e.collectTyped(errors.Unwrap(err))
	if joined, ok := err.(interface{ Unwrap() []error }); ok {
		for _, inner := range joined.Unwrap() {
			e.collectTyped(inner)
		}
	}
}

// addTyped adds t to e.Typed, unless that would exceed a limit.
func (e *Error) addTyped(t Typed) {
	bytes, limit := len(t.Value), maxTyped
	for _, stored := range e.Typed {
		bytes += len(stored.Value)
		if stored.Type == t.Type {
			limit = maxRepeated
		}
	}
	if len(e.Typed) < limit && bytes <= maxTypedBytes {
		e.Typed = append(e.Typed, t)
	}
}

func typeName(t reflect.Type) string {
	if t.Kind() == reflect.Pointer {
		return "*" + typeName(t.Elem())
	}
	return storedPath(t.PkgPath()) + "." + t.Name()
}

// storedPath leaves out the folders that group this module's internal packages, so that moving one changes no journal.
func storedPath(pkg string) string {
	const module = "github.com/quorate/quorate/"
	parent, _, isInternal := strings.Cut(pkg, "/internal/")
	if !isInternal || !strings.HasPrefix(pkg, module) {
		return pkg
	}
	return parent + "/internal/" + path.Base(pkg)
}

// errorFields returns the exported fields of the type error, if v is a struct.
func errorFields(v reflect.Value) map[string]reflect.Value {
	fields := make(map[string]reflect.Value)
	for i := 0; v.Kind() == reflect.Struct && i < v.NumField(); i++ {
		if f := v.Type().Field(i); f.IsExported() && f.Type == reflect.TypeFor[error]() {
			fields[f.Name] = v.Field(i)
		}
	}
	return fields
}

// newTyped returns the stored form of err, and false if err cannot be stored with its type.
func newTyped(err error) (t Typed, ok bool) {
	defer func() { _ = recover() }() // the application's JSON methods may panic
	v := reflect.Indirect(reflect.ValueOf(err))
	if !v.IsValid() || slices.ContainsFunc(outcomes, func(outcome error) bool { return errors.Is(err, outcome) }) {
		return t, false
	}
	data := reflect.New(v.Type())
	data.Elem().Set(v)
	t = Typed{Type: typeName(reflect.TypeOf(err)), Wrapped: make(map[string]*Error)}
	for name, field := range errorFields(data.Elem()) {
		if inner, ok := field.Interface().(error); ok {
			t.Wrapped[name] = &Error{Text: truncate(inner.Error(), maxCause)}
			t.Wrapped[name].collect(inner)
			field.SetZero()
		}
	}
	text, refused := statejson.New(v.Type()).Encode("{}", new(string), data.Interface())
	t.Value = json.RawMessage(text)
	t.Shape = statejson.ShapeOf(v.Type())
	return t, refused == nil
}

// rebuild returns the outermost cause of the given type, decoded from Typed.
func (e *Error) rebuild(of reflect.Type) (v reflect.Value, found bool) {
	i := slices.IndexFunc(e.Typed, func(t Typed) bool { return t.Type == typeName(of) })
	if i < 0 {
		return v, false
	}
	t, p := e.Typed[i], reflect.New(of)
	if len(t.Value) == 0 || t.decode(p) != nil {
		return v, false
	}
	for name, field := range errorFields(reflect.Indirect(p.Elem())) {
		if inner := t.Wrapped[name]; inner != nil {
			field.Set(reflect.ValueOf(&Error{Text: inner.Text, Causes: inner.Causes, Typed: e.Typed[i+1:]}))
		}
	}
	return p.Elem(), reflect.Indirect(p.Elem()).IsValid()
}

// Misfit returns an error if a cause has the name of a type, and its stored fields do not fit that type any more.
func (e *Error) Misfit(of reflect.Type) error {
	i := slices.IndexFunc(e.Typed, func(t Typed) bool { return t.Type == typeName(of) })
	if i < 0 || len(e.Typed[i].Value) == 0 {
		return nil
	}
	return e.Typed[i].decode(reflect.New(of))
}

// Converted returns a copy of e in which the causes that have the name of a type are stored as that type writes them.
func (e *Error) Converted(of reflect.Type) *Error {
	converted := *e
	converted.Typed = slices.Clone(e.Typed)
	for i, t := range e.Typed {
		p := reflect.New(of).Interface()
		if t.Type != typeName(of) || strictjson.Unmarshal(string(t.Value), p) != nil {
			continue
		}
		if text, err := strictjson.Marshal(p); err == nil {
			converted.Typed[i].Value, converted.Typed[i].Shape = json.RawMessage(text), statejson.ShapeOf(of)
		}
	}
	return &converted
}

// decode decodes t.Value into the variable that p points to.
func (t Typed) decode(p reflect.Value) error {
	if err := strictjson.Unmarshal(string(t.Value), p.Interface()); err != nil {
		return fmt.Errorf("the value does not fit %s: %w", p.Type().Elem(), err)
	}
	return statejson.CheckRenamed(string(t.Value), p.Type().Elem(), statejson.Origin{Shape: t.Shape})
}

// As finds a cause that is among Typed.
func (e *Error) As(target any) bool {
	to := reflect.ValueOf(target).Elem()
	v, found := e.rebuild(to.Type())
	if found {
		to.Set(v)
	}
	return found
}

// HasLost reports whether [errors.As] finds the given type in the original error, but not in e.
func (e *Error) HasLost(of reflect.Type) bool {
	return e.original != nil && !e.As(reflect.New(of).Interface()) && errors.As(e.original, reflect.New(of).Interface())
}

// matchesByIsMethod rebuilds a cause of the target's type, and reports whether its Is method matches the target.
func (e *Error) matchesByIsMethod(target error) bool {
	v, found := e.rebuild(reflect.TypeOf(target))
	if !found {
		return false
	}
	cause, ok := v.Interface().(interface{ Is(error) bool })
	return ok && cause.Is(target)
}
