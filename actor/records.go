package actor

import (
	"context"
	"reflect"
	"time"

	"github.com/quorate/quorate/store"
)

// Records is a typed view of the executions of one definition. Create one with [RecordsOf]. Its methods are safe for
// concurrent use, and their futures behave like those of [Store].
//
// A record's value is the Context of its execution, so typed calls, untyped calls, the CLI and services in other
// languages share the same records. Storing a value leaves the execution's other fields as they are.
//
// # Encoding
//
// A value is stored by the rules of encoding/json, and must encode as a JSON object, as a struct or a map does. A value
// that would not survive encoding and decoding, for example with data in an unexported field, is refused with
// [store.ErrInvalid].
//
// Stored fields that T does not declare are preserved, so an old version of your program does not erase what a newer
// one wrote. If a change could separate such a field from the value that it belongs to, the change fails with
// ErrInvalid. That happens if you change a slice whose elements have undeclared fields, other than by appending to it.
// The entries of a map can be added, edited and removed. Only a change that removes an entry with undeclared fields and
// also writes another entry is refused, because it may have moved the entry.
//
// Overwriting a nested struct or a map entry counts as editing it, so its undeclared fields remain. To drop them, set a
// pointer to nil or delete the entry. A field that you remove from T is preserved too. To remove it from stored records,
// first tag it with omitzero and clear it in each record.
//
// A renamed field counts as one removed and one added field, so it starts from zero. To rename a field in Go, keep its JSON
// name with a tag. The example of [Records.All] converts a field in all records.
//
// For a type with its own JSON methods, the undeclared fields are those that the methods neither read nor write. These
// methods also run on the store's goroutines, so they must return quickly. If one panics, only its own call fails, with
// a [*PanicError].
type Records[T any] struct {
	set recordSet
}

// Record is a value with its id and version. To create a record, set Value and optionally ID, and pass it to
// [Records.Save].
//
// A loaded Record also remembers the stored execution that it came from. To change a record, modify the Value of the
// loaded Record, rather than build another Record with the same ID and Version.
type Record[T any] struct {
	// ID is the execution's id. Ids are unique across all definitions.
	ID string
	// Version is the version that was loaded, or 0 for a new record. A record starts at a random version, and each
	// change adds 1. A version of a deleted record therefore does not match the id's next record.
	Version int64
	// Value is the application's data.
	Value T
	// ExpiresAt is when the record expires, by the database's clock. The zero time means never. From then on, typed calls
	// treat the record as deleted, and its id and keys are free. In an update, set the commit's Execution.ExpiresAt.
	//
	// A write judges the expiry when it reads the record, or when Save is called. One that extends the expiry at the last
	// moment can therefore succeed although a concurrent Load has missed the record, but never once another write has
	// found it absent.
	ExpiresAt time.Time

	loaded *store.Execution // nil for a new record; never modified, so copies of a Record can share it
}

// RecordsOf returns the records of a definition, such as "order", as values of type T. It is cheap and sends no
// request. To fail with [store.ErrOverloaded] instead of waiting for room in a queue, pass s.Try().
//
// If definition is empty, every call fails with [store.ErrInvalid].
func RecordsOf[T any](s *Store, definition string) *Records[T] {
	return &Records[T]{newRecordSet(s, definition, reflect.TypeFor[T]())}
}

// Load returns a future for the record with the given id. It is batched like [Store.Load], and returns the same errors.
// An id that belongs to another definition, or to a job or workflow, gives [store.ErrNotFound]. Stored data that does
// not fit T gives a [*store.InvalidDataError].
func (r *Records[T]) Load(ctx context.Context, id string) *Future[Record[T]] {
	return convertFuture(r.set.load(ctx, id), r.unexpiredRecordOf)
}

func (r *Records[T]) unexpiredRecordOf(e *store.Execution) (Record[T], error) {
	if r.set.hasExpired(e) {
		return Record[T]{}, &store.NotFoundError{ID: e.ID}
	}
	return r.recordOf(e)
}

func (r *Records[T]) recordOf(e *store.Execution) (Record[T], error) {
	record := Record[T]{ID: e.ID, Version: e.Version, ExpiresAt: e.ExpiresAt, loaded: e}
	if err := r.set.decode("read", e, &record.Value); err != nil {
		return Record[T]{}, err
	}
	return record, nil
}

// Save stores a record, and returns a future as [Store.Commit] does. The future's result has the record's id and new
// version. Load the record again before you save another change.
//
// If record.Version is 0, Save creates the record, with a new id if record.ID is empty. It fails with
// [store.ErrConflict] if the record exists, and with [store.ErrInvalid] if the id belongs to another definition. To copy
// a loaded record with its undeclared fields, change its ID and set its Version to 0. Labels, timers and the status are
// not copied.
//
// Otherwise the record must have been loaded under its ID, or Save fails with [store.ErrInvalid]. Save fails with
// ErrConflict if the stored record has changed or expired since then, or if record.Version is not the version that was loaded. To
// implement HTTP's If-Match, load the record, set Version to the version that the client has sent, and save it.
func (r *Records[T]) Save(ctx context.Context, record Record[T]) *CommitFuture {
	return r.set.save(ctx, record.ref(), &record.Value)
}

// NewCommit returns the commit that [Records.Save] would send. You can add labels, timers, events or SQL statements to
// it, and then submit it with [Store.Commit] or [Store.PrepareCommit]. NewCommit does not block. It returns the errors
// of Save that depend only on the record.
func (r *Records[T]) NewCommit(record Record[T]) (*store.Commit, error) {
	return r.set.newCommit(record.ref(), &record.Value)
}

func (r *Record[T]) ref() recordRef {
	return recordRef{id: r.ID, version: r.Version, expiresAt: r.ExpiresAt, loaded: r.loaded}
}
