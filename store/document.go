package store

import (
	"slices"
	"strconv"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
)

// A jsonDocument is a JSON object with some known fields, kept as the compact text
// it was loaded from. It is immutable, so copies of what was loaded share it.
//
// It remembers only where the values of known fields are. All else (keys, fields
// it does not know, earlier values of a repeated key) is text between those
// spans, which encoding copies as it stands.
type jsonDocument struct {
	raw        string
	start, end [maxFields]uint32 // the span of each field's last value; end is 0 if absent
	order      [maxFields]uint8  // the fields that are there, by their spans
	count      int
}

// A field is one of the known fields of a document. They stand in the order in which a
// new document has them.
type field struct {
	name string
	is   fieldFlags
}

type fieldFlags uint8

const (
	loose    fieldFlags = 1 << iota // a value of another type reads as the zero value
	nullable                        // "" is written as null
	sparse                          // a new document has it only if it is set
)

// parseDocument scans text, which must be a JSON object, for at most maxFields fields.
func parseDocument(text string, fields []field) (*jsonDocument, error) {
	s := jsontext.Scanner{Text: text}
	if s.Next() != '{' {
		if err := s.Value(maxDepth); err != nil {
			return nil, err
		}
		return nil, &jsontext.SyntaxError{Problem: "not a JSON object"}
	}
	s.Pos++
	d := &jsonDocument{}
	next := 0 // most documents have their fields in order
	if s.Next() == '}' {
		s.Pos++
	} else {
		for more := true; more; {
			s.Next()
			from := s.Pos
			if next == len(fields) || !s.SkipKey(fields[next].name) {
				if err := s.Key(); err != nil {
					return nil, err
				}
				key := keyAt(text, from)
				next = slices.IndexFunc(fields, func(f field) bool { return f.name == key })
			}
			s.Next()
			from = s.Pos
			if err := s.Value(maxDepth - 1); err != nil {
				return nil, err
			}
			if next >= 0 {
				d.put(next, from, s.Pos)
			}
			next++
			switch s.Next() {
			case ',':
				s.Pos++
			case '}':
				s.Pos++
				more = false
			default:
				return nil, s.Fail("unexpected character")
			}
		}
	}
	if err := s.Finish(); err != nil {
		return nil, err
	}
	d.raw = text
	if s.Spaced {
		d.compact()
	}
	return d, nil
}

// keyAt returns the key whose literal starts at text[i].
func keyAt(text string, i int) string { return jsontext.Unquote(text[i:jsontext.SkipString(text, i)]) }

// put records the span of a field, in place of an earlier one.
func (d *jsonDocument) put(field, start, end int) {
	if d.end[field] != 0 {
		for i := range d.count {
			if d.order[i] == uint8(field) {
				copy(d.order[i:d.count], d.order[i+1:d.count])
				d.count--
				break
			}
		}
	}
	d.start[field], d.end[field] = uint32(start), uint32(end)
	d.order[d.count] = uint8(field)
	d.count++
}

// compact removes white space between tokens and moves the spans accordingly.
func (d *jsonDocument) compact() {
	buf := make([]byte, 0, len(d.raw))
	pos := 0
	for _, f := range d.order[:d.count] {
		start, end := int(d.start[f]), int(d.end[f])
		buf = jsontext.AppendCompact(buf, d.raw[pos:start])
		d.start[f] = uint32(len(buf))
		buf = jsontext.AppendCompact(buf, d.raw[start:end])
		d.end[f] = uint32(len(buf))
		pos = end
	}
	d.raw = string(jsontext.AppendCompact(buf, d.raw[pos:]))
}

// literal returns the text of a field's value, or "" if the field is absent.
func (d *jsonDocument) literal(field int) string { return d.raw[d.start[field]:d.end[field]] }

// read sets values, which point to the Go fields, to what the document has for them. It
// returns what is wrong with one of them, or "".
func (d *jsonDocument) read(fields []field, values []any) (problem string) {
	for _, i := range d.order[:d.count] {
		want := readValue(values[i], d.literal(int(i)))
		if want != "" && fields[i].is&loose == 0 {
			return fields[i].name + " is not " + want
		}
	}
	return ""
}

// appendFields appends a document: d's text with the values that changed put in
// place of the old ones, and behind it the fields that d lacks and that are set.
func appendFields(dst []byte, d *jsonDocument, fields []field, values []any) ([]byte, error) {
	var err error
	first := d == nil
	if first {
		dst = append(dst, '{')
	} else {
		pos := 0
		for _, i := range d.order[:d.count] {
			start, end := int(d.start[i]), int(d.end[i])
			if keepsValue(values[i], d.raw[start:end]) {
				continue
			}
			dst = append(dst, d.raw[pos:start]...)
			if dst, err = appendField(dst, fields[i], values[i]); err != nil {
				return nil, err
			}
			pos = end
		}
		dst = append(dst, d.raw[pos:len(d.raw)-1]...)
		first = len(d.raw) == len("{}")
	}
	for i, f := range fields {
		if d != nil && d.end[i] != 0 {
			continue // the document has the field, so it was written above
		}
		omitsUnset := d != nil || f.is&sparse != 0
		if omitsUnset && keepsValue(values[i], "null") {
			continue
		}
		if !first {
			dst = append(dst, ',')
		}
		first = false
		dst = append(dst, '"')
		dst = append(dst, f.name...)
		dst = append(dst, '"', ':')
		if dst, err = appendField(dst, f, values[i]); err != nil {
			return nil, err
		}
	}
	return append(dst, '}'), nil
}

// readValue sets the Go field at to from its JSON. If that has another type, it returns
// what it should have been, and the field is as it was.
func readValue(to any, literal string) (want string) {
	switch to := to.(type) {
	case *string:
		if literal[0] != '"' {
			return "a text"
		}
		*to = jsontext.Unquote(literal)
	case *Object:
		if literal[0] != '{' {
			return "an object"
		}
		*to = makeObject(literal)
	case *List:
		if literal[0] != '[' {
			return "an array"
		}
		*to = makeList(literal)
	case *int64:
		n, ok := jsontext.Integer(literal)
		if !ok {
			return "an integer in the range of int64"
		}
		*to = n
	case *int:
		n, ok := jsontext.Integer(literal)
		if *to = int(n); !ok || int64(*to) != n {
			return "an integer in the range of int"
		}
	case *bool:
		if literal != "true" && literal != "false" {
			return "a boolean"
		}
		*to = literal == "true"
	case *seconds:
		s, ok := jsontext.Float(literal)
		if !ok && literal != "null" {
			return "null or a number in the range of float64"
		}
		if ok {
			*to = seconds(fromSeconds(s))
		}
	case *time.Time:
		*to = parseTime(literal)
	}
	return ""
}

// keepsValue reports whether the Go field at from still has the value that its JSON
// stands for. With null, it reports whether the field is not set.
func keepsValue(from any, literal string) bool {
	switch from := from.(type) {
	case *string:
		if literal[0] != '"' {
			return *from == ""
		}
		return jsontext.Is(literal, *from)
	case *Object:
		return literal == from.Raw() || literal[0] != '{' && *from == Object{}
	case *List:
		return literal == from.Raw() || literal[0] != '[' && *from == List{}
	case *int64:
		n, _ := jsontext.Integer(literal)
		return n == *from
	case *int:
		n, _ := jsontext.Integer(literal)
		return n == int64(*from)
	case *bool:
		return (literal == "true") == *from
	case *seconds:
		s, ok := jsontext.Float(literal)
		if !ok {
			return time.Time(*from).IsZero()
		}
		return time.Time(*from).Equal(fromSeconds(s))
	default:
		return parseTime(literal).Equal(*from.(*time.Time))
	}
}

// appendField appends the value of the Go field at from as compact JSON.
func appendField(dst []byte, f field, from any) ([]byte, error) {
	switch from := from.(type) {
	case *string:
		if *from == "" && f.is&nullable != 0 {
			return append(dst, "null"...), nil
		}
		if *from == "" {
			return append(dst, `""`...), nil
		}
		return jsontext.AppendQuoted(dst, *from), nil
	case *Object:
		return append(dst, from.Raw()...), nil
	case *List:
		return append(dst, from.Raw()...), nil
	case *int64:
		return strconv.AppendInt(dst, *from, 10), nil
	case *int:
		return strconv.AppendInt(dst, int64(*from), 10), nil
	case *bool:
		return strconv.AppendBool(dst, *from), nil
	case *seconds:
		if t := time.Time(*from); !t.IsZero() {
			return appendSeconds(dst, toSeconds(t)), nil
		}
		return append(dst, "null"...), nil
	default:
		return appendTime(dst, *from.(*time.Time))
	}
}

// maxFields is the largest number of known fields a document may have.
const maxFields = 24
