package statejson

import (
	"errors"
	"fmt"
	"iter"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/errortext"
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

// Origin is what is known of the type that a text was stored for.
type Origin struct {
	// Shape is the shape of that type, or empty if the writer is unknown.
	Shape Shape
	// Declared is the result of [Declared] for an earlier reader, or nil. That reader then counts as the writer.
	Declared []string
	// IsForeign is true if the writer is unknown, and Shape is that of an earlier reader.
	IsForeign bool
}

// NewTag declares that a field is no renamed one. Every [RenamedError] names it, and is recognised by it once stored.
const NewTag = `quorate:"new"`

// RenamedError says that a value is not used, because a field may have been renamed or moved.
type RenamedError struct {
	// Fields names the dropped and the new fields. It is part of the error's text.
	Fields string
	of     reflect.Type
	// isOfReader is true if no work waits for the value, so that there is none to retry.
	isOfReader bool
}

func newRenamedError(of reflect.Type, dropped, added []string) error {
	list := func(paths []string) string {
		slices.Sort(paths)
		return errortext.Storable(strings.Join(slices.Compact(paths), ", "), 100)
	}
	return &RenamedError{Fields: "it has " + list(dropped) + " but no " + list(added) + ":", of: of}
}

// FieldsIn returns [RenamedError.Fields] without its colon, and the dropped fields, from a stored error that
// includes a [*RenamedError]. Both are empty for any other error.
func FieldsIn(text string) (fields string, dropped []string) {
	match := storedFields.FindStringSubmatch(text)
	if match == nil {
		return "", nil
	}
	return match[1], SplitFields(match[2])
}

var storedFields = regexp.MustCompile(`.*(it has (.+?) but no .+?): .* would drop stored data`)

// SplitFields returns the paths in a list that commas separate.
func SplitFields(list string) (paths []string) {
	for path := range strings.SplitSeq(list, ",") {
		paths = append(paths, strings.TrimSpace(path))
	}
	return paths
}

func (e *RenamedError) Error() string {
	text := fmt.Sprintf("%s %.100s would drop stored data; if a field was renamed or moved, restore it; "+
		"if not, tag each new field with %s", e.Fields, e.of, NewTag)
	if e.isOfReader {
		return text
	}
	return text + ", or retry the work by its id to accept the loss"
}

// CheckRenamed returns a [*RenamedError] if decoding text into t drops data, and t has a field that the writer's type
// lacked. The two may be anywhere in the value.
//
// A part that the writer has only passed on, such as a json.RawMessage, is accepted until it has had a reader. From then on
// it is left to [fields.guessRenamed], like a text whose writer is unknown.
func CheckRenamed(text string, t reflect.Type, from Origin) error {
	root := formOfText(text, t)
	if isFlatAndKnown(text, root.Deref()) {
		return nil
	}
	var dropped, added []string
	for object, p := range structs(text, t) {
		if from.Shape.passesOn(p) && from.Declared == nil && !from.IsForeign {
			continue
		}
		c := compareFields(object, p, from)
		if from.Shape.describes(p) && !from.IsForeign {
			dropped = append(dropped, c.lostPaths()...)
			added = append(added, c.paths(c.isNew)...)
		} else if err := c.guessRenamed(t); err != nil {
			return err
		}
	}
	if len(dropped) == 0 {
		return nil
	}
	added = append(added, slices.DeleteFunc(from.Shape.lacked(place{t: root}, nil), from.declares)...)
	if len(added) == 0 {
		return nil
	}
	return newRenamedError(t, dropped, added)
}

// Check is [CheckRenamed] for a text that may have any writer. It accepts the text if the shape is empty.
func (s Shape) Check(text string, t reflect.Type) error {
	if s == "" {
		return nil
	}
	return CheckRenamed(text, t, Origin{Shape: s})
}

// CheckForReader is [Shape.Check] for a caller that only reads what some work has left.
func (s Shape) CheckForReader(text string, t reflect.Type) error {
	err := s.Check(text, t)
	if renamed, ok := errors.AsType[*RenamedError](err); ok {
		renamed.isOfReader = true
	}
	return err
}

// declares reports whether an earlier reader had the field at a path.
func (o Origin) declares(path string) bool {
	return slices.ContainsFunc(o.Declared, func(declared string) bool { return strings.EqualFold(declared, path) })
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
		exact = exact && !shape.passesOn(p) && len(c.lost) == 0 && !slices.ContainsFunc(c.absent, c.isNew)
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
	wasDeclared := func(name string) bool { return from.Declared != nil && from.declares(p.prefix+name) }
	c := fields{place: p, from: from}
	found := make([]*jsontype.Field, 0, 32) // on the stack
	for key, value := range jsontext.Parts(object) {
		if key == "" { // a list
			break
		}
		name := jsontext.Unquote(key)
		if f := p.t.Member(name); f != nil {
			found = append(found, f)
		} else if hasData(value) && !p.t.TakesAnyName && (from.Declared == nil || wasDeclared(name)) {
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

// isNew reports whether the object's origin did not have an absent field, which may therefore be a renamed one.
func (c fields) isNew(f *jsontype.Field) bool {
	if c.from.Shape.describes(c.place) {
		return !f.IsNew && !c.wasLeftOut(f)
	}
	return !f.IsNew && isAlwaysWritten(f)
}

// paths returns the paths of the absent fields that meet a condition.
func (c fields) paths(meets func(*jsontype.Field) bool) (paths []string) {
	for _, f := range c.absent {
		if meets(f) {
			paths = append(paths, c.prefix+f.Name)
		}
	}
	return paths
}

func (c fields) lostPaths() (paths []string) {
	for _, lost := range c.lost {
		paths = append(paths, c.prefix+lost.name)
	}
	return paths
}

func hasData(value string) bool {
	return !slices.Contains([]string{"null", "false", "0", `""`, "[]", "{}"}, value)
}
