package actor

import (
	"context"
	"fmt"
	"math"
	"slices"
	"sync"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// List returns a future for one page of execution summaries (see [store.Store.List]). Identical queries that
// are queued at the same time share one read. See [Store.Load] for when the call blocks and how ctx is
// used.
//
// On rqlite and PostgreSQL, small lists are also batched into one request. A list is small if its Limit is at most
// the default, and it selects in one of these ways:
//
//   - by nothing, by ParentID, by one label or by one plain key, with an optional IDPrefix;
//   - by one other key, with optional bounds;
//   - by DefinitionID, with optional Status and RootsOnly, and with either IDPrefix or NewestFirst and FinishedBefore.
//
// Any other list may read many rows, so it gets a request of its own.
func (s *Store) List(ctx context.Context, q store.ListQuery) *Future[store.Page] {
	q = snapshotOf(q)
	return submitScan(ctx, s, fmt.Sprintf("list\x00%#v", q), scan{small: s.ifSmall(smallQuery{ListQuery: q})}, clonePage,
		func(ctx context.Context) (store.Page, error) { return s.st.List(ctx, q) })
}

// snapshotOf returns a query that shares no memory with the caller, and whose Go syntax identifies it. That of a time shows
// only the name of its zone.
func snapshotOf(q store.ListQuery) store.ListQuery {
	q.Status, q.Labels = slices.Clone(q.Status), slices.Clone(q.Labels)
	q.From, q.Before = keys.Freeze(q.From), keys.Freeze(q.Before)
	q.MovedSince, q.NotMovedSince, q.FinishedBefore = q.MovedSince.UTC(), q.NotMovedSince.UTC(), q.FinishedBefore.UTC()
	return q
}

func clonePage(p store.Page) store.Page {
	p.Items = slices.Clone(p.Items)
	return p
}

// smallQuery is a list or a count that may share a request with others of its consistency level.
type smallQuery struct {
	store.ListQuery
	isCount bool
}

// Batching saves only the fixed cost of requests, which is about that of reading a few hundred rows.
// A larger batch would make its queries wait for each other in the database. They are better left
// in the queue, where identical ones can share a read.
const (
	maxSmallQueries = 64
	rowsPerBatch    = 256
)

// batchSizer estimates how many small queries read rowsPerBatch rows.
type batchSizer struct {
	mu       sync.Mutex
	meanRows float64 // the moving average per query
}

// observe takes a successful small query, and returns the size for the next batches.
func (s *batchSizer) observe(done *scan) int {
	rowCount := len(done.page.items)
	switch result := done.result.(type) {
	case store.Page:
		rowCount = len(result.Items)
	case store.Count:
		rowCount = result.N
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.meanRows += (float64(rowCount) - s.meanRows) / maxSmallQueries
	return int(math.Ceil(rowsPerBatch / max(1, s.meanRows)))
}

// consistencyLevels are the groups in which small queries are batched.
var consistencyLevels = []store.Consistency{store.Linearizable, store.Weak, store.Stale}

// ifSmall returns q if it should be batched, and otherwise nil.
func (s *Store) ifSmall(q smallQuery) *smallQuery {
	if !s.batchesLists || !hidden.Of(s.st).IsSmall(q.ListQuery, q.isCount) {
		return nil
	}
	return &q
}

// groupOfScan returns the group with which a scan is batched, or false if it needs a request of its own.
func groupOfScan(op *readOp[*scan]) (int, bool) {
	if op.value.isLookup {
		return lookupGroup, true
	}
	if op.value.small == nil {
		return 0, false
	}
	group := slices.Index(consistencyLevels, op.value.small.Consistency)
	return group, group >= 0
}

// runSmallQueries runs the scans of one group in one request, and sets their results.
func runSmallQueries(ctx context.Context, st *store.Store, ops []*readOp[*scan]) error {
	var lists, counts, loading []store.ListQuery
	for _, op := range ops {
		switch q := op.value.small; {
		case q.isCount:
			counts = append(counts, q.ListQuery)
		case op.key.kind == listAndLoad:
			loading = append(loading, q.ListQuery)
		default:
			lists = append(lists, q.ListQuery)
		}
	}
	pages, totals, err := hidden.Of(st).ListAndCount(ctx, ops[0].value.small.Consistency, lists, counts, loading...)
	if err != nil {
		return err
	}
	loaded := pages[len(lists):]
	for _, op := range ops {
		switch {
		case op.value.small.isCount:
			op.value.result = totals[0]
			totals = totals[1:]
		case op.key.kind == listAndLoad:
			op.value.page = newLoadedPage(loaded[0].Page, loaded[0].Executions)
			loaded = loaded[1:]
		default:
			op.value.result = pages[0].Page
			pages = pages[1:]
		}
	}
	return nil
}
