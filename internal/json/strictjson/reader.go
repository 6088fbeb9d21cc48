package strictjson

import (
	"encoding/json"
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/jsontype"
)

// Each step decodes a state and an event, whose texts are known to be valid and nearly always are as
// encoding/json wrote them for the same type. So they are read in one pass. At anything else, such as
// an unknown field or a wrong type, that gives up and leaves the whole text to encoding/json.

// maxDirectDepth is far below the depth at which encoding/json refuses a text.
const maxDirectDepth = 64

// decodeDirect reports whether it has set v, a zero value. Otherwise v is still zero.
func decodeDirect(text string, v reflect.Value, t *jsontype.Type) bool {
	if t.Contains(jsontype.NotReadDirectly) || !v.IsZero() {
		return false
	}
	r := reader{text: text}
	ok := text != "" && r.value(v, t, maxDirectDepth) && r.at == len(text)
	if !ok {
		v.SetZero()
	}
	return ok
}

type reader struct {
	text string
	at   int
}

func (r *reader) token() string {
	from := r.at
	r.at = jsontext.SkipValue(r.text, from)
	return r.text[from:r.at]
}

func (r *reader) skip(c byte) bool {
	found := r.text[r.at] == c
	if found {
		r.at++
	}
	return found
}

// more moves to the next element, or past the closing bracket.
func (r *reader) more(closing byte) bool { return r.skip(',') || !r.skip(closing) }

func (r *reader) quoted() (s string, ok bool) {
	if r.text[r.at] != '"' {
		return "", false
	}
	from := r.at
	r.at = jsontext.SkipString(r.text, from)
	literal := r.text[from:r.at]
	return jsontext.Unquote(literal), utf8.ValidString(literal)
}

func (r *reader) value(v reflect.Value, t *jsontype.Type, depth int) bool {
	switch kind := v.Kind(); {
	case depth == 0 || !v.CanSet():
		return false
	case r.text[r.at] == 'n':
		return r.token() == "null"
	case t.Is(jsontype.Time):
		return v.Addr().Interface().(*time.Time).UnmarshalJSON([]byte(r.token())) == nil
	case kind == reflect.Struct:
		return r.skip('{') && r.fields(v, t, depth-1)
	case kind == reflect.Slice:
		return r.skip('[') && r.elements(v, t, depth-1)
	case kind == reflect.Map:
		return t.Key().Kind() == reflect.String && r.skip('{') && r.entries(v, t, depth-1)
	case kind == reflect.Pointer:
		v.Set(reflect.New(t.Elem()))
		return r.value(v.Elem(), t.Item, depth-1)
	case kind == reflect.String:
		s, ok := r.quoted()
		v.SetString(jsontext.Detach(s, r.text))
		return ok && t.Type != reflect.TypeFor[json.Number]()
	case kind == reflect.Bool:
		token := r.token()
		v.SetBool(token == "true")
		return token == "true" || token == "false"
	case v.CanInt():
		n, err := strconv.ParseInt(r.token(), 10, t.Bits())
		v.SetInt(n)
		return err == nil
	case v.CanUint():
		n, err := strconv.ParseUint(r.token(), 10, t.Bits())
		v.SetUint(n)
		return err == nil
	case v.CanFloat():
		n, err := strconv.ParseFloat(r.token(), t.Bits())
		v.SetFloat(n)
		return err == nil
	}
	return false
}

// fields reads members that are in the order of their declaration, so none is read twice.
func (r *reader) fields(v reflect.Value, t *jsontype.Type, depth int) bool {
	for left := t.Members; r.more('}'); left = left[1:] {
		for len(left) > 0 && !strings.HasPrefix(r.text[r.at:], left[0].Key) {
			left = left[1:]
		}
		if len(left) == 0 || left[0].Quoted {
			return false
		}
		r.at += len(left[0].Key)
		if !r.value(left[0].In(v), left[0].Type, depth) {
			return false
		}
	}
	return true
}

func (r *reader) elements(v reflect.Value, t *jsontype.Type, depth int) bool {
	for n := 0; r.more(']'); n++ {
		v.Grow(1)
		v.SetLen(n + 1)
		if !r.value(v.Index(n), t.Item, depth) {
			return false
		}
	}
	if v.IsNil() {
		v.Set(reflect.MakeSlice(t.Type, 0, 0))
	}
	return true
}

func (r *reader) entries(v reflect.Value, t *jsontype.Type, depth int) bool {
	v.Set(reflect.MakeMap(t.Type))
	key, entry := reflect.New(t.Key()).Elem(), reflect.New(t.Elem()).Elem()
	for r.more('}') {
		name, ok := r.quoted()
		entry.SetZero()
		if !ok || !r.skip(':') || !r.value(entry, t.Item, depth) {
			return false
		}
		key.SetString(strings.Clone(name))
		v.SetMapIndex(key, entry)
	}
	return true
}
