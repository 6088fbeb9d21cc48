package statejson

import (
	"reflect"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/jsontext"
	"github.com/quorate/quorate/internal/strictjson"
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
