package statejson

import (
	"cmp"
	"fmt"
	"iter"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// HasFields reports whether values of a type can hold an object that [CheckRenamed] looks at.
func HasFields(t reflect.Type) bool {
	inner := jsontype.Of(t)
	for depth := 0; inner.Item != nil && !inner.Is(custom) && depth < 100; depth++ { // a list may be its own element
		inner = inner.Item
	}
	return isStruct(inner) && len(inner.Members) > 0
}

// CheckKnown is for a value from another program, whose fields nothing tells. It returns an error if text is an object of
// which the struct t has no field, and one of its values suits a field that t requires. A field is optional if it has
// omitempty or omitzero, or is a pointer or an interface.
func CheckKnown(text string, t reflect.Type) error {
	p := place{t: formOfText(text, t).Deref()}
	if !isStruct(p.t) {
		return nil
	}
	c := compareFields(withFieldsMoved(text, p.t), p, nil)
	c.absent = slices.DeleteFunc(c.absent, mayBeNil)
	if c.checkSuits(t) == nil {
		return nil
	}
	return c.checkKnown(t)
}

// CheckRenamed returns an error if decoding text into t would lose data to what looks like a renamed field,
// at any depth: a struct knows none of the stored fields, or lacks one whose value suits a field that it
// would have written and does not find. Fields that were only added or only removed pass.
func CheckRenamed(text string, t reflect.Type) error { return CheckRenamedSince(text, t, nil) }

// CheckRenamedSince is [CheckRenamed] for a value that an earlier type has read, whose fields [Declared] has listed. Only
// one of those can have lost its name, and only to a field that is not among them.
func CheckRenamedSince(text string, t reflect.Type, declared []string) error {
	for object, p := range structs(text, t) {
		c := compareFields(object, p, declared)
		if err := cmp.Or(c.checkKnown(t), c.checkSuits(t)); err != nil {
			return err
		}
	}
	return nil
}

// Declared returns the paths of the fields that t has for the objects in text. It returns nil if text shows them
// by itself, as one that t has written does.
func Declared(text string, t reflect.Type) []string {
	paths := make(map[string]bool)
	exact := true
	for object, p := range structs(text, t) {
		c := compareFields(object, p, nil)
		exact = exact && len(c.lost) == 0 && !slices.ContainsFunc(c.absent, isAlwaysWritten)
		for _, f := range p.t.Members {
			paths[p.prefix+f.Name] = true
		}
	}
	if exact {
		return nil
	}
	return slices.Sorted(maps.Keys(paths))
}

// structs yields the objects in text that decode into structs.
func structs(text string, t reflect.Type) iter.Seq2[string, place] {
	return func(yield func(string, place) bool) {
		if text == "" {
			return
		}
		root := formOfText(text, t)
		for object, p := range containers(withFieldsMoved(text, root), place{t: root}) {
			if isStruct(p.t) && !yield(object, p) {
				return
			}
		}
	}
}

func formOfText(text string, t reflect.Type) *jsontype.Type {
	return strictjson.FormOf(text, jsontype.Of(t))
}

func isAlwaysWritten(f *jsontype.Field) bool { return !f.OmitEmpty && !f.OmitZero }

// fields is how the members of an object match those of a struct.
type fields struct {
	place
	found  int
	absent []*jsontype.Field // those that the object lacks, and that may be new
	lost   []lostField       // those with data that the struct does not declare, and may have declared
}

type lostField struct{ name, value string }

// compareFields takes the fields of an earlier type, or nil if those are the object's.
func compareFields(object string, p place, declared []string) fields {
	wasDeclared := func(name string) bool {
		return slices.ContainsFunc(declared, func(path string) bool {
			rest, inside := strings.CutPrefix(path, p.prefix)
			return inside && strings.EqualFold(rest, name)
		})
	}
	c := fields{place: p}
	found := make([]*jsontype.Field, 0, 32) // on the stack
	for key, value := range jsontext.Parts(object) {
		if key == "" { // a list
			break
		}
		name := jsontext.Unquote(key)
		if f := p.t.Member(name); f != nil {
			found = append(found, f)
		} else if hasData(value) && (declared == nil || wasDeclared(name)) {
			c.lost = append(c.lost, lostField{name, value})
		}
	}
	c.found = len(found)
	if c.found == len(p.t.Members) && len(c.lost) == 0 { // as most of the time
		return c
	}
	for i := range p.t.Members {
		if f := &p.t.Members[i]; !slices.Contains(found, f) && !wasDeclared(f.Name) {
			c.absent = append(c.absent, f)
		}
	}
	return c
}

// checkKnown returns an error if all of the object's data is lost, and the struct has other fields instead.
func (c fields) checkKnown(root reflect.Type) error {
	if c.found > 0 || len(c.lost) == 0 || len(c.absent) == 0 {
		return nil
	}
	var names []string
	for _, lost := range c.lost {
		names = append(names, c.prefix+lost.name)
	}
	return fmt.Errorf("the value does not fit %s, which has none of its fields: %.300s; declare one of them in the type", root, strings.Join(names, ", "))
}

// checkSuits returns an error if a lost value suits a field that is absent, although the struct always writes it.
func (c fields) checkSuits(root reflect.Type) error {
	for _, lost := range c.lost {
		for _, f := range c.absent {
			if isAlwaysWritten(f) && strictjson.UnmarshalWithin(f.Type, lost.value, reflect.New(f.Type.Type).Interface()) == nil {
				return fmt.Errorf("the value does not fit %s: it has %s but no %s; if that is no new name for it, keep the old field or give the new one the option omitzero", root, c.prefix+lost.name, c.prefix+f.Name)
			}
		}
	}
	return nil
}

func hasData(value string) bool {
	return !slices.Contains([]string{"null", "false", "0", `""`, "[]", "{}"}, value)
}
