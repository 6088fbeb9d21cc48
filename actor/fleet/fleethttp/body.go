package fleethttp

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"
)

// decode returns the payload in a body. Its error continues the words "the body".
func decode[In any](body []byte, allowUnknown bool) (in In, err error) {
	body = bytes.TrimPrefix(body, []byte("\ufeff")) // Windows tools write it
	t, trimmed := reflect.TypeFor[In](), string(bytes.Trim(body, " \t\r\n"))
	switch {
	case trimmed == "" && t.Kind() == reflect.Struct && t.NumField() == 0:
		return in, nil
	case trimmed == "":
		return in, errors.New("is empty, and the method takes a JSON value")
	case trimmed == "null" && isScalar(t.Kind()): // JavaScript writes NaN as null, which the decoder would take for zero
		return in, errors.New("does not fit: it is null")
	}
	if err := checkSyntax(body); err != nil {
		return in, err
	}
	into := func(in *In, text string) error {
		d := json.NewDecoder(strings.NewReader(text))
		d.UseNumber()
		if !allowUnknown {
			d.DisallowUnknownFields()
		}
		return d.Decode(in)
	}
	if err = into(&in, trimmed); err == nil {
		return in, nil
	}
	// Types that decode themselves, such as time.Time, do not say which field they are.
	path := culprit(json.RawMessage(trimmed), "", "", maxPath, func(part string) bool {
		again := into(new(In), part)
		return again != nil && withoutIndexes(again) == withoutIndexes(err)
	})
	if path != "" {
		return in, fmt.Errorf("does not fit at %.200s: %w", strings.TrimPrefix(path, "."), err)
	}
	return in, fmt.Errorf("does not fit: %w", err)
}

// withoutIndexes returns the text of a decoding error without the list indexes that Go 1.27 puts into a field's path.
// An element that is decoded by itself has another index.
func withoutIndexes(err error) string {
	mismatch, ok := errors.AsType[*json.UnmarshalTypeError](err)
	if !ok {
		return err.Error()
	}
	isIndex := func(step string) bool { return strings.Trim(step, "0123456789") == "" }
	bare := *mismatch
	bare.Field = strings.Join(slices.DeleteFunc(strings.Split(bare.Field, "."), isIndex), ".")
	return bare.Error()
}

func isScalar(k reflect.Kind) bool {
	return k == reflect.String || reflect.Bool <= k && k <= reflect.Float64
}

func checkSyntax(body []byte) error {
	place := func(offset int) string {
		before := body[:offset]
		return fmt.Sprintf("line %d, column %d", 1+bytes.Count(before, []byte("\n")), 1+utf8.RuneCount(before[bytes.LastIndexByte(before, '\n')+1:]))
	}
	for i := 0; i < len(body); {
		r, size := utf8.DecodeRune(body[i:])
		if r == utf8.RuneError && size == 1 {
			return errors.New("is not UTF-8 at " + place(i))
		}
		i += size
	}
	if bad, ok := errors.AsType[*json.SyntaxError](json.Unmarshal(body, new(json.RawMessage))); ok {
		return fmt.Errorf("is not one JSON value: %s: %w", place(max(0, int(bad.Offset)-1)), bad)
	}
	return nil
}

// These bound the work of culprit, whatever a client sends.
const (
	maxPath    = 6
	maxMembers = 200
	maxFrame   = 1000 // bytes before a member
)

// culprit returns the path of the member that fails by itself, within the text that is before and after value.
func culprit(value json.RawMessage, before, after string, depth int, fails func(string) bool) string {
	if depth == 0 || len(before) > maxFrame {
		return ""
	}
	var fields map[string]json.RawMessage
	var elements []json.RawMessage
	if json.Unmarshal(value, &fields) == nil {
		for _, name := range slices.Sorted(maps.Keys(fields))[:min(len(fields), maxMembers)] {
			quoted, _ := json.Marshal(name) // a text always encodes
			if before, after := before+"{"+string(quoted)+":", "}"+after; fails(before + string(fields[name]) + after) {
				return "." + name + culprit(fields[name], before, after, depth-1, fails)
			}
		}
	} else if json.Unmarshal(value, &elements) == nil {
		for i, element := range elements[:min(len(elements), maxMembers)] {
			if fails(before + "[" + string(element) + "]" + after) {
				return fmt.Sprintf("[%d]", i) + culprit(element, before+"[", "]"+after, depth-1, fails)
			}
		}
	}
	return ""
}
