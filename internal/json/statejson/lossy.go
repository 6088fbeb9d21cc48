package statejson

import (
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// narrowPart returns the path of a container, or of one of its parts, whose type holds less than is stored.
// encoding/json decodes such a value all the same.
func narrowPart(container string, p place) (path string, found bool) {
	if p.cuts(container) {
		return p.path(), true
	}
	for key, part := range jsontext.Parts(container) {
		if inner, known := p.child(key); known && inner.rounds(part) {
			return inner.path(), true
		}
	}
	return "", false
}

// cuts reports whether the place is an array that is too short for a list.
func (p place) cuts(text string) bool {
	t := p.t.Deref()
	return t.Kind() == reflect.Array && !t.Is(custom) && text[0] == '[' && len(elementsOf(text)) > t.Len()
}

// rounds reports whether the place is a float that cannot hold a number.
func (p place) rounds(text string) bool {
	t := p.t.Deref()
	if t.Is(custom) || t.Kind() != reflect.Float32 && t.Kind() != reflect.Float64 {
		return false
	}
	literal := strings.Trim(text, `"`)
	if _, err := strconv.ParseFloat(literal, 64); err != nil {
		return false
	}
	f, exact := strictjson.ExactFloat(literal)
	written, err := strconv.ParseFloat(strconv.FormatFloat(f, 'g', -1, t.Bits()), 64)
	return !exact || err != nil || written != f
}

func errNarrow(path string) error {
	return fmt.Errorf("field %s is stored with more digits or elements than its type holds, and the change would lose them; widen the type", path)
}
