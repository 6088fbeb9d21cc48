package actor

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/store"
)

// Update loads a record, lets fn modify its value, and commits the result. The future resolves to the value that this
// call's fn left, even if later updates share its commit. If fn returns [store.ErrSkip], the record keeps its value,
// and the future resolves to that. Either value is a copy, decoded from its stored form.
//
// The rules and errors of [Store.Update] apply, and so do the errors of [Records.Load]. In particular, fn may run
// several times, and must return quickly. It can use the commit to add labels, timers and events, or to set the
// execution's status. It must not change the execution's Context, which is replaced by the value.
func (r *Records[T]) Update(ctx context.Context, id string, fn func(*T, *store.Commit) error) *Future[T] {
	return valueOf(r.update(ctx, id, false /* creates */, fn))
}

// Upsert is like [Records.Update], but creates the record if it does not exist. In that case fn starts from the zero
// value of T, and only then is c.Execution.Version 0. If several callers in any processes try to create the record, one
// succeeds, and the functions of the others run on its value.
//
// A skip creates no record, and only a record can remember a ProcessedEvent. To remember the first event, return nil.
//
// If the id belongs to another definition, Upsert changes nothing and fails with [store.ErrInvalid].
func (r *Records[T]) Upsert(ctx context.Context, id string, fn func(*T, *store.Commit) error) *Future[T] {
	return valueOf(r.update(ctx, id, true /* creates */, fn))
}

// UpdateRecord is like [Records.Update], but resolves to the whole record as fn left it. Its Version can serve as an
// ETag: [Records.Save] refuses it after any later change, even one that shared the commit.
func (r *Records[T]) UpdateRecord(ctx context.Context, id string, fn func(*T, *store.Commit) error) *Future[Record[T]] {
	return wholeRecordOf(r.update(ctx, id, false /* creates */, fn))
}

// UpsertRecord is like [Records.Upsert], but resolves as [Records.UpdateRecord] does. The Version is 0 if a skip has
// left the record absent.
func (r *Records[T]) UpsertRecord(ctx context.Context, id string, fn func(*T, *store.Commit) error) *Future[Record[T]] {
	return wholeRecordOf(r.update(ctx, id, true /* creates */, fn))
}

// update submits a typed update. It returns the update's future, and a record that holds the result once that future has
// succeeded. Each run of fn overwrites the record.
func (r *Records[T]) update(ctx context.Context, id string, creates bool, fn func(*T, *store.Commit) error) (*UpdateFuture, *Record[T]) {
	result := new(Record[T])
	update := func(tx *Tx) error {
		value := new(T)
		*result = Record[T]{ID: id}
		err := r.set.changeIn(tx, id, creates, value, &result.Value, func(c *store.Commit) error { return fn(value, c) })
		if err == nil {
			result.loaded = tx.onlyState()
		}
		return err
	}
	if fn == nil {
		update = nil // It is then refused, as by Store.Update.
	}
	return r.set.update(ctx, id, update), result
}

func valueOf[T any](f *UpdateFuture, result *Record[T]) *Future[T] {
	return convertFuture(f, func(store.Committed) (T, error) { return result.Value, nil })
}

func wholeRecordOf[T any](f *UpdateFuture, result *Record[T]) *Future[Record[T]] {
	return convertFuture(f, func(store.Committed) (Record[T], error) {
		record := *result
		if e := result.loaded; e != nil {
			record.Version, record.ExpiresAt = e.Version, e.ExpiresAt
			record.loaded = e.Clone() // The original would keep the whole commit in memory.
		}
		return record, nil
	})
}

// onlyState returns the state that an update of one record has left, even if that has expired at once. It is nil if the
// record was absent and has not been created.
func (tx *Tx) onlyState() *store.Execution {
	if len(tx.changes) > 0 {
		return tx.changes[0].state
	}
	return tx.views[0].state
}

// Remove deletes a record and its data, as [store.Store.Delete] does, whatever the record's version. If several callers
// remove a record, one succeeds, and the others get [store.ErrNotFound]. In other respects, the rules and errors of
// [Records.Update] apply.
func (r *Records[T]) Remove(ctx context.Context, id string) *DoneFuture {
	return r.set.remove(ctx, id)
}

// Delete is [Records.Remove] for a loaded record, and checks its version like [Records.Save]. It fails with
// [store.ErrInvalid] if the record was not loaded. It follows the writes that this store has already accepted for the
// record, and so conflicts if one of them changes it.
//
// Delete blocks until it has a result. It treats ctx as [Store.Commit] and [Future.Await] do, so an accepted deletion
// continues after ctx has ended.
func (r *Records[T]) Delete(ctx context.Context, record Record[T]) error {
	return r.set.delete(ctx, record.ref())
}

func (rs *recordSet) update(ctx context.Context, id string, fn func(*Tx) error) *UpdateFuture {
	return rs.s.submitUpdate(ctx, "update", fn, []string{id}, rs.checkDefinition())
}

func (rs *recordSet) remove(ctx context.Context, id string) *DoneFuture {
	remove := func(tx *Tx) error { return rs.removeIn(tx, id) }
	return withoutResult(rs.s.submitUpdate(ctx, "remove", remove, []string{id}, rs.checkDefinition()))
}

// changeIn makes a typed change in tx. It decodes the record into value, calls modify, and stores value.
//
// value and result point to zero values of the record's type. Unless result is nil, it receives a copy of the value that
// the record has afterwards.
func (rs *recordSet) changeIn(tx *Tx, id string, creates bool, value, result any, modify func(*store.Commit) error) error {
	if err := rs.checkTx(tx); err != nil {
		return err
	}
	v, err := tx.readToChange(id, creates)
	if err != nil {
		return err
	}
	base := v.state
	if base == nil {
		base = rs.newExecution(id)
	} else if creates {
		if err := rs.checkUsable(base); err != nil {
			return err
		}
	}
	return tx.change(v, base, func(c *store.Commit) error { return rs.change(c, value, result, modify) })
}

// checkUsable returns an error if the execution that has a record's id belongs to another definition, or to a job or workflow.
func (rs *recordSet) checkUsable(e *store.Execution) error {
	var user string
	switch {
	case e.DefinitionID != rs.definition:
		user = fmt.Sprintf("the definition %q", e.DefinitionID)
	case isFleetWork(e):
		user = fmt.Sprintf("a job or workflow named %q", e.DefinitionID)
	default:
		return nil
	}
	const format = "%q is in use by %s, so %q cannot have it; ids must be unique across definitions"
	return &store.InvalidError{Field: "id", Reason: fmt.Sprintf(format, e.ID, user, rs.definition)}
}

// change is the part of changeIn that works on the commit. The result is decoded now, because an error after the commit
// would report an applied update as failed.
func (rs *recordSet) change(c *store.Commit, value, result any, modify func(*store.Commit) error) error {
	exists := c.Execution.Version > 0
	if exists {
		if err := rs.decode("update", c.Execution, value); err != nil {
			return err
		}
	}
	given := *c.Execution
	switch err := modify(c); {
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
	if err := rs.codec.encode("update", c.Execution, value); err != nil || result == nil {
		return err
	}
	return rs.codec.decode("update", c.Execution, result)
}

func (rs *recordSet) delete(ctx context.Context, ref recordRef) error {
	if err := rs.checkLoaded(ref); err != nil {
		return err
	}
	// A new record under the same id may reach the same version, so the check also needs the loaded version's token.
	// Only a prepared commit exposes that token. This one is never sent.
	expected, err := rs.s.st.PrepareCommit(removalOf(ref.loaded))
	if err != nil {
		return err
	}
	remove := func(tx *Tx) error { return tx.removeIfUnchanged(expected.Ref()) }
	_, err = rs.s.submitUpdate(ctx, "delete", remove, []string{ref.id}, nil).Await(ctx)
	if isConflict(err) {
		rs.s.updates.requester.Lost(ref.id, ref.version) // A caller that keeps losing to other processes then gets a turn.
	}
	return err
}

// removeIfUnchanged removes a record if it still has the expected version and token, and otherwise fails with a conflict.
// It must make the transaction's first change.
func (tx *Tx) removeIfUnchanged(expected store.CommitRef) error {
	v, err := tx.readToChange(expected.ID, false /* creates */)
	if err != nil {
		return err
	}
	if err := tx.remove(v); err != nil {
		return err
	}
	// Only the removal's write exposes the stored token, so the check comes second. A failed check discards the removal.
	found := tx.changes[0].write.Ref()
	if found.Base != expected.Base || found.BaseToken != expected.BaseToken {
		return &store.ConflictError{ID: expected.ID, Expected: expected.Base, Found: found.Base}
	}
	return nil
}
