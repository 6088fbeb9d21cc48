package oncall

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// DeclaredKeys is the declarations of a database.
type DeclaredKeys []keys.Declaration

// ReadyKeys returns the declarations by which records can be found.
func ReadyKeys(ctx context.Context, eng engine.Engine) (DeclaredKeys, error) {
	all, err := keys.Declarations(ctx, eng)
	return slices.DeleteFunc(all, func(d keys.Declaration) bool { return !d.IsReady }), err
}

// Of returns the fields of a definition.
func (all DeclaredKeys) Of(definition string) (fields []keys.Field) {
	for _, d := range all {
		if d.Field.Definition == definition {
			fields = append(fields, d.Field)
		}
	}
	return slices.Compact(fields) // An index remains while it becomes unique.
}

func (all DeclaredKeys) definitions() (names []string) {
	for _, d := range all {
		names = append(names, d.Field.Definition)
	}
	return slices.Compact(names) // The declarations are sorted.
}

// Find returns the one field that a text names. If none is declared, it returns the field as it was written.
func (all DeclaredKeys) Find(text KeyText) (_ keys.Field, isDeclared bool, _ error) {
	found := keys.Matching(all.Of(text.Definition), text.Key)
	switch len(found) {
	case 0:
		return keys.Field{Definition: text.Definition, Name: text.Key.String()}, false, nil
	case 1:
		return found[0], true, nil
	}
	var names []string
	for _, f := range found {
		names = append(names, f.Argument())
	}
	return keys.Field{}, false, &store.InvalidError{Field: fmt.Sprintf("key %q", text.Key), Reason: "names several declarations; write one of " + strings.Join(names, " or ")}
}

// Key is one key of a record.
type Key struct {
	Field keys.Field
	// Name is the key's text. It has the kinds only if it would otherwise name another key too.
	Name string
	// Values has a text for each of its fields.
	Values []string
}

// In returns the keys of a record. A key with a slice field is returned once for each element.
func (all DeclaredKeys) In(x *store.Execution) (found []Key) {
	fields := all.Of(x.DefinitionID)
	for _, f := range fields {
		withoutKinds, _ := keys.Parse(f.Text())
		isUnambiguous := slices.Equal(keys.Matching(fields, withoutKinds), []keys.Field{f})
		name := f.Name
		if isUnambiguous {
			name = f.Text()
		}
		for _, values := range valuesIn(f, x.Context.Raw()) {
			found = append(found, Key{f, name, values})
		}
	}
	return found
}

// valuesIn returns the keys that a record's JSON has under the declaration f, each as one text for each of its parts.
// A slice gives a key for each element, so "customer, tags" may give [ann a] and [ann b].
func valuesIn(f keys.Field, recordJSON string) [][]string {
	stored, _ := f.In(recordJSON)
	if len(stored) == 0 {
		return nil
	}
	if f.Form() == keys.Plain {
		return [][]string{stored} // The stored key is the value.
	}
	spec, _ := f.Spec() // It cannot fail, since f.In has found keys.
	all := [][]string{nil}
	for _, p := range spec { // Each key so far continues with each value of this part.
		var longer [][]string
		for _, values := range all {
			for _, text := range p.TextsIn(recordJSON) {
				longer = append(longer, append(slices.Clip(values), text))
			}
		}
		all = longer
	}
	return all
}

// NamedBy returns the filters that a search names, as DEFINITION:KEY, DEFINITION:KEY=VALUES or KEY=VALUES.
func (all DeclaredKeys) NamedBy(search string) (filters []KeyFilter) {
	text, err := ParseKeyText(search)
	isBareWord := text.Definition == "" && text.Values == ""
	if err != nil || isBareWord {
		return nil
	}
	definitions := []string{text.Definition}
	if text.Definition == "" {
		definitions = all.definitions()
	}
	for _, definition := range definitions {
		for _, f := range keys.Matching(all.Of(definition), text.Key) {
			filters = append(filters, KeyFilter{f, text.Values})
		}
	}
	return filters
}
