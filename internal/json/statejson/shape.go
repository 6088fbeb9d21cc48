package statejson

import (
	"crypto/sha256"
	"encoding/base64"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/quorate/quorate/internal/json/jsontype"
)

// Shape is what a text may not show of the type that has written it: the fields that JSON may leave out, the fields of
// structs that it may leave out, and the fields that can hold any object. It is stored beside the text, so that a
// reader can tell a field that was empty from one that the writer did not have. It is empty if the writer is unknown.
//
// A shape is a dot, followed by a digest and a dot for each such field. Its size depends only on the type.
type Shape string

// Plain is the shape of a type whose texts show all of its fields.
const Plain Shape = "."

const (
	// anyObject follows the path of a field that can hold any object.
	anyObject = "*"
	// allFields follows the path of a struct that JSON may leave out, all of whose fields are in the shape. Release 0.13
	// listed no such struct.
	allFields = "{"
)

var shapes sync.Map // reflect.Type -> Shape

// ShapeOf returns the shape of t. It is empty unless t [HasFields].
func ShapeOf(t reflect.Type) Shape {
	if known, ok := shapes.Load(t); ok {
		return known.(Shape)
	}
	var shape Shape
	if HasFields(t) {
		s := shaper{digests: make(map[string]bool), seen: make(map[visited]bool)}
		s.visit(jsontype.Of(t).Written(), "", false)
		shape = Plain + Shape(strings.Join(slices.Sorted(maps.Keys(s.digests)), ""))
	}
	shapes.Store(t, shape)
	return shape
}

// shaper collects the digests of a shape.
type shaper struct {
	digests map[string]bool
	seen    map[visited]bool
}

type visited struct {
	place
	isOptional bool
}

// visit adds the digests for the type at a path. isOptional is true if a text may have no value there.
func (s shaper) visit(t *jsontype.Type, path string, isOptional bool) {
	at := visited{place{t, path}, isOptional}
	if s.seen[at] {
		return
	}
	s.seen[at] = true
	switch {
	case t.Is(custom | jsontype.Interface), t.Kind() == reflect.Map && !HasFields(t.Type):
		s.digests[digestOf(path+anyObject)] = true
	case t.Item != nil:
		s.visit(t.Item, path, path != "") // An empty root has no data to lose.
	case isStruct(t):
		if isOptional {
			s.digests[digestOf(path+allFields)] = true
		}
		zero := reflect.Zero(t.Type)
		for i := range t.Members {
			f := &t.Members[i]
			inner := lastTwoNames(path + "." + f.Name)
			_, needsNoPointer := f.Lookup(zero)
			mayBeAbsent := isOptional || !needsNoPointer || !isAlwaysWritten(f)
			if mayBeAbsent {
				s.digests[digestOf(inner)] = true
			}
			s.visit(f.Type, inner, mayBeAbsent)
		}
	}
}

// lastTwoNames shortens a path, so that a recursive type has a finite number of them.
func lastTwoNames(path string) string {
	parent := path[:max(0, strings.LastIndexByte(path, '.'))]
	return path[strings.LastIndexByte(parent, '.')+1:]
}

// digestOf returns what stands for a path in a shape. Like encoding/json, it ignores case.
func digestOf(path string) string {
	sum := sha256.Sum256([]byte(strings.ToLower(lastTwoNames(path))))
	return base64.RawURLEncoding.EncodeToString(sum[:3]) + "."
}

// has reports whether the shape has a path, as [place] writes it.
func (s Shape) has(path string) bool {
	return len(s) > len(Plain) && strings.Contains(string(s), digestOf("."+path))
}

// describes reports whether the objects at a place were written by a struct that the shape knows.
func (s Shape) describes(p place) bool {
	for i, c := range p.prefix {
		if c == '.' && s.has(p.prefix[:i]+anyObject) {
			return false
		}
	}
	return s != ""
}

// passesOn reports whether the shape's type held the objects at a place without knowing their fields.
func (s Shape) passesOn(p place) bool { return s != "" && !s.describes(p) }

// lacked returns the paths of the fields below p that the shape's type did not have in its optional structs. A text
// cannot show those where it has a nil pointer or an empty list.
func (s Shape) lacked(p place, outer []*jsontype.Type) (paths []string) {
	if p.t.Is(custom) || slices.Contains(outer, p.t) {
		return nil
	}
	outer = append(outer, p.t)
	if p.t.Item != nil {
		return s.lacked(place{p.t.Item, p.prefix}, outer)
	}
	isListed := s.has(p.path() + allFields)
	for _, f := range p.t.Members {
		if path := p.prefix + f.Name; !isListed || s.has(path) {
			paths = append(paths, s.lacked(place{f.Type, path + "."}, outer)...)
		} else if !f.IsNew {
			paths = append(paths, path)
		}
	}
	return paths
}
