package actor

import (
	"context"
	"errors"
	"iter"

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
// last. An order by time remembers about a million ids. Beyond that, All fails with [store.ErrInvalid] if it meets a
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

func (rs *recordSet) list(ctx context.Context, q store.ListQuery) *Future[loadedPage] {
	if err := rs.checkDefinition(); err != nil {
		return Failed[loadedPage](err)
	}
	if q.DefinitionID != "" && q.DefinitionID != rs.definition {
		return Failed[loadedPage](&store.InvalidError{Field: "DefinitionID", Reason: "is not the definition of these records"})
	}
	q.DefinitionID = rs.definition
	return rs.s.listAndLoad(ctx, q)
}
