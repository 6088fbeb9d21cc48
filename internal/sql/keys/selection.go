package keys

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontype"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

// LabelPrefix is followed by a [Field.Name], in the label by which a list selects a key. The label's value is a plain key,
// or the prefixes of a sorted one.
const LabelPrefix = ".key:"

// Label is store.Label.
type Label = struct{ Name, Value string }

// InvalidLabel returns a label without a field, which fails its query with the error of a lookup.
func InvalidLabel(err error) Label {
	invalid, _ := errors.AsType[*engine.InvalidError](err)
	text, _ := json.Marshal(invalid) // It has only texts and a bool.
	return Label{LabelPrefix, string(text)}
}

// prefixes is the value of a sorted key's label.
type prefixes struct {
	// Given is the number of fields that have a value.
	Given int `json:"given"`
	// Prefixes are the encodings of those values. There are several if a value has two stored forms.
	Prefixes    []string `json:"prefixes"`
	IsUnordered bool     `json:"unordered,omitempty"`
}

// Selection is the keys that a label selects.
type Selection struct {
	Field Field
	// Value is the key if it is plain, and Ranges has the sorted ones. The ranges do not overlap.
	Value  string
	Ranges []Range
	// IsBackward tells that the order of the records is the opposite of the index's.
	IsBackward bool

	spec      Spec
	isBounded bool
	prefixes
}

// Range is the sorted keys from From to just below Before, all of which begin with Prefix. An empty Before is no bound.
type Range struct{ Prefix, From, Before string }

// selectBy returns what a label with [LabelPrefix] selects among a definition's records.
func selectBy(definition string, label Label) (Selection, error) {
	s := Selection{Field: Field{definition, strings.TrimPrefix(label.Name, LabelPrefix)}}
	if s.Field.Name == "" { // The label is from InvalidLabel, and its value is the error to return.
		invalid := &engine.InvalidError{Field: "Labels", Reason: "has a key without a name"}
		_ = json.Unmarshal([]byte(label.Value), invalid) // The label is invalid in any case.
		return s, invalid
	}
	if s.Field.Form() == Plain {
		s.Value = label.Value
		return s, Key{s.Field, s.Value}.Check()
	}
	if err := s.Field.Check(); err != nil {
		return s, err
	}
	s.spec, _ = s.Field.Spec()
	err := json.Unmarshal([]byte(label.Value), &s.prefixes)
	const maxPrefixes = 1 << maxParts // Each value has at most two forms.
	isInRange := 0 <= s.Given && s.Given <= len(s.spec) && 0 < len(s.Prefixes) && len(s.Prefixes) <= maxPrefixes
	if err != nil || !isInRange {
		return s, &engine.InvalidError{Field: "Labels", Reason: "has a key that Where has not returned"}
	}
	for _, prefix := range s.Prefixes {
		s.Ranges = append(s.Ranges, Range{prefix, prefix, endOf(prefix)})
	}
	s.IsBackward = Orders(&s) && s.spec.isBackward()
	return s, s.checkOpenFields()
}

func (s *Selection) checkOpenFields() error {
	for i := s.Given; i < len(s.spec); i++ {
		switch p := s.spec[i]; {
		case p.IsSlice:
			return refuseKey(s.Field.Text(), fmt.Sprintf("needs a value for the slice %q", p.Name))
		case p.Kind == Text && s.spec.opposesIndex(i):
			return refuseKey(s.Field.Text(), fmt.Sprintf("cannot sort two texts in opposite directions, so it needs a value for %q", p.Name))
		}
	}
	return nil
}

// endOf returns the first text after all keys that begin with some whole fields. Those end with a digit or the byte 1.
func endOf(prefix string) string {
	if prefix == "" {
		return ""
	}
	last := len(prefix) - 1
	return prefix[:last] + string(rune(prefix[last]+1))
}

// IsNarrowed reports whether the selection leaves out any record.
func (s *Selection) IsNarrowed() bool { return s.Field.Form() == Plain || s.Ranges[0] != Range{} }

// bound narrows the selection in its first field without a value: to the values from the bound on if isLeast, and otherwise
// to those before it. A nil bound changes nothing. name is the query's field that an error names.
func (s *Selection) bound(name string, value any, isLeast bool) error {
	b, isSet := Freeze(value).(frozen)
	if !isSet {
		return nil
	}
	if reason := s.refusalOf(b, isLeast); reason != "" {
		return &engine.InvalidError{Field: name, Reason: reason}
	}
	s.isBounded = true
	encoded, _ := s.spec.encode(s.Given, b.json)
	boundsKeysFromBelow := isLeast
	if s.spec.opposesIndex(s.Given) {
		// Greater values then have smaller keys. The bound applies to the other end, and lies after all keys with its value.
		boundsKeysFromBelow = !isLeast
		encoded = endOf(encoded)
	}
	for i := range s.Ranges {
		r := &s.Ranges[i]
		if boundsKeysFromBelow {
			r.From = r.Prefix + encoded
		} else {
			r.Before = r.Prefix + encoded
		}
	}
	return nil
}

// refusalOf returns why the selection cannot have a bound, or "".
func (s *Selection) refusalOf(b frozen, isLeast bool) string {
	if !Orders(s) {
		return `needs a key with a field that Where has given no value, as in Where("placed asc")`
	}
	const maxJSONSize = 8 * declared.MaxKeySize // leaves room for escapes
	switch p := s.spec[s.Given]; {
	case s.IsUnordered:
		return fmt.Sprintf("cannot bound the field %q, whose text need not sort like its value", p.Name)
	case b.kind != p.Kind || len(b.json) > maxJSONSize:
		return fmt.Sprintf("is not a valid %s, as the field %q needs", p.Kind, p.Name)
	case !isLeast && b == Freeze(time.Time{}): // Other filters read the zero time as no bound. Here, that would let a removal reach all records.
		return "is the zero time, which selects nothing; for no bound, leave it nil"
	}
	return ""
}

// frozen is a bound that no longer depends on the caller's memory. It has no kind if the value cannot be a bound.
type frozen struct {
	kind Kind
	json string
}

// Freeze copies a query's From or Before into an immutable value. Its %#v shows the bound and no address, so that text can
// identify a query. nil and a nil pointer give nil. A value that cannot be a bound gives one that [SelectAll] refuses.
func Freeze(bound any) any {
	if _, isFrozen := bound.(frozen); isFrozen {
		return bound
	}
	v := indirect(reflect.ValueOf(bound))
	if !v.IsValid() {
		return nil
	}
	kind, isOrdered := kindOf(jsontype.Of(v.Type()))
	if t, isTime := reflect.TypeAssert[time.Time](v); isTime {
		v = reflect.ValueOf(t.UTC()) // JSON would drop the seconds of a zone's offset.
	}
	text, err := strictjson.Marshal(v.Interface())
	isUnstorableText := kind == Text && (strings.Contains(v.String(), "\x00") || !utf8.ValidString(v.String()))
	if err != nil || !isOrdered || isUnstorableText {
		return frozen{} // The query will refuse it.
	}
	return frozen{kind, text}
}

// Matches reports whether a record's context has one of the selected keys. So does one whose keys cannot be computed,
// because its reader should learn that it is invalid.
func (s *Selection) Matches(context string) bool {
	if s.spec == nil {
		return textOf(plainMember(context, s.Field.Name)) == s.Value
	}
	decidingFields := s.Given
	if s.isBounded {
		decidingFields++
	}
	values, fits := s.spec.firstFieldsIn(context, decidingFields, false /* needsLast */)
	return !fits || slices.ContainsFunc(values, s.has)
}

func (s *Selection) has(value string) bool {
	return slices.ContainsFunc(s.Ranges, func(r Range) bool { return r.From <= value && (r.Before == "" || value < r.Before) })
}

// SelectAll returns what each of a query's labels selects, which is nil unless the label is a key. The first ordered key
// takes the bounds.
func SelectAll[L ~struct{ Name, Value string }](definition string, labels []L, from, before any) ([]*Selection, error) {
	selections := make([]*Selection, len(labels))
	for i, label := range labels {
		if !strings.HasPrefix(Label(label).Name, LabelPrefix) {
			continue
		}
		s, err := selectBy(definition, Label(label))
		if err != nil {
			return nil, err
		}
		selections[i] = &s
	}
	ordered := new(Selection) // Without an ordered key, this one refuses any bound.
	if at := slices.IndexFunc(selections, Orders); at >= 0 {
		ordered = selections[at]
	}
	return selections, errors.Join(ordered.bound("From", from, true /* isLeast */), ordered.bound("Before", before, false /* isLeast */))
}

// Orders reports whether s, which may be nil, has fields without a value, by which its records are ordered.
func Orders(s *Selection) bool { return s != nil && s.Given < len(s.spec) }
