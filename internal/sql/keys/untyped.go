package keys

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/store/engine"
)

// The operators' tools have no Go type. They take a key's kinds from the declarations or from stored records, and its
// values from texts.

// Matching returns those of some fields that a key's text names. A field whose name is exactly that text is the only one.
func Matching(fields []Field, text Spec) []Field {
	if at := slices.IndexFunc(fields, func(f Field) bool { return f.Name == text.String() }); at >= 0 {
		return []Field{fields[at]}
	}
	return slices.DeleteFunc(slices.Clone(fields), func(f Field) bool {
		spec, err := f.Spec()
		return err != nil || f.Form() == Plain || !slices.EqualFunc(text, spec, Part.names)
	})
}

// names reports whether p is a declared part, or is that without what a program takes from its type.
func (p Part) names(declared Part) bool {
	if p.Kind == "" {
		declared.Kind, declared.IsSlice = "", false
		if p.Name == unescape(declared.Name) {
			declared.Name = p.Name
		}
	}
	return p == declared
}

// Sample is the contexts of some records of one definition.
type Sample []string

// NameOf returns a key's [Field.Name] for a caller without the records' Go type. It takes the kinds of the fields from the
// sample, where [Bind] takes them from the type, and fails if the sample does not show one.
func (s Sample) NameOf(text Spec) (string, error) {
	spec := slices.Clone(text)
	for i := range spec {
		topLevel := Part{Name: Escape(unescape(spec[i].Name))}
		if len(s.valuesOf(topLevel)) > 0 { // A top-level name with a dot wins over a path.
			spec[i].Name = topLevel.Name
		}
	}
	if text.MayBePlain() && s.suitsPlainKey(spec[0]) {
		return text[0].Name, nil
	}
	for i, p := range spec {
		if p.Kind == "" {
			spec[i] = s.withKind(p)
		}
	}
	if !spec.HasKinds() {
		return "", spec.askForKinds()
	}
	return spec.String(), spec.check()
}

// valuesOf returns the JSON of a field in the records that have it.
func (s Sample) valuesOf(p Part) (values []string) {
	for _, context := range s {
		if value := p.In(context); value != null {
			values = append(values, value)
		}
	}
	return values
}

func (s Sample) suitsPlainKey(p Part) bool {
	values := s.valuesOf(p)
	if len(values) == 0 {
		return true
	}
	isOther := func(value string) bool { return value[0] != '"' && strings.Trim(value, "-0123456789") != "" }
	return len(p.Path()) == 1 && kindOfAll(values) != Time && !slices.ContainsFunc(values, isOther)
}

// withKind returns p with the kind of its values in the records. The kind stays empty unless they agree on one.
func (s Sample) withKind(p Part) Part {
	values := s.valuesOf(p)
	isSlice := !slices.ContainsFunc(values, func(value string) bool { return value[0] != '[' })
	if isSlice {
		var elements []string
		for _, array := range values {
			for _, element := range jsontext.Parts(array) {
				elements = append(elements, element)
			}
		}
		values = slices.DeleteFunc(elements, func(element string) bool { return element == null })
	}
	p.Kind = kindOfAll(values)
	if p.IsLower && p.Kind == Time {
		p.Kind = Text
	}
	p.IsSlice = isSlice && p.Kind != ""
	return p
}

// kindOfAll returns the narrowest kind of some JSON values, or "" if they have none in common.
func kindOfAll(values []string) Kind {
	for _, kind := range []Kind{Time, Text, Number, Bool} {
		if len(values) > 0 && !slices.ContainsFunc(values, func(value string) bool { return !kind.has(value) }) {
			return kind
		}
	}
	return ""
}

// has reports whether a value, which is valid JSON, is of the kind.
func (k Kind) has(value string) bool {
	switch k {
	case Text:
		return value[0] == '"'
	case Time:
		_, _, isTime := splitTime(textOf(value))
		return isTime
	case Number:
		return strings.ContainsAny(value[:1], "-0123456789")
	}
	return value == "true" || value == "false"
}

func (s Spec) askForKinds() error {
	var unknown []string
	form := slices.Clone(s)
	for i, p := range s {
		if p.Kind == "" {
			unknown, form[i].Kind = append(unknown, fmt.Sprintf("%q", p.Name)), "KIND"
		}
	}
	const format = "the stored records do not show the kind of %s; write the key as '%s', where KIND is text, number, bool or time, with [] before it for a slice"
	return fmt.Errorf(format, strings.Join(unknown, " and "), form)
}

// Has reports whether a record has a member for the field, spelled in the same case.
func (s Sample) Has(p Part) bool {
	return slices.ContainsFunc(s, func(context string) bool {
		for _, name := range p.Path() {
			if !hasExactMember(context, name) {
				return false
			}
			context = member(context, name)
		}
		return true
	})
}

func hasExactMember(object, name string) bool {
	if !strings.HasPrefix(object, "{") {
		return false
	}
	for key := range jsontext.Parts(object) {
		if jsontext.Is(key, name) {
			return true
		}
	}
	return false
}

// kindForms tells a person how to write a value.
var kindForms = map[Kind]string{Number: "a number", Bool: "true or false", Time: "a time such as 2026-01-31T09:00:00Z"}

// LookupOfTexts returns the lookup of some values that a person has written. A text has no quotes.
func LookupOfTexts(f Field, texts []string) (Lookup, error) {
	spec, err := f.Spec()
	if err != nil {
		return Lookup{}, err
	}
	if len(texts) > len(spec) {
		return Lookup{}, spec.tooManyValues()
	}
	l := Lookup{Field: f}
	for i, value := range texts {
		p := spec[i]
		if !utf8.ValidString(value) {
			return Lookup{}, refuseValue(p, "valid UTF-8")
		}
		if p.Kind == Text || p.Kind == Time {
			value = quote(value)
		}
		isBareJSON := json.Valid([]byte(value)) && value == strings.TrimSpace(value)
		if !isBareJSON || !p.Kind.has(value) {
			return Lookup{}, refuseValue(p, kindForms[p.Kind])
		}
		l.Values = append(l.Values, []string{value})
	}
	return l, nil
}

func refuseValue(p Part, wanted string) error {
	return &engine.InvalidError{Field: fmt.Sprintf("the value for %q", unescape(p.Name)), Reason: "is not " + wanted}
}

var zeroTexts = map[Kind]string{Number: "0", Bool: "false", Time: "0001-01-01T00:00:00Z"}

// TextsIn returns the field's distinct values in a record's context, as [LookupOfTexts] takes them.
func (p Part) TextsIn(context string) (texts []string) {
	for _, value := range p.valuesIn(context) {
		switch {
		case value == null:
			value = zeroTexts[p.Kind]
		case p.Kind != Bool:
			value = textOf(value)
		}
		if !slices.Contains(texts, value) {
			texts = append(texts, value)
		}
	}
	return texts
}

var exampleValues = map[Kind]string{Text: `"a"`, Number: "1", Bool: "true", Time: `"2026-01-31T09:00:00Z"`}

// Example returns the context of an invented record that a valid lookup finds. It has only the fields of the key.
func (l Lookup) Example() string {
	spec, _ := l.Field.Spec()
	context := make(map[string]any)
	for i, p := range spec {
		value := exampleValues[p.Kind]
		if i < len(l.Values) {
			value = l.Values[i][0]
		}
		if p.IsSlice {
			value = "[" + value + "]"
		}
		setMember(context, p.Path(), json.RawMessage(value))
	}
	text, _ := json.Marshal(context) // The values are valid JSON.
	return string(text)
}

func setMember(object map[string]any, path []string, value json.RawMessage) {
	if len(path) == 1 {
		object[path[0]] = value
		return
	}
	inner, isObject := object[path[0]].(map[string]any)
	if !isObject {
		inner = make(map[string]any)
		object[path[0]] = inner
	}
	setMember(inner, path[1:], value)
}
