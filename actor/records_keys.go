package actor

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// EnsureIndex lets [Records.Where] find and sort records by a key. Call it whenever your program starts. Once it has
// returned nil, a query returns what you would get by decoding all records of the definition, and filtering and sorting
// them in Go, whoever wrote them and when: the database keeps the index. The declaration stays until
// "quorate migrate -drop-key" removes it.
//
// # Keys
//
// A key is one to five fields, as in "tenant, lower(assignee.name), created desc". A field is a JSON name of T, or a path
// of such names with dots. It may be wrapped in lower, which folds A to Z, and followed by asc or desc. A name may contain
// letters, digits and the characters _-.$@. A top-level name that contains a dot wins over a path.
//
// A field is a string, a number, a bool, a time.Time, a type with MarshalText or MarshalJSON, or a pointer to one. One field
// may be a slice of those, and the record then has a key for each distinct element. Any other key is [store.ErrInvalid]. So
// is one whose field T's own JSON methods store under another name. If a field's name differs only in case from another's,
// its key must be plain, and the field must always be stored.
//
// Like Go's decoder, the database ignores the case of stored names, and takes a missing or null member for the zero value.
// Texts compare byte for byte, times as instants, and numbers by the first 20 digits of their JSON. A type with its own JSON,
// a []byte and a field with the option "string" compare by their stored text, and so cannot have desc or a bound.
//
// A key that is only the name of a top-level string, integer or type with its own JSON is a plain key, which costs a write
// less. It cannot sort, and a record whose member is missing, null or an empty string lacks it. If a record has
// the name in several spellings, the exact one counts.
//
// # Limits
//
// The database refuses a write with [store.ErrTooLarge] if the texts of a key have more than 1,024 bytes, or its slice has
// more than 100 elements. It refuses one with ErrInvalid if a key contains a NUL, or if a member is of another kind than
// declared, such as a string in the place of a number. If a stored record is like that, EnsureIndex names it, and withdraws
// the declaration.
//
// The first call reads all of the definition's records, in short pages beside other writers, and only ctx limits its
// time. On rqlite, it covers 500 records a second after the first 10,000. Later calls only check the declaration. Any
// number of processes may call it at once. After an interruption, lookups fail until a later call has succeeded.
//
// The error is [store.ErrSchema], and names a command to run, if the role may not create the tables and triggers. The same
// holds if PostgreSQL does not grant a brief lock on the executions within five seconds, or if the key is declared with
// other kinds of fields than T has.
func (r *Records[T]) EnsureIndex(ctx context.Context, key string) error {
	return r.set.ensure(ctx, key, false /* isUnique */)
}

// EnsureUnique is like [Records.EnsureIndex], but also keeps two records from having the same key, and lets
// [Records.LoadBy] find them. A write that would store a duplicate fails with [store.ErrTaken], and stores nothing. Records
// may share a key whose last field is missing, null or an empty string.
//
// If stored records already share a key, EnsureUnique fails with ErrTaken, names two of them, and withdraws the
// declaration. An earlier index of the key then remains. It fails with [store.ErrInvalid] if a record lacks the last field,
// and T would store a zero there with the record's next update. Tag such a field with omitzero.
func (r *Records[T]) EnsureUnique(ctx context.Context, key string) error {
	return r.set.ensure(ctx, key, true /* isUnique */)
}

// LoadBy is like [Records.Load], but finds the record by a unique key. It takes a value for each field, as [Records.Where]
// does. It fails with [store.ErrNotFound] if no record has the key, with [store.ErrInvalid] if the last value is empty or
// omitted, and with [store.ErrSchema] unless [Records.EnsureUnique] has succeeded for the key, in any process.
func (r *Records[T]) LoadBy(ctx context.Context, key string, values ...any) *Future[Record[T]] {
	k, err := r.set.keyOf(key, values)
	return convertFuture(r.set.loadBy(ctx, k, err), func(e *store.Execution) (Record[T], error) {
		if !hasKey(e, k) { // It has changed while the triggers were off.
			return Record[T]{}, &store.NotFoundError{}
		}
		return r.unexpiredRecordOf(e)
	})
}

// Where returns the query for the records that have some values in the first fields of a key. They are ordered by the
// remaining fields, and then by id. Pass the query to [Records.List], [Records.All], [Records.Count] or
// [Records.RemoveAll]. You can set its other filters, such as From and Before, and append to its Labels.
//
// A value has its field's type, or converts to that without loss. A string also stands for the decimal text of an integer,
// and for the text of a time or of a type with its own JSON. A slice needs a value, which matches any of its elements.
//
// A text sorts in descending order by reading the index backwards. So all texts without a value must have the direction of
// the key's last text. If that descends, so do the ids, unless all fields have a value.
//
// The calls fail with [store.ErrInvalid] if the query breaks one of these rules, and with [store.ErrSchema] unless
// [Records.EnsureIndex] or [Records.EnsureUnique] has succeeded for the key, in any process.
func (r *Records[T]) Where(key string, values ...any) store.ListQuery {
	return r.set.where(key, values)
}

// LoadBy is like [Records.LoadBy]. The transaction takes effect only if the record is still unchanged, or if no record
// has the key yet. A transaction can ask for 100 keys, and the records that it finds count towards its limit on ids.
func (in TxRecords[T]) LoadBy(key string, values ...any) (Record[T], error) {
	e, err := in.records.set.loadByIn(in.tx, key, values)
	if err != nil {
		return Record[T]{}, err
	}
	return in.records.recordOf(e)
}

func (rs *recordSet) fieldOf(name string) keys.Field {
	return keys.Field{Definition: rs.definition, Name: name}
}

func (rs *recordSet) ensure(ctx context.Context, key string, isUnique bool) error {
	if err := rs.s.errIfClosing("declare"); err != nil {
		return err
	}
	typed, err := keys.Bind(rs.codec.of, key)
	if err == nil {
		err = typed.CheckStored()
	}
	if err != nil {
		return err
	}
	field, flag := rs.fieldOf(typed.Name), "-index"
	if isUnique {
		flag = "-unique"
	}
	command := "quorate migrate " + flag + " " + field.Argument()
	request := keys.Request{Field: field, IsUnique: isUnique, RefusesGaps: isUnique && typed.FillsGaps(), KnowsKinds: true, Command: command}
	err = keys.Declare(ctx, rs.s.st.Engine(), request)
	for rs.deleteExpiredViolator(ctx, err) {
		err = keys.Declare(ctx, rs.s.st.Engine(), request)
	}
	if _, isDuplicate := errors.AsType[*keys.DuplicateError](err); isDuplicate {
		err = fmt.Errorf("%w: %w", &store.TakenError{Field: field.Text()}, err)
	}
	if err != nil && ctx.Err() != nil {
		err = fmt.Errorf("%w; the first call reads all records, so give it more time, or first run %q", err, command)
	}
	if err != nil {
		return fmt.Errorf("declare the key %s:%s: %w", rs.definition, field.Text(), err)
	}
	if isUnique {
		hidden.Of(rs.s.st).Unique().Add(field)
	}
	return nil
}

// where cannot return an error, so the query carries it.
func (rs *recordSet) where(key string, values []any) store.ListQuery {
	var label keys.Label
	lookup, err := keys.LookupOf(rs.codec.of, rs.definition, key, values)
	if err == nil {
		label, err = lookup.Label()
	}
	if err != nil {
		label = keys.InvalidLabel(err)
	}
	return store.ListQuery{DefinitionID: rs.definition, Labels: []store.Label{label}}
}

// keyOf returns the key that the arguments of LoadBy name.
func (rs *recordSet) keyOf(key string, values []any) (keys.Key, error) {
	lookup, err := keys.LookupOf(rs.codec.of, rs.definition, key, values)
	if err != nil {
		return keys.Key{}, err
	}
	return lookup.Key()
}

// loadBy takes the results of keyOf.
func (rs *recordSet) loadBy(ctx context.Context, k keys.Key, err error) *Future[*store.Execution] {
	var read *store.Read
	if err == nil {
		read, err = hidden.Of(rs.s.st).PrepareLoadBy(k)
	}
	return submitLoad(ctx, rs.s, readKey{loadBy, k.Field.String(), k.Value}, newReadFuture(ctx, rs.s.loads.delayReason(), takeExecution), read, err)
}

func (rs *recordSet) loadByIn(tx *Tx, key string, values []any) (*store.Execution, error) {
	if err := rs.checkTx(tx); err != nil {
		return nil, err
	}
	k, err := rs.keyOf(key, values)
	if err != nil {
		return nil, err
	}
	v, err := tx.readBy(k)
	if err != nil {
		return nil, err
	}
	return v.state, nil
}

// hasKey reports whether e has a unique key. e may be nil.
func hasKey(e *store.Execution, k keys.Key) bool { return slices.Contains(keysIn(e, k.Field), k.Value) }

// keysIn returns the unique keys that the database's triggers find in e, which may be nil.
func keysIn(e *store.Execution, f keys.Field) []string {
	if e == nil || e.DefinitionID != f.Definition {
		return nil
	}
	return f.UniqueIn(e.Context.Raw())
}
