package jsontype

import (
	"reflect"
	"slices"
	"strings"
	"unicode"
)

// Field is a struct field that is encoded.
type Field struct {
	// Name is the field's name in JSON, and Key the same in quotes and with its colon.
	Name, Key string
	Type      *Type
	// OmitEmpty, OmitZero and Quoted are the tag options omitempty, omitzero and string.
	OmitEmpty, OmitZero, Quoted bool

	index []int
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

// Member returns the field that a JSON name decodes into, or nil. Like encoding/json it falls
// back to the first field whose name differs only in case.
func (t *Type) Member(name string) *Field {
	if f := t.byName[name]; f != nil {
		return f
	}
	for i := range t.Members {
		if strings.EqualFold(t.Members[i].Name, name) {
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
}

func (c *candidate) beats(other *candidate) bool {
	if len(c.Index) != len(other.Index) {
		return len(c.Index) < len(other.Index)
	}
	return c.tagged && !other.tagged
}

func (g graph) addFields(t *Type) {
	all := t.candidates(t.Type, nil, nil)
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
func (t *Type) candidates(s reflect.Type, index []int, outer []reflect.Type) (all []candidate) {
	outer = append(slices.Clip(outer), s)
	for f := range s.Fields() {
		tag := f.Tag.Get("json")
		if tag == "-" || f.Name == "_" {
			continue
		}
		f.Index = slices.Concat(index, f.Index)
		options := strings.Split(tag, ",")
		tagged := isValidName(options[0])
		target := f.Type
		if target.Kind() == reflect.Pointer {
			target = target.Elem()
		}
		embedded := f.Anonymous && target.Kind() == reflect.Struct
		if embedded && !f.IsExported() && target != f.Type {
			t.own |= Fragile
		}
		switch {
		case !embedded && !f.IsExported():
			if !keepsOnlyBookkeeping(s) && !isLock(target) {
				t.Skipped = append(t.Skipped, f)
			}
		case tagged:
			all = append(all, candidate{f, options[0], options[1:], true})
		case !embedded:
			all = append(all, candidate{f, f.Name, options[1:], false})
		case slices.Contains(outer, target):
			t.Skipped = append(t.Skipped, f)
		default:
			all = append(all, t.candidates(target, f.Index, outer)...)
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

func isValidName(name string) bool {
	return name != "" && !strings.ContainsFunc(name, func(r rune) bool {
		if r < unicode.MaxASCII {
			return r < ' ' || strings.ContainsRune("\"'`\\", r)
		}
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}
