package actor

import "github.com/quorate/quorate/store"

// TxRecords is [Records] within a transaction. Its calls take no context and return at once, and each sees the changes
// that the transaction has made so far. Return their errors from the transaction's function, unless you can handle them,
// as you may [store.ErrNotFound].
type TxRecords[T any] struct {
	records *Records[T]
	tx      *Tx
}

// In returns the records as a transaction sees them: see [Store.Transact].
func (r *Records[T]) In(tx *Tx) TxRecords[T] { return TxRecords[T]{r, tx} }

// Load is like [Records.Load]. The transaction takes effect only if the record is still unchanged, or still absent. After
// the record's last change, Load gives the Version that it will have if the transaction is stored.
func (in TxRecords[T]) Load(id string) (Record[T], error) {
	e, err := in.records.set.loadIn(in.tx, id)
	if err != nil {
		return Record[T]{}, err
	}
	return in.records.recordOf(e)
}

// Update is like [Records.Update], but calls fn at once. If fn returns an error, Update returns it, and leaves the record
// as it was. [store.ErrSkip] does the same without an error, but still handles the commit's ProcessedEvent and Fires.
//
// fn may use the transaction for other records. If it changes its own record that way, the transaction fails with
// [store.ErrInvalid].
func (in TxRecords[T]) Update(id string, fn func(*T, *store.Commit) error) error {
	return in.change(id, false /* creates */, fn)
}

// Upsert is like [TxRecords.Update], but creates the record as [Records.Upsert] does. If the same transaction has
// removed the record, the transaction fails with [store.ErrInvalid].
func (in TxRecords[T]) Upsert(id string, fn func(*T, *store.Commit) error) error {
	return in.change(id, true /* creates */, fn)
}

func (in TxRecords[T]) change(id string, creates bool, fn func(*T, *store.Commit) error) error {
	if fn == nil {
		return &store.InvalidError{Field: "fn", Reason: "is nil"}
	}
	value := new(T)
	return in.records.set.changeIn(in.tx, id, creates, value, nil, func(c *store.Commit) error { return fn(value, c) })
}

// Remove is like [Records.Remove].
func (in TxRecords[T]) Remove(id string) error { return in.records.set.removeIn(in.tx, id) }

// checkTx returns an error unless the records can be used in tx.
func (rs *recordSet) checkTx(tx *Tx) error {
	if tx == nil || tx.owner == nil {
		return &store.InvalidError{Field: "tx", Reason: "is used outside the function of Transact"}
	}
	if tx.owner.updater != rs.s.updates {
		return tx.fail(&store.InvalidError{Field: "tx", Reason: "belongs to another store"})
	}
	return rs.checkDefinition()
}

func (rs *recordSet) loadIn(tx *Tx, id string) (*store.Execution, error) {
	if err := rs.checkTx(tx); err != nil {
		return nil, err
	}
	v, err := tx.read(id)
	if err != nil {
		return nil, err
	}
	if v.state == nil {
		return nil, &store.NotFoundError{ID: id}
	}
	return v.state, nil
}

func (rs *recordSet) removeIn(tx *Tx, id string) error {
	if err := rs.checkTx(tx); err != nil {
		return err
	}
	v, err := tx.readToChange(id, false /* creates */)
	if err != nil {
		return err
	}
	if err := rs.checkOwn(v.state); err != nil {
		return err
	}
	return tx.remove(v)
}
