package rqlitetest

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Request bodies: a JSON array whose elements are a SQL string, or an array of a
// SQL string and its parameters. The server decodes it as a stream, so the first
// fault found in reading order decides the answer and whatever follows the
// closing bracket is not looked at.

var (
	errNoStatements   = errors.New("no statements")
	errInvalidJSON    = errors.New("invalid JSON body")
	errInvalidRequest = errors.New("invalid request")
)

// parseStatements decodes a request body.
func parseStatements(body []byte) ([]statement, error) {
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	switch first, err := d.Token(); {
	case err != nil:
		return nil, errInvalidJSON
	case first != json.Delim('['):
		return nil, errInvalidRequest
	}
	stmts, err := readElements(d, readStatement)
	if err == nil && len(stmts) == 0 {
		return nil, errNoStatements
	}
	return stmts, err
}

// readElements reads the rest of an array whose opening bracket has been read.
func readElements[T any](d *json.Decoder, read func(*json.Decoder) (T, error)) ([]T, error) {
	var elements []T
	for d.More() {
		element, err := read(d)
		if err != nil {
			return nil, err
		}
		elements = append(elements, element)
	}
	if _, err := d.Token(); err != nil {
		return nil, errInvalidJSON
	}
	return elements, nil
}

func readAny(d *json.Decoder) (any, error) {
	var item any
	if d.Decode(&item) != nil {
		return nil, errInvalidJSON
	}
	return item, nil
}

// readStatement reads "sql" or ["sql", parameters…].
func readStatement(d *json.Decoder) (statement, error) {
	first, err := d.Token()
	if err != nil {
		return statement{}, errInvalidJSON
	}
	items := []any{first}
	if first == json.Delim('[') {
		if items, err = readElements(d, readAny); err != nil {
			return statement{}, err
		}
	}
	if len(items) == 0 {
		return statement{}, errInvalidRequest
	}
	sql, isText := items[0].(string)
	if !isText {
		return statement{}, errInvalidRequest
	}
	stmt := statement{sql: sql}
	for _, item := range items[1:] {
		if err := stmt.addParameters(item); err != nil {
			return statement{}, err
		}
	}
	return stmt, nil
}

// addParameters adds the members of an object as named parameters, and any other value as a positional one.
func (s *statement) addParameters(item any) error {
	object, isObject := item.(map[string]any)
	if !isObject {
		return s.addParameter("", item)
	}
	for _, name := range slices.Sorted(maps.Keys(object)) {
		if err := s.addParameter(name, object[name]); err != nil {
			return err
		}
	}
	return nil
}

func (s *statement) addParameter(name string, item any) error {
	v, err := boundValue(item)
	s.params = append(s.params, parameter{name: name, val: v})
	return err
}

// boundValue returns the SQL value for a JSON value. Whole numbers that fit are integers, and other numbers are reals.
// An array of bytes is a blob, and so is a string in the form of a blob literal.
func boundValue(item any) (value, error) {
	switch item := item.(type) {
	case nil, bool:
		return nativeValue(item)
	case json.Number:
		if i, err := item.Int64(); err == nil {
			return value{kind: kindInt, i: i}, nil
		}
		if f, err := item.Float64(); err == nil {
			return value{kind: kindReal, f: f}, nil
		}
		return value{}, fmt.Errorf("invalid number %s", item)
	case string:
		if b, ok := blobLiteral(item); ok {
			return value{kind: kindBlob, s: b}, nil
		}
		return value{kind: kindText, s: item}, nil
	case []any:
		return blobOf(item)
	}
	return value{}, fmt.Errorf("unsupported type %T", item)
}

func blobOf(items []any) (value, error) {
	blob := make([]byte, len(items))
	for i, item := range items {
		number, isNumber := item.(json.Number)
		if !isNumber {
			return value{}, fmt.Errorf("unsupported type %T", item)
		}
		n, err := number.Int64()
		if err != nil || n < 0 || n > 255 {
			return value{}, fmt.Errorf("unsupported type %s", number)
		}
		blob[i] = byte(n)
	}
	return value{kind: kindBlob, s: string(blob)}, nil
}

// blobLiteral decodes text of the form x'hex', surrounded by any white space.
func blobLiteral(s string) (string, bool) {
	s = strings.TrimSpace(s)
	isQuoted := len(s) >= 3 && s[1] == '\'' && s[len(s)-1] == '\''
	if !isQuoted || s[0] != 'x' && s[0] != 'X' {
		return "", false
	}
	b, err := hex.DecodeString(s[2 : len(s)-1])
	if err != nil {
		return "", false
	}
	return string(b), true
}
