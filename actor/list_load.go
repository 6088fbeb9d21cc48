package actor

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// A list of records needs the executions themselves, and not only their summaries. The scan that lists them also loads
// them, before it gives up its slot. The call is therefore a single operation in a single queue: it is admitted once,
// has one time limit, and Close waits for all of it. Loads that were queued after the list could find their queue
// full or closed.

// loadedPage is a page of a list with its executions. The callers of a shared read all get the same page, so they must
// not modify it.
type loadedPage struct {
	items []loadedItem
	next  string
}

// loadedItem is an execution of a page, or the reason why its row cannot be loaded.
type loadedItem struct {
	id        string
	listed    *store.Summary // as the list saw it, before the load
	labels    []store.Label  // those that it must still have when it is loaded
	execution *store.Execution
	err       error
}

// listAndLoad is like [Store.List], but also loads the executions. q must select a definition.
func (s *Store) listAndLoad(ctx context.Context, q store.ListQuery) *Future[loadedPage] {
	if err := s.errIfClosing("scan"); err != nil {
		return Failed[loadedPage](err)
	}
	q.Status, q.Labels = slices.Clone(q.Status), slices.Clone(q.Labels)
	r := newReadFuture(ctx, s.scans.delayReason(), func(done *scan) loadedPage {
		page, _ := done.result.(loadedPage) // A scan that has failed has no such page.
		return page
	})
	value := &scan{
		run:    func(ctx context.Context) (any, error) { return s.st.List(ctx, q) },
		small:  s.ifSmall(smallQuery{ListQuery: q}),
		filter: &q,
	}
	s.scans.submit(ctx, readKey{listAndLoad, fmt.Sprintf("%#v", q), ""}, s.try, r, value)
	return &r.Future
}

// loadPages finishes the scans at the given indexes of ops, whose results are pages of summaries. It loads the
// executions of all those pages together, at most maxBatch in a request, and replaces each result with a [loadedPage].
func loadPages(ctx context.Context, st *store.Store, maxBatch int, ops []*readOp[*scan], listed []int, report func(i int, err error)) {
	var items []loadedItem
	for _, i := range listed {
		summaries := ops[i].value.result.(store.Page).Items
		labels := slices.DeleteFunc(slices.Clone(ops[i].value.filter.Labels), isKeyLabel)
		for k := range summaries {
			items = append(items, loadedItem{id: summaries[k].ID, listed: &summaries[k], labels: labels})
		}
	}
	for batch := range slices.Chunk(items, maxBatch) {
		loadItems(ctx, st, batch)
	}
	for _, i := range listed {
		page := ops[i].value.result.(store.Page)
		loaded, err := newLoadedPage(ops[i].value.filter, page, items[:len(page.Items)])
		items = items[len(page.Items):]
		ops[i].value.result = loaded
		report(i, err)
	}
}

// loadItems sets the execution or the error of each item.
func loadItems(ctx context.Context, st *store.Store, items []loadedItem) {
	reads := make([]*store.Read, 0, len(items))
	itemOfRead := make([]*loadedItem, 0, len(items))
	for i := range items {
		item := &items[i]
		read, err := hidden.Of(st).PrepareLoadLabelled(item.id, item.labels)
		if err != nil { // A program with other limits has stored this id.
			item.err = &store.InvalidDataError{ID: item.id, Reason: err.Error()}
			continue
		}
		reads = append(reads, read)
		itemOfRead = append(itemOfRead, item)
	}
	st.FetchEach(ctx, reads, func(i int, err error) {
		itemOfRead[i].execution = reads[i].Loaded().Execution
		if err == nil && hidden.Of(st).Expiry().HasEnded(itemOfRead[i].execution) {
			err = store.ErrNotFound
		}
		itemOfRead[i].err = err
	})
}

// newLoadedPage combines a page with the item for each of its summaries. Invalid data fails only its own item, and any
// other error fails the page.
func newLoadedPage(q *store.ListQuery, page store.Page, items []loadedItem) (loadedPage, error) {
	loaded := loadedPage{items: make([]loadedItem, 0, len(items)), next: page.Next}
	for _, item := range items {
		switch {
		case errors.Is(item.err, store.ErrNotFound): // It was deleted, or has lost a label.
		case item.err == nil && (!stillMatches(item.execution, q) || isFleetWork(item.execution)):
		case item.err == nil, errors.Is(item.err, store.ErrInvalidData):
			loaded.items = append(loaded.items, item)
		default:
			return loadedPage{}, item.err
		}
	}
	return loaded, nil
}

func isKeyLabel(l store.Label) bool { return strings.HasPrefix(l.Name, keys.LabelPrefix) }

// stillMatches reports whether an execution that a list has found has the definition, status and keys that it selects.
func stillMatches(e *store.Execution, q *store.ListQuery) bool {
	for _, l := range q.Labels {
		name, isKey := strings.CutPrefix(l.Name, keys.LabelPrefix)
		if isKey && keyIn(e, keys.Field{Definition: q.DefinitionID, Name: name}) != l.Value {
			return false
		}
	}
	return e.DefinitionID == q.DefinitionID && (q.Status == nil || slices.Contains(q.Status, e.Status))
}
