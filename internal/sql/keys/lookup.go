package keys

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"github.com/quorate/quorate/internal/sql/declared"
)

// Lookup is the values of the first fields of a key. Its errors are of the type [*engine.InvalidError].
type Lookup struct {
	Field Field
	// Values has the JSON of each form in which a field's value may be stored. The first form is the one that is written now.
	Values [][]string
	// IsUnordered tells that the text of the next field need not sort like its value.
	IsUnordered bool
}

// LookupOf returns the lookup of some values in a key of the records of the type t.
func LookupOf(t reflect.Type, definition, key string, values []any) (Lookup, error) {
	typed, err := Bind(t, key)
	if err != nil {
		if lookup, isPlain := plainLookup(definition, key, values); isPlain { // A type such as a map has no fields to bind.
			return lookup, nil
		}
		return Lookup{}, err
	}
	forms, err := typed.formsOfAll(values)
	isUnordered := len(values) < len(typed.fields) && !typed.fields[len(values)].isOrdered
	return Lookup{Field{definition, typed.Name}, forms, isUnordered}, err
}

// plainLookup returns the lookup of a plain key, which needs no type. It returns false unless the key is a bare name, and
// has one text or integer as its value.
func plainLookup(definition, key string, values []any) (_ Lookup, isPlain bool) {
	spec, err := Parse(key)
	if err != nil || !spec.IsBareName() || len(values) != 1 {
		return Lookup{}, false
	}
	value, _ := Freeze(values[0]).(frozen)
	isInteger := value.kind == Number && !strings.ContainsAny(value.json, ".e")
	if value.kind != Text && !isInteger {
		return Lookup{}, false
	}
	return Lookup{Field: Field{definition, spec[0].Name}, Values: [][]string{{value.json}}}, true
}

// Label returns the label that selects the records with the values.
func (l Lookup) Label() (Label, error) {
	if l.Field.Form() == Plain {
		k, err := l.plainKey()
		return Label{LabelPrefix + l.Field.Name, k.Value}, err
	}
	encoded, err := l.prefixes()
	if err != nil {
		return Label{}, err
	}
	text, err := json.Marshal(prefixes{len(l.Values), encoded, l.IsUnordered})
	return Label{LabelPrefix + l.Field.Name, string(text)}, err
}

// Key returns the one key that the values form, for a lookup in a unique index. Each field needs a value, and the last value
// must not be empty.
func (l Lookup) Key() (Key, error) {
	if l.Field.Form() == Plain {
		return l.plainKey()
	}
	encoded, err := l.prefixes()
	if err != nil {
		return Key{}, err
	}
	if spec, _ := l.Field.Spec(); len(l.Values) < len(spec) {
		return Key{}, refuseKey(l.Field.Text(), fmt.Sprintf("needs %d values, not %d", len(spec), len(l.Values)))
	}
	if isEmpty(l.Values[len(l.Values)-1][0]) {
		return Key{}, refuseKey(l.Field.Text(), "is not unique if its last field is empty or omitted; list those records with Where")
	}
	return Key{l.Field, encoded[0]}, nil
}

func (l Lookup) plainKey() (Key, error) {
	name := l.Field.Name
	if len(l.Values) != 1 {
		return Key{}, refuseKey(name, fmt.Sprintf("needs one value, not %d; to sort by it, declare and use %q", len(l.Values), name+" asc"))
	}
	if isEmpty(l.Values[0][0]) {
		return Key{}, refuseKey(name, fmt.Sprintf("has no entry for an empty or omitted value; to find records with that value, declare %q and use Where", name+" asc"))
	}
	k := Key{l.Field, textOf(l.Values[0][0])}
	return k, k.Check()
}

// prefixes returns the beginnings of the sorted keys that have the values. There is one for each combination of their forms.
func (l Lookup) prefixes() ([]string, error) {
	s, err := l.Field.Spec()
	if err != nil {
		return nil, err
	}
	if len(l.Values) > len(s) {
		return nil, s.tooManyValues()
	}
	all, textBytes := []string{""}, 0
	for i, forms := range l.Values {
		var fits bool
		all, fits = s.extend(all, i, forms)
		if !fits {
			return nil, refuseKey(s.Text(), fmt.Sprintf("needs a %s for the field %q", s[i].Kind, s[i].Name))
		}
		if s[i].Kind == Text {
			textBytes += len(textOf(forms[0]))
		}
	}
	switch {
	case textBytes > declared.MaxKeySize:
		return nil, invalidKey("key", declared.TooLong)
	case strings.Contains(all[0], "\x00"):
		return nil, invalidKey("key", declared.HasNUL)
	}
	return all, nil
}

func (s Spec) tooManyValues() error {
	return refuseKey(s.Text(), fmt.Sprintf("takes at most %d values", len(s)))
}
