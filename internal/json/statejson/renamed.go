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
	c := compareFields(withFieldsMoved(text, p.t), p, Origin{})
	c.absent = slices.DeleteFunc(c.absent, mayBeNil)
	if c.checkSuits(t) == nil {
		return nil
	}
	return c.checkKnown(t)
}

// Origin is what is known of the type that a text was stored for.
type Origin struct {
	// Shape is the shape of that type. Without it, any field that JSON may leave out is taken for one that was empty.
	Shape Shape
	// Declared is the result of [Declared] for an earlier reader, or nil. Only one of those fields can have lost its
	// name, and only to a field that is not among them.
	Declared []string
	// IsResult is true for a result in a workflow, where the option omitzero declares that a field is no renamed one.
	IsResult bool
}

// CheckRenamed returns an error if decoding text into t would lose data to what looks like a renamed field,
// at any depth: a struct knows none of the stored fields, or lacks one whose value suits a field that the
// text's origin did not have. Fields that were only added or only removed pass.
func CheckRenamed(text string, t reflect.Type, from Origin) error {
	if isFlatAndKnown(text, formOfText(text, t).Deref()) {
		return nil
	}
	for object, p := range structs(text, t) {
		c := compareFields(object, p, from)
		if err := cmp.Or(c.checkKnown(t), c.checkSuits(t)); err != nil {
			return err
		}
	}
	return nil
}

// isFlatAndKnown reports whether text is an object without inner ones, whose keys are all fields of the struct t. Nothing
// of it can be lost then. That is so for most payloads, and takes a single pass to find out.
func isFlatAndKnown(text string, t *jsontype.Type) bool {
	if !isStruct(t) || !strings.HasPrefix(text, "{") {
		return false
	}
	for key, value := range jsontext.Parts(text) {
		if isContainer(value) || t.Member(jsontext.Unquote(key)) == nil {
			return false
		}
	}
	return true
}

// Declared returns the paths of the fields that t has for the objects in text. It returns nil if text and its shape
// show them, as they do if t has written it.
func Declared(text string, t reflect.Type, shape Shape) []string {
	paths := make(map[string]bool)
	exact := true
	for object, p := range structs(text, t) {
		c := compareFields(object, p, Origin{Shape: shape})
		exact = exact && len(c.lost) == 0 && !slices.ContainsFunc(c.absent, c.isNew)
		for _, f := range p.t.Members {
			paths[p.prefix+f.Name] = true
		}
	}
	if exact {
		return nil
	}
	return slices.Sorted(maps.Keys(paths))
}

// ShowsAllFields reports whether text, which t has written, leaves out no field of t.
func ShowsAllFields(text string, t reflect.Type) bool {
	if len(ShapeOf(t)) <= len(Plain) {
		return true
	}
	for object, p := range structs(text, t) {
		if compareFields(object, p, Origin{}).found < len(p.t.Members) {
			return false
		}
	}
	return true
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
	from   Origin
	found  int
	absent []*jsontype.Field // those that the object lacks, and that may be new
	lost   []lostField       // those with data that the struct does not declare, and may have declared
}

type lostField struct{ name, value string }

func compareFields(object string, p place, from Origin) fields {
	wasDeclared := func(name string) bool {
		return slices.ContainsFunc(from.Declared, func(path string) bool {
			rest, inside := strings.CutPrefix(path, p.prefix)
			return inside && strings.EqualFold(rest, name)
		})
	}
	c := fields{place: p, from: from}
	found := make([]*jsontype.Field, 0, 32) // on the stack
	for key, value := range jsontext.Parts(object) {
		if key == "" { // a list
			break
		}
		name := jsontext.Unquote(key)
		if f := p.t.Member(name); f != nil {
			found = append(found, f)
		} else if hasData(value) && (from.Declared == nil || wasDeclared(name)) {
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

// wasLeftOut reports whether the object's origin is known to have had an absent field.
func (c fields) wasLeftOut(f *jsontype.Field) bool { return c.from.Shape.has(c.prefix + f.Name) }

// isNew reports whether the object's origin did not have an absent field.
func (c fields) isNew(f *jsontype.Field) bool {
	if c.from.Shape.describes(c.place) {
		return !c.wasLeftOut(f)
	}
	return isAlwaysWritten(f)
}

// checkKnown returns an error if all of the object's data is lost, and the struct has other fields instead.
func (c fields) checkKnown(root reflect.Type) error {
	if c.found > 0 || len(c.lost) == 0 || len(c.absent) == 0 || slices.ContainsFunc(c.absent, c.wasLeftOut) {
		return nil
	}
	var names []string
	for _, lost := range c.lost {
		names = append(names, c.prefix+lost.name)
	}
	return fmt.Errorf("the value does not fit %s, which has none of its fields: %.300s; declare one of them in the type", root, strings.Join(names, ", "))
}

// checkSuits returns an error if a lost value suits a field that is new.
func (c fields) checkSuits(root reflect.Type) error {
	cure := "keep the old field too"
	if c.from.IsResult {
		cure = "keep the old field or give the new one the option omitzero"
	}
	for _, lost := range c.lost {
		for _, f := range c.absent {
			isUnrelated := c.from.IsResult && f.OmitZero
			if !isUnrelated && c.isNew(f) && suits(lost.value, f.Type) {
				return fmt.Errorf("the value does not fit %s: it has %s but no %s; if that is no new name for it, %s; if it is, restore the JSON name with a struct tag", root, c.prefix+lost.name, c.prefix+f.Name, cure)
			}
		}
	}
	return nil
}

// suits reports whether t would take a value. Any object decodes into any struct, so they must have a field in common.
func suits(value string, t *jsontype.Type) bool {
	if strictjson.UnmarshalWithin(t, value, reflect.New(t.Type).Interface()) != nil {
		return false
	}
	return !isStruct(t.Deref()) || compareFields(value, place{t: t.Deref()}, Origin{}).found > 0
}

func hasData(value string) bool {
	return !slices.Contains([]string{"null", "false", "0", `""`, "[]", "{}"}, value)
}
