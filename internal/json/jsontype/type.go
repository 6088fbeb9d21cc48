// Package jsontype describes how encoding/json treats a Go type. Each type is analysed once, so
// that callers can skip the parts of a value that need no checking.
package jsontype

import (
	"encoding"
	"encoding/json"
	"reflect"
	"slices"
	"sync"
	"time"
)

// Traits are the ways in which a value may fail to survive a round trip through JSON.
type Traits uint32

const (
	// Marshaler has a method that encodes it, such as MarshalJSON or MarshalText.
	Marshaler Traits = 1 << iota
	// PointerMarshaler has such a method on its pointer, which encoding/json ignores unless the
	// value is addressable.
	PointerMarshaler
	// Unmarshaler has a method that decodes it, such as UnmarshalJSON or UnmarshalText.
	Unmarshaler
	// Time is time.Time. It has no other trait, since its methods are known.
	Time
	// Interface is an interface type, so only the value tells what is encoded.
	Interface
	// Skips is a struct with [Type.Skipped] fields.
	Skips
	// Opaque is a struct that has nothing but skipped fields.
	Opaque
	// Fragile may encode to something that it cannot decode, such as an interface with methods, a map
	// whose keys have text methods, or a struct that embeds a pointer to an unexported type.
	Fragile
	// Zeroer has an IsZero method, which decides what the option omitzero leaves out.
	Zeroer
	// Value is a trait of every type, for a [Walk] that skips nothing.
	Value

	// The remaining traits occur only with [HasV2].

	// Bypassed has a v2 method or tag that this analysis ignores, because stored values lack its effect.
	Bypassed
	// Retagged is a struct with a tag that only the v2 rules obey.
	Retagged
	// Formatted is a struct with the tag option format. Go 1.27 refuses it, so it has only a v1 form.
	Formatted
	// WriteOnly has a v2 method that encodes it or its map keys, and no method that decodes the result.
	WriteOnly
	// ReadOnly has UnmarshalJSONFrom, and no method that encodes it.
	ReadOnly
	// SharesDecoder is an Unmarshaler only by UnmarshalJSONFrom, which reads with the options of its caller.
	SharesDecoder
	// BypassedMarshaler is [Bypassed] and has a v2 method that encodes it. Its v1 form is read, but no longer written.
	BypassedMarshaler
	// PointerWriteOnly is [WriteOnly] with the method on its pointer, which encoding/json ignores unless the value is
	// addressable.
	PointerWriteOnly
	// v2PointerMarshaler has a v2 method on its pointer that encodes it.
	v2PointerMarshaler
)

// Type is the analysis of a Go type. It is immutable.
type Type struct {
	reflect.Type
	// Item is the element type of a pointer, slice, array or map.
	Item *Type
	// Members are the fields of a struct that are encoded, including promoted ones.
	Members []Field
	// Skipped are the fields that are left out without a `json:"-"` tag: unexported ones, and
	// those whose name another field takes.
	Skipped []reflect.StructField
	// Moved are the fields of a [Retagged] struct that Go 1.26 puts elsewhere, outer fields first.
	Moved []MovedField
	// TakesAnyName is true for a struct that embeds a map, which gets the members that no field has.
	TakesAnyName bool

	own, reachable Traits
	obeysV2        bool
	byName         map[string]*Field
}

// Is reports whether the type itself has one of the traits.
func (t *Type) Is(traits Traits) bool { return t.own&traits != 0 }

// Contains reports whether the type, or one inside it, has one of the traits.
func (t *Type) Contains(traits Traits) bool { return t.reachable&traits != 0 }

// Deref returns the type after following all pointers.
func (t *Type) Deref() *Type {
	for t.Kind() == reflect.Pointer {
		t = t.Item
	}
	return t
}

type zeroer interface{ IsZero() bool }

var cache sync.Map // reflect.Type -> *Type

// Of returns the analysis of t, for the form in which its values are stored.
func Of(t reflect.Type) *Type {
	if known, ok := cache.Load(t); ok {
		return known.(*Type)
	}
	root := V1(t)
	if HasV2 && !root.keepsV1Form() {
		root = Standard(t)
	}
	cache.Store(t, root)
	return root
}

func analyse(t reflect.Type, obeysV2 bool) *Type {
	g := graph{types: make(map[reflect.Type]*Type), obeysV2: obeysV2}
	root := g.add(t)
	g.propagate()
	return root
}

// graph holds the types that are reachable from one root. It may have cycles.
type graph struct {
	types   map[reflect.Type]*Type
	obeysV2 bool
}

func (g graph) add(rt reflect.Type) *Type {
	if t := g.types[rt]; t != nil {
		return t
	}
	t := &Type{Type: rt, own: Value, obeysV2: g.obeysV2}
	g.types[rt] = t
	if rt == reflect.TypeFor[time.Time]() {
		t.own |= Time
		return t
	}
	t.own |= v1Methods.of(rt) | g.v2Traits(rt)
	if z := reflect.TypeFor[zeroer](); rt.Implements(z) || reflect.PointerTo(rt).Implements(z) {
		t.own |= Zeroer
	}
	switch rt.Kind() {
	case reflect.Interface:
		t.own |= Interface
		if rt.NumMethod() > 0 {
			t.own |= Fragile
		}
	case reflect.Map:
		if v1Methods.of(rt.Key()) != 0 {
			t.own |= Fragile
		} else if isAppendedKey(rt.Key()) {
			t.own |= g.writeOnly()
		}
		t.Item = g.add(rt.Elem())
	case reflect.Pointer, reflect.Slice, reflect.Array:
		t.Item = g.add(rt.Elem())
	case reflect.Struct:
		g.addFields(t)
	}
	return t
}

func (g graph) propagate() {
	for changed := true; changed; {
		changed = false
		for _, t := range g.types {
			all := t.own
			if t.Item != nil {
				all |= t.Item.reachable
			}
			for _, f := range t.Members {
				all |= f.Type.reachable
			}
			changed = changed || all != t.reachable
			t.reachable = all
		}
	}
}

// methods are interfaces that encoding/json calls, in the order in which it prefers them.
type methods struct{ marshal, unmarshal []reflect.Type }

var v1Methods = methods{
	marshal:   []reflect.Type{reflect.TypeFor[json.Marshaler](), reflect.TypeFor[encoding.TextMarshaler]()},
	unmarshal: []reflect.Type{reflect.TypeFor[json.Unmarshaler](), reflect.TypeFor[encoding.TextUnmarshaler]()},
}

func (m methods) of(t reflect.Type) (traits Traits) {
	p := reflect.PointerTo(t)
	for _, method := range m.marshal {
		if p.Implements(method) {
			traits |= Marshaler
			if !t.Implements(method) {
				traits |= PointerMarshaler
			}
			break
		}
	}
	if slices.ContainsFunc(m.unmarshal, p.Implements) {
		traits |= Unmarshaler
	}
	return traits
}
