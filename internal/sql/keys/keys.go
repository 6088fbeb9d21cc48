// Package keys indexes the fields of records. Triggers keep the index, so it is right whoever writes a record. Their
// SQL is in package declared.
//
// A key has one of two forms. A plain key is the text of one string or integer at the top level of a record. A sorted key
// encodes up to five fields of any kind, as a text that sorts like their values: see encode.go. Each form has its own
// tables and triggers. A database with only plain keys therefore does not pay for compiling the others, and processes of
// release 0.14, which know only plain keys, cannot damage a sorted one.
//
// A form's list has a row for each declaration, and its table a row for each key of a record. Those rows
// have the shape of labels, and lists read them in the same way. They have their own table, because a unique index on
// quorate_labels could not be built without reading all labels under a lock.
//
// The keys of a declaration have its name, which is random and is never used again. Whatever a withdrawn or outdated
// declaration has left is therefore invisible, and can be deleted at leisure.
package keys

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/store/engine"
)

// Form is how a key is stored.
type Form uint8

const (
	Plain Form = iota
	Sorted
	// Forms is their number.
	Forms
)

// Set returns the form's tables and triggers.
func (f Form) Set() *declared.Set { return [...]*declared.Set{declared.Keys, declared.SortedKeys}[f] }

// Table returns the name of the table that has the keys.
func (f Form) Table() string { return [...]string{"quorate_keys", "quorate_sorted_keys"}[f] }

// NameOf returns a subquery for the name of a field's keys. It is null until they are complete.
func (f Form) NameOf(definition, field string) string {
	return f.nameOf(definition, field, ` ORDER BY f.is_unique DESC LIMIT 1`)
}

// UniqueNameOf is like [Form.NameOf], but is null unless the field is unique.
func (f Form) UniqueNameOf(definition, field string) string {
	return f.nameOf(definition, field, ` AND f.is_unique=1`)
}

func (f Form) nameOf(definition, field, rest string) string {
	return `(SELECT f.name FROM ` + f.Set().List + ` f WHERE f.definition_id=` + definition + ` AND f.field=` + field + ` AND f.ready=1` + rest + `)`
}

// HolderOf returns a subquery for the id of the record that has a key of a unique declaration.
func (f Form) HolderOf(name, value string) string {
	sql := `(SELECT k.execution_id FROM ` + f.Table() + ` k WHERE k.name=` + name + ` AND k.value=` + value
	if f == Sorted {
		sql += ` AND k.is_unique=1`
	}
	return sql + `)`
}

// Field is what a declaration indexes in the Context of a definition's executions.
type Field struct {
	Definition string
	// Name is the JSON name of a plain key's member, or else the result of [Spec.String] with all kinds.
	Name string
}

// Form returns the form of the field's keys.
func (f Field) Form() Form {
	if strings.Contains(f.Name, " ") {
		return Sorted
	}
	return Plain
}

// String returns the field as the command line names it exactly.
func (f Field) String() string { return f.Definition + ":" + f.Name }

// Argument returns [Field.String] as one word for a shell.
func (f Field) Argument() string {
	if !strings.ContainsFunc(f.String(), func(r rune) bool { return r == '$' || r != ':' && endsName(r) }) {
		return f.String()
	}
	return "'" + strings.ReplaceAll(f.String(), "'", `'\''`) + "'"
}

// Text returns the key as a program names it, which is without its kinds.
func (f Field) Text() string {
	spec, err := f.Spec()
	if err != nil || f.Form() == Plain {
		return f.Name
	}
	return spec.Text()
}

// Check refuses a field that SQL cannot name.
func (f Field) Check() error {
	if err := names.Check("definition", f.Definition, names.Longest); err != nil {
		return err
	}
	if f.Form() == Sorted {
		_, err := f.Spec()
		return err
	}
	if strings.ContainsFunc(f.Name, endsName) {
		return &engine.InvalidError{Field: "field", Reason: "may contain only letters, digits and the characters " + namePunctuation}
	}
	return names.Check("field", f.Name, maxText)
}

const namePunctuation = "_-.$@"

func endsName(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune(namePunctuation, r)
}

// UndeclaredError reports a lookup by a field whose keys are missing or incomplete. It matches [engine.ErrSchema].
type UndeclaredError struct {
	Field Field
	// NeedsUnique tells that an index would not serve the lookup.
	NeedsUnique bool
}

func (e *UndeclaredError) Error() string {
	call := "EnsureIndex"
	if e.NeedsUnique {
		call = "EnsureUnique"
	}
	return fmt.Sprintf("%v: the records of %q cannot be found by this key until %s(ctx, %q) has succeeded", engine.ErrSchema, e.Field.Definition, call, e.Field.Text())
}

func (e *UndeclaredError) Unwrap() error { return engine.ErrSchema }

// Key is one value of a field. Errors and logs must not quote the value, which is often personal data.
type Key struct {
	Field Field
	Value string
}

// Check refuses a key that no record can have.
func (k Key) Check() error {
	if err := k.Field.Check(); err != nil || k.Field.Form() == Sorted { // The encoding has checked its values.
		return err
	}
	// A key may look like a blob literal, because it is bound with query.Bound.
	return names.Check("key", strings.ReplaceAll(k.Value, "'", " "), declared.MaxKeySize)
}

// Unique is the set of the fields that a store knows to be unique. The zero value is empty.
type Unique struct {
	mu    sync.Mutex
	names sync.Map // from a definition to a []string, which is never modified
}

// Add adds a field.
func (u *Unique) Add(f Field) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if known := u.Of(f.Definition); !slices.Contains(known, f.Name) {
		u.names.Store(f.Definition, append(slices.Clip(known), f.Name))
	}
}

// Of returns the names of a definition's fields.
func (u *Unique) Of(definition string) []string {
	found, _ := u.names.Load(definition)
	known, _ := found.([]string)
	return known
}
