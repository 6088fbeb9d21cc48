package queued

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// IsSelected reports whether a query asks for queued executions.
func IsSelected(q store.ListQuery) bool { return slices.Contains(q.Status, record.StatusQueued) }

func check(q store.ListQuery) error {
	switch {
	case q.Error != "":
		return &store.InvalidError{Field: "Error", Reason: "cannot select queued executions: look for their parked or retrying events"}
	case q.Reverse || slices.ContainsFunc(q.Labels, isSortedKey):
		return &store.InvalidError{Field: "Status", Reason: "cannot select queued executions in reverse, or by a sorted key"}
	case q.Limit < 0:
		return &store.InvalidError{Field: "Limit", Reason: "is less than 1"}
	}
	return nil
}

func isSortedKey(l store.Label) bool {
	name, isKey := strings.CutPrefix(l.Name, keys.LabelPrefix)
	return isKey && keys.Field{Name: name}.Form() == keys.Sorted
}

// ofStored returns q without the status queued, which the store does not know. If q names all other statuses, the
// result has no filter by status.
func ofStored(q store.ListQuery) store.ListQuery {
	q.Status = slices.DeleteFunc(slices.Clone(q.Status), func(s store.Status) bool { return s == record.StatusQueued })
	if slices.Equal(slices.Compact(slices.Sorted(slices.Values(q.Status))), slices.Sorted(slices.Values(record.StoredStatuses))) {
		q.Status = nil
	}
	return q
}

// place is the position of an execution in a list. moved is 0 unless the list is ordered by time.
type place struct {
	moved int64
	id    string
}

type item struct {
	place
	store.Summary
}

// listing builds one page of a list.
type listing struct {
	Reader
	q     store.ListQuery // selects the stored executions
	timed bool
	limit int
	after *place // nil on the first page

	glance int  // see [Reader.Glance]; 0 reads all events
	missed bool // a glance has left some events unread
}

// storedPage is the maximum number of executions in one request to the store.
const storedPage = 1000

// List returns a page of the queued executions that q selects, and of the stored ones in its other statuses. An id that is
// both appears as queued. The page may be short, even if it is not the last.
func (r Reader) List(ctx context.Context, q store.ListQuery) (store.Page, error) {
	return (&listing{Reader: r}).page(ctx, q)
}

// Glance is a quicker List for interactive use. No index orders events by time, so List reads all of them for a list by
// time. Glance reads about n events per definition, from the end at which the list begins. missed is true if it has
// left others unread. If n is 0, it reads all.
func (r Reader) Glance(ctx context.Context, q store.ListQuery, n int) (page store.Page, missed bool, err error) {
	l := &listing{Reader: r}
	narrow := q.IDPrefix != "" || q.ParentID != "" // These filters could match none of the events that a glance reads.
	if !narrow && n <= lookup.MaxGlance && hidden.Of(r.Store.Sync()).Searches().Lists {
		l.glance = n
	}
	page, err = l.page(ctx, q)
	return page, l.missed, err
}

func (l *listing) page(ctx context.Context, q store.ListQuery) (store.Page, error) {
	if err := check(q); err != nil {
		return store.Page{}, err
	}
	st := hidden.Of(l.Store.Sync())
	l.q, l.limit = ofStored(q), min(cmp.Or(q.Limit, 100), math.MaxInt32)
	var after place
	var err error
	if l.timed, after.moved, after.id, err = st.Place(l.q); err != nil {
		return store.Page{}, err
	} else if q.Cursor != "" {
		l.after = &after
	}
	items, end, err := l.read(ctx)
	if err != nil {
		return store.Page{}, err
	}
	page := store.Page{Items: make([]store.Summary, len(items))}
	for i, it := range items {
		page.Items[i] = it.Summary
	}
	if end != nil {
		page.Next = st.Cursor(l.q, end.moved, end.id)
	}
	return page, nil
}

// countedPage bounds the memory of a count.
const countedPage = 50_000

// Count counts what List returns, up to the query's limit if it has one.
func (r Reader) Count(ctx context.Context, q store.ListQuery) (store.Count, error) {
	if err := check(q); err != nil {
		return store.Count{}, err
	}
	limit, n := min(cmp.Or(q.Limit, math.MaxInt32), math.MaxInt32-2), 0
	if q.Cursor == "" {
		q.NewestFirst = false
	}
	stored := ofStored(q)
	stored.Limit = limit + 1 // the fleet's settings may be among them
	if c, err := r.Store.Count(ctx, stored).Await(ctx); err != nil {
		return store.Count{}, err
	} else if c.More {
		return store.Count{N: limit, More: true}, nil
	}
	for {
		q.Limit = min(limit+1-n, countedPage)
		page, err := r.List(ctx, q)
		if err != nil {
			return store.Count{}, err
		}
		n += len(page.Items)
		q.Cursor = page.Next
		if n > limit || q.Cursor == "" {
			return store.Count{N: min(n, limit), More: n > limit}, nil
		}
	}
}

// read returns the page, and the place where it ends unless it is the last.
func (l *listing) read(ctx context.Context) (items []item, end *place, err error) {
	if !l.timed && l.limit <= storedPage { // a full page of stored executions bounds the ids to search for
		if _, end, err = l.stored(ctx); err != nil {
			return nil, nil, err
		}
	}
	items, reused, err := l.queued(ctx, end)
	if err != nil {
		return nil, nil, err
	}
	// Stored executions are read after the inbox, so that one which begins meanwhile is not missed.
	stored, storedEnd, err := l.stored(ctx)
	if err != nil {
		return nil, nil, err
	}
	if end == nil || storedEnd != nil && l.compare(*storedEnd, *end) < 0 {
		end = storedEnd
	}
	for _, it := range items {
		reused[it.ID] = true
	}
	items = l.first(append(items, slices.DeleteFunc(stored, func(it item) bool { return reused[it.ID] })...))
	if end != nil {
		items = slices.DeleteFunc(items, func(it item) bool { return l.compare(it.place, *end) > 0 })
	}
	if len(items) > l.limit {
		items, end = items[:l.limit], &items[l.limit-1].place
	}
	return items, end, nil
}

func (l *listing) compare(a, b place) int {
	if l.q.NewestFirst {
		a, b = b, a
	}
	return cmp.Or(cmp.Compare(a.moved, b.moved), strings.Compare(a.id, b.id))
}

// first sorts items, and keeps one more than a page holds.
func (l *listing) first(items []item) []item {
	slices.SortFunc(items, func(a, b item) int { return l.compare(a.place, b.place) })
	return items[:min(len(items)-1, l.limit)+1]
}

// stored returns a page of the stored executions, and the place where it ends unless it is the last.
func (l *listing) stored(ctx context.Context) (items []item, end *place, err error) {
	st, q := hidden.Of(l.Store.Sync()), l.q
	q.Cursor = ""
	if l.after != nil {
		q.Cursor = st.Cursor(q, l.after.moved, l.after.id)
	}
	for {
		q.Limit = min(l.limit-len(items), storedPage)
		pages, _, err := st.ListAndCount(ctx, q.Consistency, []store.ListQuery{q}, nil)
		if err != nil {
			return nil, nil, err
		}
		page := pages[0]
		var last place
		for i, it := range page.Items {
			last = place{id: it.ID}
			if l.timed {
				last.moved = page.SortTimes[i]
			}
			if it.DefinitionID != record.SettingsID {
				items = append(items, item{last, it})
			}
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return items, nil, nil
		} else if len(items) == l.limit {
			return items, &last, nil
		}
	}
}

// queued returns the first queued executions, at most one more than a page holds. If end is not nil, it stops there. In
// a list by time, reused holds the ids of the queued executions that are also stored, and so appear at another place
// too.
func (l *listing) queued(ctx context.Context, end *place) (items []item, reused map[string]bool, err error) {
	reused = make(map[string]bool)
	if len(l.q.Labels) > 0 || !l.q.FinishedBefore.IsZero() {
		return nil, reused, nil
	}
	ids := lookup.Unstarted{Store: l.Store.Sync(), Definition: l.q.DefinitionID, First: l.q.IDPrefix, Last: names.PrefixEnd(l.q.IDPrefix), Omitted: l.Omitted}
	if end != nil {
		ids.Last = end.id
	}
	most := max(2*int64(l.limit), 1000) // events; some will turn out to begin nothing
	if l.timed {
		most, ids.Whole = math.MaxInt64, ids.First == ""
	} else if l.after != nil {
		ids.After = l.after.id
	}
	for ; ; most *= 16 {
		refs, last, err := l.events(ctx, ids, most)
		if err != nil {
			return nil, nil, err
		}
		err = l.each(ctx, refs, func(q *Execution) bool {
			it := item{Summary: q.summary()}
			if !matches(&l.q, &it.Summary) {
				return true
			}
			it.id = it.ID
			if l.timed && !it.MovedAt.IsZero() {
				it.moved = it.MovedAt.UnixMicro()
			}
			if q.Stored != nil {
				reused[it.ID] = true
			}
			if l.after == nil || l.compare(it.place, *l.after) > 0 {
				items = append(items, it)
			}
			if len(items)/2 > l.limit {
				items = l.first(items)
			}
			return l.timed || len(items) <= l.limit
		})
		if err != nil || last == ids.Last || len(items) > l.limit {
			return l.first(items), reused, err
		}
		ids.After = last
	}
}

// matches applies the filters that a queued execution can meet, apart from its definition.
func matches(q *store.ListQuery, it *store.Summary) bool {
	byRoot := !q.RootsOnly || it.ParentID == ""
	byParent := q.ParentID == "" || it.ParentID == q.ParentID
	if !strings.HasPrefix(it.ID, q.IDPrefix) || !byRoot || !byParent {
		return false
	}
	hasTime := !it.MovedAt.IsZero()
	oldEnough := q.NotMovedSince.IsZero() || hasTime && it.MovedAt.Before(q.NotMovedSince)
	newEnough := q.MovedSince.IsZero() || hasTime && !it.MovedAt.Before(q.MovedSince)
	return oldEnough && newEnough
}

// events returns the events that may begin executions. It glances at them if that is allowed, and otherwise calls
// [lowest].
func (l *listing) events(ctx context.Context, ids lookup.Unstarted, most int64) (refs []lookup.Ref, last string, err error) {
	if !l.timed || l.glance == 0 {
		return lowest(ctx, ids, most)
	}
	latest := l.q.NotMovedSince.IsZero() && (l.q.NewestFirst || l.q.MovedSince.Unix() > 1) // 1970 means all, the oldest first
	l.missed, err = ids.Glance(ctx, l.glance, latest, func(page []lookup.Ref) { refs = append(refs, page...) })
	return refs, ids.Last, err
}

// lowest returns about most events, choosing the lowest ids. The result has all events of the ids up to last.
func lowest(ctx context.Context, ids lookup.Unstarted, most int64) (refs []lookup.Ref, last string, err error) {
	kept := most
	err = ids.Scan(ctx, func(page []lookup.Ref) {
		if refs = append(refs, page...); int64(len(refs))/2 > kept {
			sortRefs(refs)
			ids.Last = refs[most-1].ID
			refs = slices.DeleteFunc(refs, func(ref lookup.Ref) bool { return ref.ID > ids.Last })
			kept = int64(len(refs)) // one id may have any number of events
		}
	})
	return refs, ids.Last, err
}
