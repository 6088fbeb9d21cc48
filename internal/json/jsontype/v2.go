package jsontype

import (
	"encoding/json"
	"reflect"
	"slices"
	"sync"
)

// Since Go 1.27, encoding/json also obeys the v2 rules: the methods MarshalJSONTo, UnmarshalJSONFrom and AppendText,
// and more kinds of struct tags. A type that uses them has two JSON forms, the v1 form and the v2 form.
//
// Release 0.8 ignored those rules in its direct writer and reader, and obeyed them wherever it left a value to
// encoding/json. A stored text does not say which form it has: 1250 may be cents or euros. So the outermost type of a
// value decides. If release 0.8 could store it in the v1 form and read it back, it is analysed by the v1 rules, and has
// the trait Bypassed. Every other type is analysed as encoding/json treats it.
//
// A v2 marshal method may encrypt or redact, so it is never left out of a new text. A type that has one is written in the
// v2 form, and a value is refused if its text would be read as the v1 form.

// These traits keep a type from the direct writer and the direct reader of package strictjson.
// They decide the form of stored data, so they must not change.
const (
	NotWrittenDirectly = Interface | Marshaler | Fragile | Skips
	NotReadDirectly    = Interface | Unmarshaler | Fragile
)

// keepsV1Form reports whether values of t, an analysis by the v1 rules, made the round trip because release 0.8
// ignored a v2 rule.
func (t *Type) keepsV1Form() bool {
	isWritten, isRead := !t.Contains(NotWrittenDirectly), !t.Contains(NotReadDirectly)
	switch {
	case isWritten && isRead:
		return t.Contains(Bypassed)
	case isWritten: // encoding/json has read the v1 form if it had no method to call.
		return t.Contains(WriteOnly)
	case isRead: // encoding/json has written the v1 form if it had no method to call, or no address to call it on.
		return t.Contains(ReadOnly) || t.Deref().mayMissPointerMethod(false, make(map[position]bool))
	}
	return false
}

// position is a type at a place where its values do or do not have an address.
type position struct {
	t          *Type
	hasAddress bool
}

// mayMissPointerMethod reports whether t can hold a value that has a v2 marshal method on its pointer, but no address.
func (t *Type) mayMissPointerMethod(hasAddress bool, seen map[position]bool) bool {
	if !t.Contains(v2PointerMarshaler) || seen[position{t, hasAddress}] {
		return false
	}
	seen[position{t, hasAddress}] = true
	switch {
	case t.Is(v2PointerMarshaler):
		return !hasAddress
	case t.Kind() == reflect.Array:
		return t.Item.mayMissPointerMethod(hasAddress, seen)
	case t.Item != nil:
		return t.Item.mayMissPointerMethod(t.Kind() != reflect.Map, seen)
	}
	return slices.ContainsFunc(t.Members, func(f Field) bool { return f.Type.mayMissPointerMethod(hasAddress, seen) })
}

// Written returns the analysis by which new values of t are written. t is the analysis by which they are read.
func (t *Type) Written() *Type {
	if t.Contains(BypassedMarshaler) {
		return Standard(t.Type)
	}
	return t
}

var standardCache, v1Cache sync.Map // reflect.Type -> *Type

// Standard returns the analysis of t by all the rules that encoding/json obeys, even if t is stored in its v1 form.
func Standard(t reflect.Type) *Type { return analyseOnce(&standardCache, t, HasV2) }

// V1 returns the analysis of t by the v1 rules, even if t is stored in its v2 form.
func V1(t reflect.Type) *Type { return analyseOnce(&v1Cache, t, false) }

func analyseOnce(cache *sync.Map, t reflect.Type, obeysV2 bool) *Type {
	known, ok := cache.Load(t)
	if !ok {
		known, _ = cache.LoadOrStore(t, analyse(t, obeysV2))
	}
	return known.(*Type)
}

// Within returns the analysis of t for a part of a larger value, whose form it shares.
// outer is any type from the analysis of the larger value, or nil if there is no such value.
func Within(outer *Type, t reflect.Type) *Type {
	if HasV2 && outer != nil && outer.obeysV2 {
		return Standard(t)
	}
	return Of(t)
}

// v2Traits returns the traits that the v2 methods of a type add to those of its v1 methods.
func (g graph) v2Traits(t reflect.Type) Traits {
	old, added := v1Methods.of(t), v2Methods.of(t)
	var traits Traits
	if old&Marshaler != 0 {
		if g.obeysV2 { // Without an address, encoding/json would call the v1 method instead.
			traits = added & PointerMarshaler
		}
		added &^= Marshaler | PointerMarshaler
	}
	added &^= old
	if added == 0 || t == reflect.TypeFor[json.Number]() { // The methods of Number write its v1 form.
		return traits
	}
	if added&Marshaler != 0 && !g.obeysV2 {
		traits |= BypassedMarshaler
	}
	switch all := old | added; {
	case all&Unmarshaler == 0:
		// Nothing could read the method's text, so no trait must cause more calls of it.
		if added&PointerMarshaler != 0 {
			traits |= PointerWriteOnly
		}
		return traits | g.writeOnly()
	case all&Marshaler == 0:
		traits |= ReadOnly
	case added&PointerMarshaler != 0:
		traits |= v2PointerMarshaler
	}
	if !g.obeysV2 {
		return traits | Bypassed
	}
	if added&Unmarshaler != 0 {
		traits |= SharesDecoder
	}
	return traits | added
}

func (g graph) writeOnly() Traits {
	if g.obeysV2 {
		return WriteOnly | Fragile
	}
	return WriteOnly | Bypassed
}

// MovedField is a struct field whose place in the v2 form differs from that in the v1 form.
type MovedField struct {
	// V1Name is the field's name in the v1 form.
	V1Name string
	// Name is its name in the v2 form, or "" if its members are embedded in the outer object.
	Name string

	index []int
}

// In returns the field's value in a struct, after following a pointer. The result is invalid if a pointer is nil.
func (m *MovedField) In(v reflect.Value) reflect.Value {
	field, _ := v.FieldByIndexErr(m.index)
	return reflect.Indirect(field)
}

// Owns reports whether a name in the v2 form of the struct t can be used for the field, or for a member of it,
// because no other field has that name.
func (m *MovedField) Owns(t *Type, name string) bool {
	f := t.Member(name)
	return f == nil || len(f.index) >= len(m.index) && slices.Equal(f.index[:len(m.index)], m.index)
}

// IsNameReused reports whether the v2 form of the struct t uses the field's v1 name for another field.
func (m *MovedField) IsNameReused(t *Type) bool {
	f := t.byName[m.V1Name]
	return f != nil && !slices.Equal(f.index, m.index)
}

// placementIn returns where a field goes by the rules of this analysis, and records in t if the v2 rules change that.
func (g graph) placementIn(t *Type, f reflect.StructField) placement {
	old := v1Placement(f)
	if !HasV2 || !f.IsExported() {
		return old
	}
	current := v2Placement(f)
	if current == old && !hasFormat(f) {
		return old
	}
	if hasFormat(f) {
		t.own |= Formatted
	}
	if !g.obeysV2 {
		t.own |= Bypassed
		return old
	}
	t.own |= Retagged | Fragile
	if current != old && !old.isEmbedded {
		moved := MovedField{V1Name: old.name, index: f.Index}
		if !current.isEmbedded {
			moved.Name = current.name
		}
		t.Moved = append(t.Moved, moved)
	}
	return current
}
