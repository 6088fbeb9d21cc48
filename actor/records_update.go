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
	return r.update(ctx, id, false /* creates */, fn)
}

// Upsert is like [Records.Update], but creates the record if it does not exist. In that case fn starts from the zero
// value of T, and only then is c.Execution.Version 0. If several callers in any processes try to create the record, one
// succeeds, and the functions of the others run on its value.
//
// A skip creates no record, unless fn has set a ProcessedEvent. The record must remember that event, so it is created
// without any field.
//
// If the id belongs to another definition, Upsert changes nothing and fails with [store.ErrInvalid].
func (r *Records[T]) Upsert(ctx context.Context, id string, fn func(*T, *store.Commit) error) *Future[T] {
	return r.update(ctx, id, true /* creates */, fn)
}

func (r *Records[T]) update(ctx context.Context, id string, creates bool, fn func(*T, *store.Commit) error) *Future[T] {
	result := new(T) // from the latest call of fn, which is the one whose commit resolves the update
	update := func(tx *Tx) error {
		value := new(T)
		*result = *value
		return r.set.changeIn(tx, id, creates, value, result, func(c *store.Commit) error { return fn(value, c) })
	}
	if fn == nil {
		update = nil // It is then refused, as by Store.Update.
	}
	return convertFuture(r.set.update(ctx, id, update), func(store.Committed) (T, error) { return *result, nil })
}

// Remove deletes a record and its data, as [store.Store.Delete] does, whatever the record's version. If several callers
// remove a record, one succeeds, and the others get [store.ErrNotFound]. In other respects, the rules and errors of
// [Records.Update] apply.
func (r *Records[T]) Remove(ctx context.Context, id string) *DoneFuture {
	return r.set.remove(ctx, id)
}

// Delete removes a loaded record and its data, as [store.Store.Delete] does. It checks the version like [Records.Save],
// and fails with [store.ErrInvalid] if the record was not loaded. If several callers delete a record, one succeeds, and
// the others get [store.ErrNotFound].
//
// Delete blocks until it has a result, but concurrent calls share their requests. It treats ctx as [Store.Commit] and
// [Future.Await] do, so an accepted deletion continues after ctx has ended, and [Store.Close] waits for it. Delete does
// not wait for the record's other pending writes, so await those first.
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

// changeIn makes a typed change in tx. It decodes the record into value, calls modify, and stores value. It also sets result
// to what an update resolves to. Both value and result start as zero. result may be nil.
func (rs *recordSet) changeIn(tx *Tx, id string, creates bool, value, result any, modify func(*store.Commit) error) error {
	if err := rs.checkTx(tx); err != nil {
		return err
	}
	v, err := tx.readToChange(id, creates)
	if err != nil {
		return err
	}
	base := v.state
	switch {
	case base == nil:
		base = rs.newExecution(id)
	case creates:
		err = rs.checkUsable(base)
	}
	if err != nil {
		return err
	}
	return tx.change(v, base, func(c *store.Commit) error { return rs.change(c, value, result, modify) })
}

// checkUsable refuses to create a record under the id of e, unless e is that record.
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
	// Only the deletion can tell whether the record was refreshed meanwhile.
	hasExpired := rs.hasExpired(ref.loaded)
	if err := rs.s.delete(ctx, ref.loaded); err != nil || !hasExpired {
		return err
	}
	return &store.NotFoundError{ID: ref.id}
}
