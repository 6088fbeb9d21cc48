package statejson

import (
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// findLosses calls lost for each field whose type holds less than is stored, and which encoding/json decodes all the same.
func findLosses(stored string, root place, lost func(field string)) {
	for container, p := range containers(stored, root) {
		if p.t.Kind() == reflect.Array && len(elementsOf(container)) > p.t.Len() {
			lost(strings.TrimSuffix(p.prefix, "."))
		}
		for key, part := range jsontext.Parts(container) {
			if inner, known := p.child(key); known && part != "null" && inner.rounds(strings.Trim(part, `"`)) {
				lost(strings.TrimSuffix(inner.prefix, "."))
			}
		}
	}
}

// rounds reports whether the place is a float that cannot hold a number.
func (p place) rounds(literal string) bool {
	t := p.t.Deref()
	if t.Is(custom) || t.Kind() != reflect.Float32 && t.Kind() != reflect.Float64 {
		return false
	}
	f, exact := strictjson.ExactFloat(literal)
	written, err := strconv.ParseFloat(strconv.FormatFloat(f, 'g', -1, t.Bits()), 64)
	return !exact || err != nil || written != f
}

// hasMoreFields reports whether an object, or one that is nested in its fields, has data under a name that its
// re-encoding lacks.
func hasMoreFields(stored, base string) bool {
	if stored[0] != '{' || base[0] != '{' {
		return false
	}
	written := make(map[string]string)
	for key, part := range jsontext.Parts(base) {
		written[strings.ToLower(jsontext.Unquote(key))] = part
	}
	for key, part := range jsontext.Parts(stored) {
		again, found := written[strings.ToLower(jsontext.Unquote(key))]
		isExtra := !found && hasData(part)
		if isExtra || found && hasMoreFields(part, again) {
			return true
		}
	}
	return false
}

func hasData(value string) bool {
	return !slices.Contains([]string{"null", "false", "0", `""`, "[]", "{}"}, value)
}
