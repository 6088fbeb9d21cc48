package actor

import (
	"context"
	"errors"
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

func (rs *recordSet) update(ctx context.Context, id string, creates bool, fn func(*store.Commit) error) *UpdateFuture {
	return rs.s.submitUpdate(ctx, "update", changeOf(id, creates, fn), []string{id}, rs.checkDefinition())
}

func (rs *recordSet) remove(ctx context.Context, id string) *DoneFuture {
	remove := func(tx *Tx) error { return rs.removeIn(tx, id) }
	return withoutResult(rs.s.submitUpdate(ctx, "remove", remove, []string{id}, rs.checkDefinition()))
}

// change is the function of a typed update. It decodes the commit's execution into value, calls modify, and stores
// value in the execution. It also sets result to what the update resolves to. Both value and result start as zero.
// result may be nil.
//
// The result is decoded now, because an error after the commit would report an applied update as failed.
func (rs *recordSet) change(id string, c *store.Commit, value, result any, modify func() error) error {
	exists := c.Execution != nil
	if !exists {
		c.Execution = rs.newExecution(id)
	} else if err := rs.decode("update", c.Execution, value); err != nil {
		return err
	}
	given := *c.Execution
	switch err := modify(); {
	case errors.Is(err, store.ErrSkip) && exists && result != nil:
		// The function may have changed value before it skipped.
		if err := rs.codec.decode("update", &given, result); err != nil {
			return err
		}
		return store.ErrSkip
	case err != nil:
		return err
	case c.Execution == nil:
		return &store.InvalidError{Field: "Execution", Reason: "is nil"}
	case c.Execution.Context != given.Context:
		return &store.InvalidError{Field: "Execution.Context", Reason: "must not be changed in a typed update; change the value instead"}
	}
	hidden.Of(c).FirstVersion = plan.FirstVersion()
	if err := rs.codec.encode("update", c.Execution, value); err != nil || result == nil {
		return err
	}
	return rs.codec.decode("update", c.Execution, result)
}

func (rs *recordSet) delete(ctx context.Context, ref recordRef) error {
	if err := rs.checkLoaded(ref); err != nil {
		return err
	}
	// Only the deletion can tell whether the record was refreshed meanwhile.
	hasExpired := rs.hasExpired(ref.loaded)
	if err := rs.s.delete(ctx, ref.loaded); err != nil || !hasExpired {
		return err
	}
	return &store.NotFoundError{ID: ref.id}
}
