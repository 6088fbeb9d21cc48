package actor

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// RemoveAll removes each record that q selects at the moment of its removal, as [Records.Remove] does, and returns how many
// it has removed. It works in pages, so it is not atomic. After an error, further removals may still take effect, and
// are not counted. Call it again to remove the rest. It may miss a record that is created or changed while it runs.
//
// RemoveAll fails with [store.ErrInvalid] if q has no filter, and so selects all records. The same holds if q has a Limit or
// a Cursor.
func (r *Records[T]) RemoveAll(ctx context.Context, q store.ListQuery) (int, error) {
	return r.set.removeAll(ctx, q)
}

// removalPage is the size of the pages after the first. That one has the default size, so it can share a request.
const removalPage = 1000

// removal is one call of RemoveAll.
type removal struct {
	set        *recordSet
	query      store.ListQuery
	selections []*keys.Selection
	removed    int
}

// errRelist ends the removal of a record that has changed, if only the database can tell whether the query still selects it.
var errRelist = errors.New("the record has changed since it was listed")

func (rs *recordSet) removeAll(ctx context.Context, q store.ListQuery) (int, error) {
	r, err := rs.newRemoval(q)
	if err != nil {
		return 0, err
	}
	for {
		page, err := rs.s.List(ctx, r.query).Await(ctx)
		if err != nil {
			return r.removed, err
		}
		err = r.removePage(ctx, page.Items)
		if errors.Is(err, errRelist) {
			continue // The same cursor now gives what is left of the page.
		}
		if err != nil || page.Next == "" {
			return r.removed, err
		}
		r.query.Cursor, r.query.Limit = page.Next, removalPage
	}
}

func (rs *recordSet) newRemoval(q store.ListQuery) (*removal, error) {
	q, err := rs.narrow(snapshotOf(q))
	if err != nil {
		return nil, err
	}
	selections, err := keys.SelectAll(rs.definition, q.Labels, q.From, q.Before)
	if err != nil {
		return nil, err
	}
	r := &removal{set: rs, query: q, selections: selections}
	switch {
	case q.Limit != 0 || q.Cursor != "":
		return nil, &store.InvalidError{Field: "query", Reason: "has a Limit or a Cursor, but RemoveAll removes all records that match; clear them, or remove the records of a page one by one"}
	case !r.hasFilter():
		return nil, &store.InvalidError{Field: "query", Reason: "has no filter, and would remove all records"}
	}
	return r, nil
}

// hasFilter reports whether the query can leave out any record.
func (r *removal) hasFilter() bool {
	isNarrowedKey := func(s *keys.Selection) bool { return s != nil && s.IsNarrowed() }
	return r.query.IDPrefix != "" || r.query.Status != nil || slices.ContainsFunc(r.selections, isNarrowedKey) || r.needsDatabase()
}

// needsDatabase reports whether the query has a filter that stillMatches cannot judge.
func (r *removal) needsDatabase() bool {
	q := r.query
	hasLabel := slices.Contains(r.selections, nil) || q.ParentID != "" || q.Error != ""
	return hasLabel || q.RootsOnly || hasTimeFilter(q)
}

// removePage removes the listed records concurrently, and waits for all of them. It returns the first failure, or else
// errRelist if a record has to be listed again.
func (r *removal) removePage(ctx context.Context, items []store.Summary) error {
	removals := make([]*DoneFuture, len(items))
	verdicts := make([]error, len(items)) // what removeIfSelected has last returned for each item
	for i, item := range items {
		remove := func(tx *Tx) error {
			verdicts[i] = r.removeIfSelected(tx, item)
			if errors.Is(verdicts[i], errRelist) || errors.Is(verdicts[i], store.ErrNotFound) {
				return store.ErrSkip // Neither is a failure, and any other error would reach the store's log and its failure callback.
			}
			return verdicts[i]
		}
		removals[i] = withoutResult(r.set.s.submitUpdate(ctx, "remove", remove, []string{item.ID}, nil))
	}
	var failure, relist error
	for i, removal := range removals {
		_, err := removal.Await(ctx)
		switch {
		case err != nil:
			failure = cmp.Or(failure, err)
		case verdicts[i] == nil:
			r.removed++
		case errors.Is(verdicts[i], errRelist):
			relist = errRelist
		}
	}
	return cmp.Or(failure, relist)
}

// removeIfSelected removes a listed record if the query still selects it. It returns [store.ErrNotFound] if the record is
// gone or no longer matches, and errRelist if only the database can tell.
func (r *removal) removeIfSelected(tx *Tx, listed store.Summary) error {
	e, err := r.set.loadIn(tx, listed.ID)
	switch {
	case err != nil:
		return err
	case !stillMatches(e, &r.query, r.selections):
		return store.ErrNotFound
	case e.Version != listed.Version && r.needsDatabase():
		return errRelist
	}
	return r.set.removeIn(tx, listed.ID)
}
