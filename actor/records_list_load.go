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

// A list of records needs the executions themselves, and not only their summaries. Most come with the list. The scan loads
// the others before it gives up its slot. The call is therefore a single operation in a single queue: it is admitted once,
// has one time limit, and Close waits for all of it. Loads that were queued after the list could find their queue
// full or closed.

// loadedPage is a page of a list with its executions. The callers of a shared read all get the same page, so they must
// not modify it.
type loadedPage struct {
	items []loadedItem
	next  string
}

// newLoadedPage takes a page of a list, and for each item the execution that has come with it, or nil.
func newLoadedPage(listed store.Page, executions []*store.Execution) loadedPage {
	page := loadedPage{items: make([]loadedItem, len(listed.Items)), next: listed.Next}
	for i := range page.items {
		page.items[i] = loadedItem{id: listed.Items[i].ID, listed: &listed.Items[i], execution: executions[i]}
	}
	return page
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
	q = snapshotOf(q)
	r := newReadFuture(ctx, s.scans.delayReason(), func(done *scan) loadedPage { return done.page })
	value := &scan{small: s.ifSmall(smallQuery{ListQuery: q}), filter: &q}
	value.run = func(ctx context.Context) (any, error) {
		pages, _, err := hidden.Of(s.st).ListAndCount(ctx, q.Consistency, nil, nil, q)
		if err == nil {
			value.page = newLoadedPage(pages[0].Page, pages[0].Executions)
		}
		return nil, err
	}
	s.scans.submit(ctx, readKey{listAndLoad, fmt.Sprintf("%#v", q), ""}, s.try, r, value)
	return &r.Future
}

// loadPages finishes some scans that have listed their pages. It loads the missing executions of all those pages together,
// at most maxBatch in a request. listed has the scans' indexes in ops.
func loadPages(ctx context.Context, st *store.Store, maxBatch int, ops []*readOp[*scan], listed []int, report func(i int, err error)) {
	var missing []*loadedItem
	for _, i := range listed {
		sc := ops[i].value
		labels := slices.DeleteFunc(slices.Clone(sc.filter.Labels), isKeyLabel)
		for k := range sc.page.items {
			if item := &sc.page.items[k]; item.execution == nil {
				item.labels = labels
				missing = append(missing, item)
			}
		}
	}
	for batch := range slices.Chunk(missing, maxBatch) {
		loadItems(ctx, st, batch)
	}
	for _, i := range listed {
		sc := ops[i].value
		var err error
		sc.page, err = sc.page.selectedBy(st, sc.filter)
		report(i, err)
	}
}

// loadItems sets the execution or the error of each item.
func loadItems(ctx context.Context, st *store.Store, items []*loadedItem) {
	reads := make([]*store.Read, 0, len(items))
	itemOfRead := make([]*loadedItem, 0, len(items))
	for _, item := range items {
		read, err := hidden.Of(st).PrepareLoadLabelled(item.id, item.labels)
		if err != nil { // A program with other limits has stored this id.
			item.err = &store.InvalidDataError{ID: item.id, Reason: err.Error()}
			continue
		}
		reads = append(reads, read)
		itemOfRead = append(itemOfRead, item)
	}
	st.FetchEach(ctx, reads, func(i int, err error) {
		itemOfRead[i].execution, itemOfRead[i].err = reads[i].Loaded().Execution, err
	})
}

// selectedBy returns the page without the items that are no records of q now. Invalid data fails only its own item, and
// any other error fails the page.
func (page loadedPage) selectedBy(st *store.Store, q *store.ListQuery) (loadedPage, error) {
	expiry := hidden.Of(st).Expiry()
	selections, err := keys.SelectAll(q.DefinitionID, q.Labels, q.From, q.Before)
	if err != nil {
		return loadedPage{}, err
	}
	selected := loadedPage{items: page.items[:0], next: page.next}
	for _, item := range page.items {
		switch e := item.execution; {
		case errors.Is(item.err, store.ErrNotFound): // It was deleted, or has lost a label.
		case item.err == nil && (expiry.HasEnded(e) || !stillMatches(e, q, selections) || isFleetWork(e)):
		case item.err == nil, errors.Is(item.err, store.ErrInvalidData):
			selected.items = append(selected.items, item)
		default:
			return loadedPage{}, item.err
		}
	}
	return selected, nil
}

func isKeyLabel(l store.Label) bool { return strings.HasPrefix(l.Name, keys.LabelPrefix) }

// stillMatches reports whether an execution that a list has found has the definition, status and keys that it selects.
func stillMatches(e *store.Execution, q *store.ListQuery, selections []*keys.Selection) bool {
	if slices.ContainsFunc(selections, func(s *keys.Selection) bool { return s != nil && !s.Matches(e.Context.Raw()) }) {
		return false
	}
	return e.DefinitionID == q.DefinitionID && (q.Status == nil || slices.Contains(q.Status, e.Status))
}
