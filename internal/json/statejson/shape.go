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

// Shape is what a text does not show of the type that has written it: the fields that JSON may leave out, and the
// fields that can hold any object. It is stored beside the text, so that a reader can tell a field that was empty from
// one that the writer did not have. It is empty if the writer is unknown.
//
// A shape is a dot, followed by a digest and a dot for each such field. Its size depends only on the type.
type Shape string

// Plain is the shape of a type whose texts show all of its fields.
const Plain Shape = "."

// anyObject follows the path of a field that can hold any object.
const anyObject = "*"

var shapes sync.Map // reflect.Type -> Shape

// ShapeOf returns the shape of t. It is empty unless t [HasFields].
func ShapeOf(t reflect.Type) Shape {
	if known, ok := shapes.Load(t); ok {
		return known.(Shape)
	}
	var shape Shape
	if HasFields(t) {
		s := shaper{digests: make(map[string]bool), seen: make(map[place]bool)}
		s.visit(jsontype.Of(t).Written(), "")
		shape = Plain + Shape(strings.Join(slices.Sorted(maps.Keys(s.digests)), ""))
	}
	shapes.Store(t, shape)
	return shape
}

// shaper collects the digests of a shape.
type shaper struct {
	digests map[string]bool
	seen    map[place]bool
}

func (s shaper) visit(t *jsontype.Type, path string) {
	if s.seen[place{t, path}] {
		return
	}
	s.seen[place{t, path}] = true
	switch {
	case t.Is(custom | jsontype.Interface), t.Kind() == reflect.Map && !HasFields(t.Type):
		s.digests[digestOf(path+anyObject)] = true
	case t.Item != nil:
		s.visit(t.Item, path)
	case isStruct(t):
		zero := reflect.Zero(t.Type)
		for i := range t.Members {
			f := &t.Members[i]
			inner := lastTwoNames(path + "." + f.Name)
			if _, needsNoPointer := f.Lookup(zero); !needsNoPointer || !isAlwaysWritten(f) {
				s.digests[digestOf(inner)] = true
			}
			s.visit(f.Type, inner)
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
