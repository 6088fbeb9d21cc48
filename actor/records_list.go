package actor

import (
	"context"
	"errors"
	"iter"
	"slices"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/store"
)

// RecordPage is one page of the records that [Records.List] returns.
type RecordPage[T any] struct {
	// Items are in the order that [store.ListQuery] describes.
	Items []Record[T]
	// Next is the Cursor for the next page, or empty if this page is the last.
	Next string
}

// List returns a future for one page of the records that q selects. Leave q.DefinitionID empty. List is queued and
// batched like [Store.List], and returns the same errors.
//
// A page usually takes one request. Large records are loaded by a second one, as are all records if q.Limit is above
// 1,000 or q.Consistency is set, which applies only to finding them. A record that changes in between is returned in its
// new state, if that has the keys, labels and status that q selects. Otherwise it is left out, like one that is deleted or
// has expired, so a page can be short although it is not the last.
//
// If some records cannot be decoded, List returns the page without them, together with an error that wraps a
// [*store.InvalidDataError] for each.
func (r *Records[T]) List(ctx context.Context, q store.ListQuery) *Future[RecordPage[T]] {
	return convertFuture(r.set.list(ctx, q), func(loaded loadedPage) (RecordPage[T], error) {
		page := RecordPage[T]{Items: make([]Record[T], 0, len(loaded.items)), Next: loaded.next}
		var errs []error
		for _, item := range loaded.items {
			if record, err := r.listedRecord(item); err != nil {
				errs = append(errs, err)
			} else {
				page.Items = append(page.Items, record)
			}
		}
		return page, errors.Join(errs...)
	})
}

// All iterates over all records that q selects, starting at q.Cursor. It reads them like [Records.List], in pages of
// q.Limit records, and reads a page only when the loop reaches it.
//
// The loop may edit records, and visits each once. With q.NewestFirst, a record that changes before its visit may come
// last. In an order by key, a record is missed if a change moves it behind the loop before its visit. An order by key or
// time remembers about a million ids. Beyond that, All fails with [store.ErrInvalid] if it meets a
// changed record that it may have visited.
//
// For a record that cannot be decoded, All yields the error with a Record that has only its ID, and continues. If a
// page cannot be read, All yields the error with a zero Record, and ends.
func (r *Records[T]) All(ctx context.Context, q store.ListQuery) iter.Seq2[Record[T], error] {
	return func(yield func(Record[T], error) bool) {
		r.set.walk(ctx, q, func(item loadedItem) bool { return yield(r.listedRecord(item)) })
	}
}

// listedRecord decodes an item of a page. With an error, it returns a record that has only its ID.
func (r *Records[T]) listedRecord(item loadedItem) (Record[T], error) {
	if item.err != nil {
		return Record[T]{ID: item.id}, item.err
	}
	record, err := r.recordOf(item.execution)
	record.ID = item.id
	return record, err
}

// Count returns a future for the number of records that q selects, which leaves out those that have expired. It is queued
// like [Store.Count]. Its cost grows with the number, so it stops at q.Limit if that is set.
func (r *Records[T]) Count(ctx context.Context, q store.ListQuery) *Future[store.Count] {
	return r.set.count(ctx, q)
}

// narrow returns the query for those of the records that q selects.
func (rs *recordSet) narrow(q store.ListQuery) (store.ListQuery, error) {
	if q.DefinitionID != "" && q.DefinitionID != rs.definition {
		return q, &store.InvalidError{Field: "DefinitionID", Reason: "is not the definition of these records"}
	}
	q.DefinitionID = rs.definition
	return q, rs.checkDefinition()
}

func (rs *recordSet) list(ctx context.Context, q store.ListQuery) *Future[loadedPage] {
	q, err := rs.narrow(q)
	if err != nil {
		return Failed[loadedPage](err)
	}
	return rs.s.listAndLoad(ctx, q)
}

func (rs *recordSet) count(ctx context.Context, q store.ListQuery) *Future[store.Count] {
	q, err := rs.narrow(q)
	if err != nil {
		return Failed[store.Count](err)
	}
	q.Labels = append(slices.Clip(q.Labels), store.Label{Name: facts.LabelUnexpired})
	return rs.s.Count(ctx, q)
}
