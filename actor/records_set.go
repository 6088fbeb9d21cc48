package actor

import (
	"context"
	"fmt"
	"reflect"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store"
)

// recordSet is the part of [Records] that does not depend on its type, and so is compiled once. Its values are
// pointers to that type.
type recordSet struct {
	s          *Store
	definition string
	codec      valueCodec
}

// recordRef is a [Record] without its value.
type recordRef struct {
	id        string
	version   int64
	expiresAt time.Time
	loaded    *store.Execution
}

func newRecordSet(s *Store, definition string, t reflect.Type) recordSet {
	s.updates.sweeper.begin()
	return recordSet{s: s, definition: definition, codec: newValueCodec(t)}
}

func (rs *recordSet) load(ctx context.Context, id string) *Future[*store.Execution] {
	if err := rs.checkDefinition(); err != nil {
		return Failed[*store.Execution](err)
	}
	return rs.s.Load(ctx, id)
}

func (rs *recordSet) save(ctx context.Context, ref recordRef, value any) *CommitFuture {
	c, err := rs.newCommit(ref, value)
	if err != nil {
		f := rs.s.newCommit(ctx, nil)
		rs.s.commits.failures.report(ctx, Failure{Op: "commit", ID: ref.id, Err: err}, f.resolveWrite)
		return f
	}
	return rs.s.Commit(ctx, c)
}

func (rs *recordSet) newCommit(ref recordRef, value any) (*store.Commit, error) {
	e, err := rs.baseOf(ref)
	if err != nil {
		return nil, err
	}
	e.ExpiresAt = ref.expiresAt
	if err := rs.codec.encode("commit", e, value); err != nil {
		return nil, err
	}
	c := &store.Commit{Execution: e}
	hidden.Of(c).FirstVersion = plan.FirstVersion()
	return c, nil
}

// baseOf returns the execution in which to store a record's value.
func (rs *recordSet) baseOf(ref recordRef) (*store.Execution, error) {
	if err := rs.checkDefinition(); err != nil {
		return nil, err
	}
	// A loaded record whose version was set to 0 is a conflict. Creating it could undo a deletion.
	isNew := ref.version == 0 && !rs.hasLoaded(ref)
	if isNew {
		e := rs.newExecution(ref.id)
		if isCopy := ref.loaded != nil; isCopy {
			e.Context = ref.loaded.Context // It holds the fields that the type does not declare.
		}
		return e, nil
	}
	if err := rs.checkLoaded(ref); err != nil {
		return nil, err
	}
	if rs.hasExpired(ref.loaded) {
		return nil, &store.ConflictError{ID: ref.id, Expected: ref.version, Found: store.NoVersion}
	}
	return ref.loaded.Clone(), nil
}

// newExecution returns the execution for a new record. It generates an id if id is empty.
func (rs *recordSet) newExecution(id string) *store.Execution {
	e := store.NewExecution(rs.definition)
	if id != "" {
		e.ID = id
	}
	return e
}

// hasLoaded reports whether a record was loaded from this definition, under the id that it has now.
func (rs *recordSet) hasLoaded(ref recordRef) bool {
	return ref.loaded != nil && ref.loaded.ID == ref.id && ref.loaded.DefinitionID == rs.definition
}

// checkLoaded returns an error unless a record has the id and the version with which it was loaded. A version alone
// is no base for a commit, which also has to write the execution's other fields and the fields that the type lacks.
func (rs *recordSet) checkLoaded(ref recordRef) error {
	if !rs.hasLoaded(ref) {
		return &store.InvalidError{Field: "record", Reason: "was not loaded from this definition under its ID; load it first"}
	}
	if ref.version != ref.loaded.Version {
		conflict := &store.ConflictError{ID: ref.id, Expected: ref.version, Found: ref.loaded.Version}
		return fmt.Errorf("%w when the record was loaded", conflict)
	}
	return nil
}
