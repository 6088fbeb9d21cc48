package store

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/json/strictjson"
)

// Object is a JSON object that is stored as text, so that the parts you do not change are preserved
// exactly. That includes numbers beyond 2^53, escapes, key order and duplicate keys. The zero value
// is {}.
//
// An Object is cheap to copy, and changing a copy never affects the original. Concurrent reads are
// safe, but a change must not run concurrently with any other use of the same variable.
//
// White space between tokens is removed, so two Objects are equal by == if the rest of their text
// is equal. If a key occurs several times, [Object.Get] and [Object.Set] use its last value.
//
// An Object is always valid JSON in UTF-8, nested at most 999 levels deep. Other input is rejected
// when it is parsed or set.
type Object struct {
	raw string // compact; "" stands for {}
}

// ParseObject parses raw as a JSON object. It returns an [*InvalidDataError] for any other input.
func ParseObject(raw string) (Object, error) {
	text, err := parseContainer(raw, '{', "object")
	return makeObject(text), err
}

// NewObject encodes v by the rules of [Object.Set]. v must encode to a JSON object, as a struct or
// a map does. Any error matches [ErrInvalid].
func NewObject(v any) (Object, error) {
	if o, ok := v.(Object); ok {
		return o, nil
	}
	text, err := textOf(v, maxValueDepth)
	if err != nil {
		return Object{}, encodingError{err}
	}
	if text[0] != '{' {
		return Object{}, encodingError{fmt.Errorf("store: %T does not encode to a JSON object", v)}
	}
	return makeObject(text), nil
}

// encodingError is why a value cannot become JSON. It is an [*InvalidError] too.
type encodingError struct{ cause error }

func (e encodingError) Error() string { return e.cause.Error() }

func (e encodingError) Unwrap() []error {
	return []error{e.cause, &InvalidError{Field: "value", Reason: "cannot be encoded: " + e.cause.Error()}}
}

// makeObject wraps valid compact text.
func makeObject(raw string) Object {
	if raw == "{}" {
		raw = ""
	}
	return Object{raw}
}

// Raw returns the object's JSON text, without white space between tokens. It
// does not copy.
func (o Object) Raw() string {
	if o.raw == "" {
		return "{}"
	}
	return o.raw
}

// Get decodes the value of key into v, a pointer, as encoding/json does. It
// returns false, and leaves v alone, if there is no such key. To keep a number as
// it is written, decode into a json.Number, a json.RawMessage, an Object or a
// List.
func (o Object) Get(key string, v any) (found bool, err error) {
	m, ok := o.find(key)
	if !ok {
		return false, nil
	}
	literal := o.raw[m.start:m.end]
	switch v := v.(type) { // without the detour over encoding/json
	case *Object:
		if v != nil && literal[0] == '{' {
			*v = makeObject(literal)
			return true, nil
		}
	case *List:
		if v != nil && literal[0] == '[' {
			*v = makeList(literal)
			return true, nil
		}
	case *string:
		if v != nil && literal[0] == '"' {
			*v = jsontext.Unquote(literal)
			return true, nil
		}
	}
	if err := strictjson.UnmarshalStandard([]byte(literal), v); err != nil {
		return true, fmt.Errorf("store: decode the value of key %q: %w", key, err)
	}
	return true, nil
}

// Has reports whether the object has the key.
func (o Object) Has(key string) bool {
	if !o.mayHave(key) {
		return false
	}
	for m := (member{}); m.next(o.raw); {
		if m.is(o.raw, key) {
			return true
		}
	}
	return false
}

// Set encodes v as JSON and stores it under key. An existing key keeps its position, and a new key
// is appended. Each call copies the object's text, so to set many keys of a large object, pass a
// struct or a map to [NewObject] instead.
//
// Set follows encoding/json, with three differences: it does not escape HTML, it calls marshal
// methods with pointer receivers even on values that are not addressable, and it rejects a struct
// that holds data but has no exported field. A json.RawMessage is validated and stored verbatim,
// apart from white space between tokens.
//
// Set changes nothing and fails with [ErrInvalid] if v cannot be encoded, is nested too deeply, or
// contains a key or string that is not UTF-8.
func (o *Object) Set(key string, v any) error {
	raw, err := o.with(key, v)
	if err != nil {
		return fmt.Errorf("store: set key %.200q: %w", key, encodingError{err})
	}
	o.raw = raw
	return nil
}

func (o Object) with(key string, v any) (string, error) {
	var scratch [128]byte
	m, ok := o.find(key)
	if ok {
		value, err := appendValue(scratch[:0], v, maxValueDepth-1)
		if err != nil {
			return "", err
		}
		return o.raw[:m.start] + string(value) + o.raw[m.end:], nil
	}
	if jsontext.InvalidUTF8(key) < len(key) {
		return "", &jsontext.SyntaxError{Problem: "key is not UTF-8", Offset: jsontext.InvalidUTF8(key)}
	}
	head, buf := "{", scratch[:0]
	if o.raw != "" {
		head, buf = o.raw[:len(o.raw)-1], append(buf, ',')
	}
	buf = append(jsontext.AppendQuoted(buf, key), ':')
	buf, err := appendValue(buf, v, maxValueDepth-1)
	if err != nil {
		return "", err
	}
	return head + string(append(buf, '}')), nil
}

// Delete removes the key, with all its values if it is repeated, and reports
// whether it was there.
func (o *Object) Delete(key string) bool {
	if !o.Has(key) {
		return false
	}
	buf := make([]byte, 0, len(o.raw))
	buf = append(buf, '{')
	for m := (member{}); m.next(o.raw); {
		if m.is(o.raw, key) {
			continue
		}
		if len(buf) > 1 {
			buf = append(buf, ',')
		}
		buf = append(buf, o.raw[m.key:m.end]...)
	}
	*o = makeObject(string(append(buf, '}')))
	return true
}

// Keys returns the keys in the order of their first appearance, each once. It is
// nil for an empty object.
func (o Object) Keys() []string {
	var keys []string
	var seen map[string]struct{}
	for m := (member{}); m.next(o.raw); {
		key := jsontext.Unquote(o.raw[m.key : m.start-1])
		if seen == nil {
			seen = make(map[string]struct{})
		}
		if _, ok := seen[key]; !ok {
			seen[key] = struct{}{}
			keys = append(keys, key)
		}
	}
	return keys
}

// Len returns the number of distinct keys.
func (o Object) Len() int { return len(o.Keys()) }

// Decode decodes the whole object into v, a pointer, as encoding/json does.
func (o Object) Decode(v any) error {
	if err := strictjson.UnmarshalStandard([]byte(o.Raw()), v); err != nil {
		return fmt.Errorf("store: decode an object: %w", err)
	}
	return nil
}

// MarshalJSON returns the object's text. json.Marshal escapes <, > and & in that text. To prevent
// that, use a json.Encoder with SetEscapeHTML(false).
func (o Object) MarshalJSON() ([]byte, error) { return []byte(o.Raw()), nil }

// UnmarshalJSON replaces o with the JSON object in data. JSON null leaves o unchanged. It returns
// the same errors as [ParseObject].
func (o *Object) UnmarshalJSON(data []byte) error {
	if string(data) == "null" {
		return nil
	}
	parsed, err := ParseObject(string(data))
	if err == nil {
		*o = parsed
	}
	return err
}

// find returns the last member of that key.
func (o Object) find(key string) (found member, ok bool) {
	if !o.mayHave(key) {
		return member{}, false
	}
	for m := (member{}); m.next(o.raw); {
		if m.is(o.raw, key) {
			found, ok = m, true
		}
	}
	return found, ok
}

// mayHave rules most missing keys out. A search of the text is much faster than a walk through its members.
func (o Object) mayHave(key string) bool {
	if len(o.raw) <= len(key) {
		return false
	}
	return strings.Contains(o.raw, key) || strings.IndexByte(o.raw, '\\') >= 0
}

// A member is a position in the compact text of an object: the offset of a key's
// literal and the span of its value. The zero value is before the first one.
type member struct{ key, start, end int }

// next moves to the next member, if there is one.
func (m *member) next(raw string) bool {
	m.key = m.end + 1 // behind the brace or the comma
	if m.key >= len(raw) || raw[m.key] == '}' {
		return false
	}
	m.start = jsontext.SkipString(raw, m.key) + 1
	m.end = jsontext.SkipValue(raw, m.start)
	return true
}

func (m *member) is(raw, key string) bool { return jsontext.Is(raw[m.key:m.start-1], key) }

// List is a JSON array that is stored as text, with the same guarantees as [Object]. The zero value
// is [].
type List struct {
	raw string // compact; "" stands for []
}

// ParseList parses raw as a JSON array. It returns an [*InvalidDataError] for any other input.
func ParseList(raw string) (List, error) {
	text, err := parseContainer(raw, '[', "array")
	return makeList(text), err
}

// makeList wraps valid compact text.
func makeList(raw string) List {
	if raw == "[]" {
		raw = ""
	}
	return List{raw}
}

// Raw returns the array's JSON text, without white space between tokens. It does
// not copy.
func (l List) Raw() string {
	if l.raw == "" {
		return "[]"
	}
	return l.raw
}

// Len returns the number of elements.
func (l List) Len() int {
	n := 0
	for i := 1; i < len(l.raw); n++ {
		i = jsontext.SkipValue(l.raw, i) + 1
	}
	return n
}

// Append encodes v as [Object.Set] does and adds it at the end. It copies the
// array's text once. It fails, and changes nothing, if v cannot be encoded or is
// nested too deep.
func (l *List) Append(v any) error {
	var scratch [128]byte
	head, buf := "[", scratch[:0]
	if l.raw != "" {
		head, buf = l.raw[:len(l.raw)-1], append(buf, ',')
	}
	buf, err := appendValue(buf, v, maxValueDepth-1)
	if err != nil {
		return fmt.Errorf("store: append to a list: %w", encodingError{err})
	}
	l.raw = head + string(append(buf, ']'))
	return nil
}

// Decode decodes the whole array into v, a pointer, as encoding/json does.
func (l List) Decode(v any) error {
	if err := strictjson.UnmarshalStandard([]byte(l.Raw()), v); err != nil {
		return fmt.Errorf("store: decode a list: %w", err)
	}
	return nil
}

// MarshalJSON returns the array's text. See [Object.MarshalJSON] about HTML
// escaping.
func (l List) MarshalJSON() ([]byte, error) { return []byte(l.Raw()), nil }

// UnmarshalJSON replaces l with the JSON array in data. JSON null leaves l unchanged. It returns
// the same errors as [ParseList].
func (l *List) UnmarshalJSON(data []byte) error {
	if string(data) == "null" {
		return nil
	}
	parsed, err := ParseList(string(data))
	if err == nil {
		*l = parsed
	}
	return err
}

// parseContainer returns the compact text of a JSON object or array.
func parseContainer(raw string, open byte, what string) (string, error) {
	text, err := jsontext.Check(raw, maxValueDepth)
	if err != nil {
		return "", &InvalidDataError{Reason: err.Error()}
	}
	if s := (jsontext.Scanner{Text: text}); s.Next() != open {
		return "", &InvalidDataError{Reason: "not a JSON " + what}
	}
	return text, nil
}

// appendValue appends v as compact JSON of at most depth levels.
func appendValue(dst []byte, v any, depth int) ([]byte, error) {
	switch v := v.(type) { // without the detour over encoding/json
	case nil:
		return append(dst, "null"...), nil
	case string:
		if !utf8.ValidString(v) {
			return nil, strictjson.ErrText
		}
		return jsontext.AppendQuoted(dst, v), nil
	case bool:
		return strconv.AppendBool(dst, v), nil
	case int:
		return strconv.AppendInt(dst, int64(v), 10), nil
	case int64:
		return strconv.AppendInt(dst, v, 10), nil
	}
	text, err := textOf(v, depth)
	return append(dst, text...), err
}

// textOf returns v as compact JSON of at most depth levels.
func textOf(v any, depth int) (string, error) {
	var text string
	switch v := v.(type) {
	case json.RawMessage:
		text = string(v)
		if v == nil {
			text = "null"
		}
	case Object:
		text = v.Raw()
	case List:
		text = v.Raw()
	default:
		var err error
		if text, err = strictjson.Marshal(v); err != nil {
			return "", err
		}
	}
	return jsontext.Check(text, depth)
}

// maxDepth is how many objects and arrays may be open at once in a document. An [Object]
// or a [List] is always placed inside one, so it has one level less: then nothing that was
// built can be too deep to be loaded again.
const (
	maxDepth      = jsontext.MaxDepth
	maxValueDepth = maxDepth - 1
)
