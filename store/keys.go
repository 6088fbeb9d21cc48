package store

import (
	"context"
	"errors"
	"fmt"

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
	// Field is the text of the unique key, such as "email" or "tenant, lower(email)".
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
		return explained{&TakenError{Field: keys.Field{Name: field}.Text()}, err}
	}
	if invalid := keys.Unstorable(err); invalid != nil {
		return explained{invalid, err}
	}
	if p.RefusedAtAbsentKey(err) {
		return explained{fmt.Errorf("execution %q: %w: another writer has taken a key that was absent", batch[0].encoded.ID, ErrConflict), err}
	}
	return p.AttributeError(err)
}

// mayPassKeysOn reports whether a refused write could succeed if its records gave up their keys first.
func mayPassKeysOn(w *Write, reason error) bool {
	return w.joint != nil && len(w.joint.Commits) > 1 && errors.Is(reason, ErrTaken) && !w.joint.ReleasesKeys[refusedForm(reason)]
}

// refusedForm returns the form of the key that an [ErrTaken] is about.
func refusedForm(reason error) keys.Form {
	name, _ := keys.Refusal(reason, declared.KeyTaken)
	return keys.Field{Name: name}.Form()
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
	if k.Field.Form() == keys.Sorted {
		return &Read{kind: readBySortedKey, key: &k}, nil
	}
	return &Read{kind: readByKey, key: &k}, nil
}

// lacksKeyTables reports whether a query with keys has failed because their tables are missing.
func lacksKeyTables(err error) bool {
	return failure.Refused(err) && !errors.Is(err, engine.ErrUnauthorized) && !errors.Is(err, ErrTooLarge)
}
