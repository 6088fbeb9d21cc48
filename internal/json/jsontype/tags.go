package jsontype

import (
	"encoding/json"
	"reflect"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"
)

// placement says where a field goes in the JSON object of its struct.
type placement struct {
	name       string
	isTagged   bool // The name comes from the tag.
	isEmbedded bool // The members of the field's value go into the object instead.
}

func parseTag(f reflect.StructField) (name string, options []string) {
	parts := strings.Split(f.Tag.Get("json"), ",")
	return parts[0], parts[1:]
}

func v1Placement(f reflect.StructField) placement {
	if name, _ := parseTag(f); isValidName(name) {
		return placement{name: name, isTagged: true}
	}
	return placement{name: f.Name, isEmbedded: f.Anonymous && targetOf(f).Kind() == reflect.Struct}
}

func v2Placement(f reflect.StructField) placement {
	name, options := parseTag(f)
	if strings.ContainsAny(name, reservedInNames) {
		name = leadingIdentifier(name)
	}
	if name != "" {
		return placement{name: name, isTagged: true}
	}
	p := v1Placement(f)
	if slices.Contains(options, "embed") {
		p.isEmbedded = canBeEmbedded(targetOf(f))
	}
	return p
}

func canBeEmbedded(t reflect.Type) bool {
	if t.Kind() == reflect.Map {
		return t.Key().Kind() == reflect.String && v1Methods.of(t.Key())|v2Methods.of(t.Key()) == 0
	}
	return t.Kind() == reflect.Struct || t == reflect.TypeFor[json.RawMessage]()
}

// hasFormat reports whether a field has the option format, which the v1 rules ignore and Go 1.27 refuses.
func hasFormat(f reflect.StructField) bool {
	_, options := parseTag(f)
	return slices.ContainsFunc(options, func(option string) bool { return strings.HasPrefix(option, "format:") })
}

// targetOf returns the type of a field, or the type that the field points to.
func targetOf(f reflect.StructField) reflect.Type {
	if f.Type.Kind() == reflect.Pointer {
		return f.Type.Elem()
	}
	return f.Type
}

const reservedInNames = "\"'`\\"

func isValidName(name string) bool {
	return name != "" && !strings.ContainsFunc(name, func(r rune) bool {
		if r < unicode.MaxASCII {
			return r < ' ' || strings.ContainsRune(reservedInNames, r)
		}
		return !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}

func leadingIdentifier(name string) string {
	if first, _ := utf8.DecodeRuneInString(name); unicode.IsNumber(first) {
		return ""
	}
	rest := strings.TrimLeftFunc(name, func(r rune) bool { return r == '_' || unicode.IsLetter(r) || unicode.IsNumber(r) })
	return strings.TrimSuffix(name, rest)
}
