package jsontype

import (
	"reflect"
	"slices"
	"strings"
)

// Field is a struct field that is encoded.
type Field struct {
	// Name is the field's name in JSON, and Key the same in quotes and with its colon.
	Name, Key string
	Type      *Type
	// OmitEmpty, OmitZero and Quoted are the tag options omitempty, omitzero and string.
	OmitEmpty, OmitZero, Quoted bool
	// IsNew is true if the field, or a struct that it is promoted from, has the tag quorate:"new".
	IsNew bool

	index        []int
	isCaseStrict bool
}

// In returns the field's value in a struct, or its zero value if it is promoted through a nil
// pointer.
func (f *Field) In(v reflect.Value) reflect.Value {
	field, ok := f.Lookup(v)
	if !ok {
		return reflect.Zero(f.Type.Type)
	}
	return field
}

// Lookup returns the field's value in a struct, or false if it is promoted through a nil pointer.
func (f *Field) Lookup(v reflect.Value) (reflect.Value, bool) {
	field, err := v.FieldByIndexErr(f.index)
	return field, err == nil
}

// Allocate returns the field's value in a settable struct, after it has filled the nil pointers through which the
// field is promoted. The result is invalid if such a pointer is unexported.
func (f *Field) Allocate(v reflect.Value) reflect.Value {
	for _, i := range f.index {
		if v.Kind() == reflect.Pointer && v.IsNil() {
			if !v.CanSet() {
				return reflect.Value{}
			}
			v.Set(reflect.New(v.Type().Elem()))
		}
		v = reflect.Indirect(v).Field(i)
	}
	return v
}

// Member returns the field that a JSON name decodes into, or nil. Like encoding/json it falls
// back to the first field whose name differs only in case.
func (t *Type) Member(name string) *Field {
	if f := t.byName[name]; f != nil {
		return f
	}
	for i := range t.Members {
		if strings.EqualFold(t.Members[i].Name, name) && !t.Members[i].isCaseStrict {
			return &t.Members[i]
		}
	}
	return nil
}

// candidate is a field that competes for a JSON name.
type candidate struct {
	reflect.StructField
	name    string
	options []string
	tagged  bool
	isNew   bool
}

func (c *candidate) beats(other *candidate) bool {
	if len(c.Index) != len(other.Index) {
		return len(c.Index) < len(other.Index)
	}
	return c.tagged && !other.tagged
}

func (g graph) addFields(t *Type) {
	all := g.candidates(t, t.Type, nil, nil, false)
	for i, c := range all {
		wins := true
		for j := range all {
			isRival := i != j && c.name == all[j].name
			wins = wins && (!isRival || c.beats(&all[j]))
		}
		if !wins {
			t.Skipped = append(t.Skipped, c.StructField)
			continue
		}
		t.Members = append(t.Members, Field{
			Name: c.name, Key: `"` + c.name + `":`, Type: g.add(c.Type), index: c.Index,
			OmitEmpty: slices.Contains(c.options, "omitempty"), OmitZero: slices.Contains(c.options, "omitzero"), Quoted: slices.Contains(c.options, "string"),
			IsNew:        c.isNew,
			isCaseStrict: HasV2 && slices.Contains(c.options, "case:strict"),
		})
	}
	t.byName = make(map[string]*Field, len(t.Members))
	for i := range t.Members {
		t.byName[t.Members[i].Name] = &t.Members[i]
	}
	if len(t.Skipped) > 0 && !t.Is(Marshaler) {
		t.own |= Skips
		if len(t.Members) == 0 {
			t.own |= Opaque
		}
	}
}

// candidates flattens the struct s, which is embedded in t at index by way of the outer types.
// It records in t the fields that cannot be encoded under any name.
func (g graph) candidates(t *Type, s reflect.Type, index []int, outer []reflect.Type, areNew bool) (all []candidate) {
	outer = append(slices.Clip(outer), s)
	for f := range s.Fields() {
		tag := f.Tag.Get("json")
		if tag == "-" || f.Name == "_" {
			continue
		}
		f.Index = slices.Concat(index, f.Index)
		_, options := parseTag(f)
		isNew := areNew || f.Tag.Get("quorate") == "new"
		at, target := g.placementIn(t, f), targetOf(f)
		embedded := f.Anonymous && target.Kind() == reflect.Struct
		if embedded && !f.IsExported() && target != f.Type {
			t.own |= Fragile
		}
		switch {
		case !embedded && !f.IsExported():
			if !keepsOnlyBookkeeping(s) && !isLock(target) {
				t.Skipped = append(t.Skipped, f)
			}
		case !at.isEmbedded:
			all = append(all, candidate{f, at.name, options, at.isTagged, isNew})
		case target.Kind() != reflect.Struct:
			// An embedded map stays a member, so that its values are checked. Its own name is never written.
			all = append(all, candidate{f, at.name, []string{"omitempty"}, false, isNew})
			t.TakesAnyName = true
		case slices.Contains(outer, target):
			t.Skipped = append(t.Skipped, f)
		default:
			all = append(all, g.candidates(t, target, f.Index, outer, isNew)...)
		}
	}
	return all
}

// keepsOnlyBookkeeping reports whether the unexported fields of a struct are known to hold no
// data: those of locks and of generated protobuf messages, which users cannot tag.
func keepsOnlyBookkeeping(s reflect.Type) bool {
	return isLock(s) || reflect.PointerTo(s).Implements(reflect.TypeFor[interface{ ProtoMessage() }]())
}

func isLock(t reflect.Type) bool { return t.PkgPath() == "sync" && t.Name() != "Map" }
