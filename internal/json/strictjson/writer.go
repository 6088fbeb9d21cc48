package strictjson

import (
	"encoding/base64"
	"encoding/json"
	"math"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// Most states and events are plain data, without methods or interfaces. They are checked and written
// in one pass, byte for byte as encoding/json would. At anything else, including all that has to be
// refused or repaired, that gives up and leaves the whole value to encoding/json.
// The values at which it gives up must stay the same, because they decide the stored form of some types (v1form.go).

// encodeDirect returns the JSON of v, unless it gives up.
func encodeDirect(v reflect.Value, t *jsontype.Type) (text string, ok bool) {
	if t.Contains(jsontype.NotWrittenDirectly) {
		return "", false
	}
	w := writers.Get().(*writer)
	if ok = w.value(v, t, maxDirectDepth); ok {
		text = string(w.text)
	}
	if cap(w.text) <= maxPooled {
		w.text = w.text[:0]
		writers.Put(w)
	}
	return text, ok
}

type writer struct{ text []byte }

var writers = sync.Pool{New: func() any { return new(writer) }}

func (w *writer) value(v reflect.Value, t *jsontype.Type, depth int) bool {
	switch kind := v.Kind(); {
	case depth == 0 || !v.CanInterface():
		return false
	case kind == reflect.String:
		return t.Type != reflect.TypeFor[json.Number]() && w.quoted(v.String())
	case t.Is(jsontype.Time):
		at, _ := reflect.TypeAssert[time.Time](v)
		return !isMisencoded(v, t) && w.time(at)
	case kind == reflect.Struct:
		return w.fields(v, t, depth-1)
	case (kind == reflect.Pointer || kind == reflect.Slice) && v.IsNil():
		w.text = append(w.text, "null"...)
	case kind == reflect.Pointer:
		return w.value(v.Elem(), t.Item, depth-1)
	case kind == reflect.Slice && t.Item.Kind() == reflect.Uint8:
		w.text = append(base64.StdEncoding.AppendEncode(append(w.text, '"'), v.Bytes()), '"')
	case kind == reflect.Slice, kind == reflect.Array:
		return w.elements(v, t, depth-1)
	case kind == reflect.Map:
		return w.entries(v, t, depth-1)
	case kind == reflect.Bool:
		w.text = strconv.AppendBool(w.text, v.Bool())
	case v.CanInt():
		w.text = strconv.AppendInt(w.text, v.Int(), 10)
	case v.CanUint():
		w.text = strconv.AppendUint(w.text, v.Uint(), 10)
	case v.CanFloat():
		if abs := math.Abs(v.Float()); abs != 0 && !(abs > 1e-5 && abs < 1e20) {
			return w.standard(v.Interface()) // it may get an exponent, or is not finite
		}
		w.text = strconv.AppendFloat(w.text, v.Float(), 'f', -1, t.Bits())
	default:
		return false
	}
	return true
}

// standard leaves one value to encoding/json.
func (w *writer) standard(v any) bool {
	text, err := encode(v)
	w.text = append(w.text, text...)
	return err == nil
}

func (w *writer) quoted(s string) bool {
	if !utf8.ValidString(s) {
		return false
	}
	if strings.IndexByte(s, "\u2028"[0]) >= 0 { // it escapes U+2028 and U+2029
		return w.standard(s)
	}
	w.text = jsontext.AppendValid(w.text, s)
	return true
}

func (w *writer) time(at time.Time) bool {
	text, err := at.AppendText(append(w.text, '"'))
	w.text = append(text, '"')
	return err == nil
}

// end closes an object or array, each of whose parts was followed by a comma.
func (w *writer) end(closing byte) {
	if last := len(w.text) - 1; w.text[last] == ',' {
		w.text = w.text[:last]
	}
	w.text = append(w.text, closing)
}

func (w *writer) fields(v reflect.Value, t *jsontype.Type, depth int) bool {
	w.text = append(w.text, '{')
	for i := range t.Members {
		f := &t.Members[i]
		if f.Quoted || f.OmitZero && f.Type.Is(jsontype.Zeroer) {
			return false
		}
		field, ok := f.Lookup(v)
		if !ok {
			continue
		}
		if f.OmitEmpty && isEmpty(field) || f.Omits(field) {
			continue
		}
		w.text = append(w.text, f.Key...)
		if !w.value(field, f.Type, depth) {
			return false
		}
		w.text = append(w.text, ',')
	}
	w.end('}')
	return true
}

// isEmpty reports whether the option omitempty leaves v out.
func isEmpty(v reflect.Value) bool {
	switch v.Kind() {
	case reflect.String, reflect.Slice, reflect.Array, reflect.Map:
		return v.Len() == 0
	case reflect.Bool, reflect.Pointer:
		return v.IsZero()
	}
	isNumber := v.CanInt() || v.CanUint() || v.CanFloat()
	return isNumber && v.IsZero()
}

func (w *writer) elements(v reflect.Value, t *jsontype.Type, depth int) bool {
	w.text = append(w.text, '[')
	for i := range v.Len() {
		if !w.value(v.Index(i), t.Item, depth) {
			return false
		}
		w.text = append(w.text, ',')
	}
	w.end(']')
	return true
}

// entries writes a map as it is iterated, and then puts the texts in the order of their names. That
// spares a copy of each key and value.
func (w *writer) entries(v reflect.Value, t *jsontype.Type, depth int) bool {
	key := reflect.New(t.Key()).Elem()
	if key.Kind() != reflect.String && !key.CanInt() && !key.CanUint() {
		return false
	}
	if v.IsNil() {
		w.text = append(w.text, "null"...)
		return true
	}
	type span struct {
		name     string
		from, to int
	}
	w.text = append(w.text, '{')
	start, spans := len(w.text), slices.Grow(make([]span, 0, 8), v.Len())
	entry := reflect.New(t.Elem()).Elem()
	for it := v.MapRange(); it.Next(); {
		key.SetIterKey(it)
		entry.SetIterValue(it)
		name, from := jsontype.V1KeyName(key), len(w.text)
		ok := w.quoted(name)
		w.text = append(w.text, ':')
		if !ok || !w.value(entry, t.Item, depth) {
			return false
		}
		w.text = append(w.text, ',')
		spans = append(spans, span{name, from, len(w.text)})
	}
	slices.SortFunc(spans, func(a, b span) int { return strings.Compare(a.name, b.name) })
	sorted := len(w.text)
	for _, s := range spans {
		w.text = append(w.text, w.text[s.from:s.to]...)
	}
	w.text = append(w.text[:start], w.text[sorted:]...)
	w.end('}')
	return true
}
