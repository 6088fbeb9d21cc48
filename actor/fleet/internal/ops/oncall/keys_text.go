package oncall

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// KeyText is a key as an operator writes it: DEFINITION:KEY, and perhaps =VALUES.
type KeyText struct {
	Definition string // empty if it was left out
	Key        keys.Spec
	Values     string
}

// ParseKeyText reads such a text. Its errors do not quote the values.
func ParseKeyText(text string) (KeyText, error) {
	name, values, hasValues := strings.Cut(text, "=")
	if hasValues && values == "" {
		return KeyText{}, &store.InvalidError{Field: "the key's value", Reason: "is empty"}
	}
	key, err := ParseKeyName(name)
	key.Values = values
	return key, err
}

// ParseKeyName reads one that has no values.
func ParseKeyName(name string) (KeyText, error) {
	colon := strings.LastIndexByte(name, ':') // Only a definition can contain one.
	key, err := keys.Parse(name[colon+1:])
	return KeyText{Definition: name[:max(colon, 0)], Key: key}, err
}

// KeyFilter selects records by the first fields of a key.
type KeyFilter struct {
	Field keys.Field
	// Values is empty for all records. If the key has one field, it is that field's value. Otherwise it is a line of CSV.
	Values string
}

// FilterBy returns the filter that selects records by the values of a key's leading fields. For a key with several fields,
// the values are joined and quoted as in CSV. A key with one field takes its value unquoted.
func FilterBy(f keys.Field, values ...string) KeyFilter {
	if spec, _ := f.Spec(); len(spec) == 1 {
		return KeyFilter{f, strings.Join(values, "")}
	}
	cells := make([]string, len(values))
	for i, value := range values {
		cells[i] = value
		if value == "" || value != strings.TrimSpace(value) || strings.ContainsAny(value, `,"`) {
			cells[i] = `"` + strings.ReplaceAll(value, `"`, `""`) + `"`
		}
	}
	return KeyFilter{f, strings.Join(cells, ",")}
}

// firstCell is a quoted or a bare value, and the comma after it. Package csv would alter line ends, and cannot tell "" from
// a value that was forgotten.
var firstCell = regexp.MustCompile(`^\s*(?:"((?:[^"]|"")*)"|([^",\s][^",]*?))\s*(,|$)`)

// texts splits Values into the values of the key's first fields.
func (f KeyFilter) texts() (texts []string, _ error) {
	spec, err := f.Field.Spec()
	switch {
	case err != nil || f.Values == "":
		return nil, err
	case len(spec) == 1:
		return []string{f.Values}, nil
	}
	for rest := f.Values; ; {
		match := firstCell.FindStringSubmatch(rest)
		if match == nil {
			const reason = `is missing or badly quoted; write "" for an empty text, and "a, ""b""" for one with commas or quotes`
			return nil, &store.InvalidError{Field: fmt.Sprintf("value %d of the key", len(texts)+1), Reason: reason}
		}
		quoted, bare, comma := match[1], match[2], match[3]
		texts = append(texts, strings.ReplaceAll(quoted, `""`, `"`)+bare)
		if comma == "" {
			return texts, nil
		}
		rest = rest[len(match[0]):]
	}
}

// Lookup returns the filter's values, each of its field's kind.
func (f KeyFilter) Lookup() (keys.Lookup, error) {
	texts, err := f.texts()
	if err != nil {
		return keys.Lookup{}, err
	}
	return keys.LookupOfTexts(f.Field, texts)
}

// Query returns the query for the records, in the key's order. It fails if the key's index cannot answer it.
func (f KeyFilter) Query() (store.ListQuery, error) {
	lookup, err := f.Lookup()
	if err != nil {
		return store.ListQuery{}, err
	}
	label, err := lookup.Label()
	if err != nil {
		return store.ListQuery{}, err
	}
	q := store.ListQuery{DefinitionID: f.Field.Definition, Labels: []store.Label{label}}
	_, err = keys.SelectAll(q.DefinitionID, q.Labels, nil /* from */, nil /* before */) // This only validates the query.
	return q, err
}
