package keys

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/json/jsontext"
	"github.com/quorate/quorate/internal/sql/declared"
)

// This file computes keys as the triggers do, so that a lookup sends only a range, which the database need not compile.
//
// A sorted key is the concatenation of its fields' encodings. None is the beginning of another, so keys compare field by field.
//
//   - A text ends with the bytes 1, 1, and each byte 1 within it is followed by a 2.
//   - A number, a bool or a time is two integers of a fixed width, which are negated if the field descends. For a number
//     they hold its power of ten and its first twenty digits. For a time they hold the seconds since the zero time, and
//     the nanoseconds.
//
// A member that is missing or null is encoded like the zero value of its kind.

const null = "null"

// member returns the JSON of the member that Go's decoder reads under a name, or null. That is the last one that has the
// name in any case, and is not null.
func member(object, name string) string {
	found := null
	if !strings.HasPrefix(object, "{") {
		return found
	}
	for key, value := range jsontext.Parts(object) {
		if value != null && strings.EqualFold(jsontext.Unquote(key), name) {
			found = value
		}
	}
	return found
}

// plainMember returns the JSON of the member that a plain key reads: the one with exactly that name, or else the result of
// [member]. [declared.PlainRows] does the same in SQL.
func plainMember(object, name string) string {
	found := null
	for key, value := range jsontext.Parts(object) {
		if value != null && jsontext.Unquote(key) == name {
			found = value
		}
	}
	if found == null {
		return member(object, name)
	}
	return found
}

// In returns the JSON of the field in a record's context, or null.
func (p Part) In(context string) string {
	if !strings.Contains(p.Name, ".") {
		return member(context, p.Name)
	}
	for _, name := range p.Path() {
		context = member(context, name)
	}
	return context
}

// valuesIn returns the JSON of the field, or of each element if it is a slice.
func (p Part) valuesIn(context string) (values []string) {
	value := p.In(context)
	if !p.IsSlice {
		return []string{value}
	}
	for _, element := range jsontext.Parts(value) {
		values = append(values, element)
	}
	return values
}

// textOf returns the text that the triggers see in a JSON value. That is empty for null.
func textOf(value string) string {
	switch value[0] {
	case '"':
		return jsontext.Unquote(value)
	case 'n':
		return ""
	case 't':
		return "1"
	case 'f':
		return "0"
	}
	return value
}

// encode returns the encoding of a JSON value in the field i, or false if the value is of another kind.
func (s Spec) encode(i int, value string) (_ string, fits bool) {
	p := s[i]
	if isScalar := value[0] != '{' && value[0] != '['; !isScalar {
		return "", false
	}
	if p.Kind == Text {
		return p.encodeText(textOf(value)), true
	}
	high, low, fits := p.pairOf(value)
	if s.opposesIndex(i) {
		high, low = -high, -low
	}
	pair := strconv.AppendInt(make([]byte, 0, declared.PairSize), declared.HighOffset+high, 10)
	return string(strconv.AppendInt(pair, declared.LowOffset+low, 10)), fits
}

// pairOf returns the two integers for the JSON of a number, a bool or a time.
func (p Part) pairOf(value string) (high, low int64, fits bool) {
	isString := value[0] == '"'
	switch {
	case value == null:
		return 0, 0, true
	case p.Kind == Time:
		return splitTime(textOf(value))
	case isString:
		return 0, 0, false
	}
	return splitNumber(textOf(value))
}

func (p Part) encodeText(text string) string {
	if p.IsLower {
		text = strings.Map(lowerASCII, text)
	}
	return strings.ReplaceAll(text, "\x01", "\x01\x02") + "\x01\x01"
}

func lowerASCII(r rune) rune {
	if 'A' <= r && r <= 'Z' {
		return r - 'A' + 'a'
	}
	return r
}

func splitTime(text string) (seconds, nanoseconds int64, ok bool) {
	t, err := time.Parse(time.RFC3339, text)
	return t.Unix() - time.Time{}.Unix(), int64(t.Nanosecond()), err == nil
}

// splitNumber returns the two integers for a valid JSON number. high has its power of ten and its first ten digits, and low
// has the next ten digits. It returns false if the power is out of range.
func splitNumber(text string) (high, low int64, ok bool) {
	unsigned, isNegative := strings.CutPrefix(strings.ToLower(text), "-")
	mantissa, exponent, _ := strings.Cut(unsigned, "e")
	whole, fraction, _ := strings.Cut(mantissa, ".")
	digits := strings.TrimLeft(whole+fraction, "0")
	if digits == "" {
		return 0, 0, true
	}
	power, _ := strconv.ParseInt(exponent, 10, 32) // It gives 0 without an exponent, and the nearest bound for a huge one.
	power += int64(len(digits) - len(fraction))
	if max(power, -power) > declared.MaxPower {
		return 0, 0, false
	}
	digits += "00000000000000000000"
	high, _ = strconv.ParseInt(digits[:10], 10, 64)
	low, _ = strconv.ParseInt(digits[10:20], 10, 64)
	high += (declared.PowerOffset + power) * 1e10
	if isNegative {
		return -high, -low, true
	}
	return high, low, true
}

// In returns the keys that the triggers find in a record's context, which is valid compact JSON. It returns false if a value
// is of another kind than its field.
func (f Field) In(context string) (values []string, fits bool) { return f.in(context, false) }

// UniqueIn returns those keys in a record's context that no other record may have if the field is unique.
func (f Field) UniqueIn(context string) []string {
	values, _ := f.in(context, true)
	return values
}

// in implements In and UniqueIn. If needsLast is true, it leaves out the keys whose last field is empty.
func (f Field) in(context string, needsLast bool) (values []string, fits bool) {
	if f.Form() == Plain {
		if text := textOf(plainMember(context, f.Name)); text != "" {
			return []string{text}, true
		}
		return nil, true
	}
	spec, err := f.Spec()
	if err != nil { // A newer release has declared it.
		return nil, false
	}
	return spec.firstFieldsIn(context, len(spec), needsLast)
}

// firstFieldsIn returns the encoding of the first n fields of each key in a context. needsLast is as for [Field.in].
func (s Spec) firstFieldsIn(context string, n int, needsLast bool) (values []string, fits bool) {
	values = []string{""}
	for i, p := range s[:n] {
		found := p.valuesIn(context)
		if needsLast && i == len(s)-1 {
			found = slices.DeleteFunc(found, isEmpty)
		}
		values, fits = s.extend(values, i, found)
		if !fits {
			return nil, false
		}
	}
	return values, true
}

func isEmpty(value string) bool { return value == null || value == `""` }

// extend appends the field i to the prefixes of a key. It returns each combination of a prefix and an encoded value, or false
// if one of the JSON values is of another kind than the field.
func (s Spec) extend(prefixes []string, i int, values []string) (longer []string, fits bool) {
	for _, value := range values {
		encoded, fits := s.encode(i, value)
		if !fits {
			return nil, false
		}
		for _, prefix := range prefixes {
			longer = append(longer, prefix+encoded)
		}
	}
	return longer, true
}
