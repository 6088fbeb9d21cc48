package store

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/sql/declared"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// The database keeps the keys of records: see package keys. This file turns its refusals into the store's errors.

// ErrTaken means that a write would give two records the same key in a unique field, and stored nothing. The error is a
// [*TakenError]. It does not match [ErrConflict], because trying again would not help.
var ErrTaken = errors.New("key taken")

// TakenError reports that another record has a key. It matches [ErrTaken], and never contains the key.
type TakenError struct {
	// Field is the JSON name of the unique field.
	Field string
}

// Error returns a message that names the field.
func (e *TakenError) Error() string {
	return fmt.Sprintf("the key in the unique field %q is taken", e.Field)
}

// Is reports whether target is ErrTaken.
func (e *TakenError) Is(target error) bool { return target == ErrTaken }

// explained is an error of the engine with a better message.
type explained struct{ meaning, cause error }

func (e explained) Error() string   { return e.meaning.Error() }
func (e explained) Unwrap() []error { return []error{e.meaning, e.cause} }

// unexplained undoes explainKeys. The refusal of one copy does not show that a write of unknown outcome stored nothing.
func unexplained(err error) error {
	if e, ok := errors.AsType[explained](err); ok {
		return e.cause
	}
	return err
}

// explainKeys returns the error of a plan that was not applied, as its callers get it. err is the engine's error.
func explainKeys(p *plan.Plan, batch []*Write, err error) error {
	if len(batch) > 1 { // The refusal may be another write's.
		return p.AttributeError(err)
	}
	if field, ok := keys.Refusal(err, declared.KeyTaken); ok {
		return explained{&TakenError{Field: field}, err}
	}
	if field, ok := keys.Refusal(err, declared.KeyTooLong); ok {
		reason := fmt.Sprintf("is longer than %d bytes", declared.MaxKeySize)
		return explained{&InvalidError{Field: fmt.Sprintf("the key in the field %q", field), Reason: reason, TooLarge: true}, err}
	}
	if p.RefusedAtAbsentKey(err) {
		return explained{fmt.Errorf("execution %q: %w: another writer has taken a key that was absent", batch[0].encoded.ID, ErrConflict), err}
	}
	return p.AttributeError(err)
}

// mayPassKeysOn reports whether a refused write could succeed if its records gave up their keys first.
func mayPassKeysOn(w *Write, reason error) bool {
	return w.joint != nil && len(w.joint.Commits) > 1 && !w.joint.ReleasesKeys && errors.Is(reason, ErrTaken)
}

// learnUniqueFields reads the declarations. A role that may not read them only loses what [keys.Unique] is good for.
func (s *Store) learnUniqueFields(ctx context.Context) error {
	if !s.schema.HasKeys {
		return nil
	}
	all, err := keys.Declarations(ctx, s.eng)
	for _, d := range all {
		if d.IsUnique {
			s.unique.Add(d.Field)
		}
	}
	if errors.Is(err, engine.ErrUnauthorized) {
		return nil
	}
	return err
}

// Unique returns the fields that were unique when the store was opened, or that it has since declared or read by.
func (b bridge) Unique() *keys.Unique { return &b.s.unique }

// PrepareLoadBy prepares a read of the execution that has a key in a unique field.
func (bridge) PrepareLoadBy(k keys.Key) (*Read, error) {
	if err := k.Check(); err != nil {
		return nil, err
	}
	return &Read{kind: readByKey, key: &k}, nil
}

// undeclared returns the error for a lookup by a field whose keys are missing or incomplete.
func undeclared(f keys.Field, call string) error {
	return &keys.UndeclaredError{Field: f, Call: call}
}

// lacksKeyTables reports whether a query with keys has failed because their tables are missing.
func lacksKeyTables(err error) bool {
	return failure.Refused(err) && !errors.Is(err, engine.ErrUnauthorized) && !errors.Is(err, ErrTooLarge)
}

// keyOf returns the key for which a label of the query stands, if it does.
func (l *listBuilder) keyOf(label Label) (keys.Key, bool) {
	field, isKey := strings.CutPrefix(label.Name, keys.LabelPrefix)
	return keys.Key{Field: keys.Field{Definition: l.query.DefinitionID, Name: field}, Value: label.Value}, isKey
}

// tableOf returns the table in which to find a label.
func (l *listBuilder) tableOf(label Label) string {
	if _, isKey := l.keyOf(label); isKey {
		return "quorate_keys"
	}
	return "quorate_labels"
}

// addName appends sql, and the name that a label has in its table.
func (l *listBuilder) addName(sql string, label Label) {
	if k, isKey := l.keyOf(label); isKey {
		l.add(sql+keys.NameOf("?", "?"), engine.Text(k.Field.Definition), engine.Text(k.Field.Name))
	} else {
		l.add(sql+"?", engine.Text(label.Name))
	}
}

// keyFields returns the fields by which the query selects.
func (l *listBuilder) keyFields() (fields []keys.Field) {
	for _, label := range l.labels {
		if k, isKey := l.keyOf(label); isKey {
			fields = append(fields, k.Field)
		}
	}
	return fields
}

// queryByKeys sends a query with run, and fails unless the keys of some fields are complete in the snapshot that it reads.
func queryByKeys(stmts []engine.Statement, fields []keys.Field, run func([]engine.Statement) ([]engine.Result, error)) ([]engine.Result, error) {
	const call = "EnsureIndex or EnsureUnique"
	first := len(stmts)
	for _, f := range fields {
		args := []engine.Value{engine.Text(f.Definition), engine.Text(f.Name)}
		stmts = append(stmts, engine.Statement{Name: "key name", SQL: `SELECT 1 AS ready WHERE ` + keys.NameOf("?", "?") + ` IS NOT NULL`, Args: args})
	}
	results, err := run(stmts)
	if len(fields) > 0 && lacksKeyTables(err) {
		return nil, undeclared(fields[0], call)
	}
	if err != nil {
		return nil, err
	}
	for i, f := range fields {
		if results[first+i].Len() == 0 {
			return nil, undeclared(f, call)
		}
	}
	return results, nil
}
