package actor

import (
	"context"
	"hash/maphash"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/keys"
	"github.com/quorate/quorate/store"
)

// A commit can move a record to the newest end of a list by time. Oldest first, a visited record then comes up again.
// Newest first, an unvisited one gets behind the cursor. The database does not keep a record's earlier position, so a
// walk by time remembers what it has visited. Newest first, it also goes over the records that changed during the walk.
// A walk by a sorted key remembers in the same way, because its loop may change the key.

// maxRemembered bounds the memory of a walk by time, to less than 40 MB.
const maxRemembered = 1 << 20

// commitLag is how much older than a list the time of a commit may be that the list did not see. That time is taken
// before the commit is queued, and possibly on another machine.
const commitLag = time.Minute

// walk yields the items of all pages, each record once. If it cannot go on, the last item has only the error.
func (rs *recordSet) walk(ctx context.Context, q store.ListQuery, yield func(loadedItem) bool) {
	selections, _ := keys.SelectAll(rs.definition, q.Labels, q.From, q.Before) // The list reports an invalid query.
	if q.NewestFirst || hasTimeFilter(q) || slices.ContainsFunc(selections, keys.Orders) {
		newTimeWalk(rs, maxRemembered).run(ctx, q, yield)
	} else {
		rs.eachPage(ctx, q, yield)
	}
}

func hasTimeFilter(q store.ListQuery) bool {
	return !q.MovedSince.IsZero() || !q.NotMovedSince.IsZero() || !q.FinishedBefore.IsZero()
}

// eachPage yields the items of all pages. It returns the number of pages, or 0 if it has not reached their end.
func (rs *recordSet) eachPage(ctx context.Context, q store.ListQuery, yield func(loadedItem) bool) int {
	for pages := 1; ; pages++ {
		page, err := rs.list(ctx, q).Await(ctx)
		if err != nil {
			yield(loadedItem{err: err})
			return 0
		}
		for _, item := range page.items {
			if !yield(item) {
				return 0
			}
		}
		if page.next == "" {
			return pages
		}
		q.Cursor = page.next
	}
}

// timeWalk is a walk over records that are ordered by time, or by a key.
type timeWalk struct {
	set      *recordSet
	began    time.Time
	seed     maphash.Seed
	visited  map[uint64]struct{} // the hashes of ids, which may be long
	capacity int
	isFull   bool // a visited record is missing from visited
}

func newTimeWalk(rs *recordSet, capacity int) *timeWalk {
	w := &timeWalk{set: rs, seed: maphash.MakeSeed(), visited: make(map[uint64]struct{}), capacity: capacity}
	w.began = w.now()
	return w
}

// now returns the time by the clock that stamps the commits.
func (w *timeWalk) now() time.Time { return clock.Now(w.set.s.st.Engine()) }

func (w *timeWalk) run(ctx context.Context, q store.ListQuery, yield func(loadedItem) bool) {
	earliest := q.MovedSince
	if q.Cursor != "" { // What changed earlier and is behind the cursor belongs to the caller's earlier pages.
		earliest = later(earliest, w.began)
	}
	for isRepeat := false; ; isRepeat = true {
		passBegan, hasYielded := w.now(), false
		pages := w.set.eachPage(ctx, q, func(item loadedItem) bool {
			if item.listed == nil {
				return yield(item)
			}
			if isRepeat && !w.mayHaveMissed(item.listed) {
				return true
			}
			isNew, err := w.visit(item.listed)
			if err != nil {
				yield(loadedItem{err: err})
				return false
			}
			hasYielded = hasYielded || isNew
			return !isNew || yield(item)
		})
		// A single page is read before the loop can change anything.
		if !q.NewestFirst || pages <= 1 || !hasYielded {
			return
		}
		q.Cursor, q.MovedSince = "", later(earliest, passBegan.Add(-commitLag))
	}
}

// mayHaveMissed reports whether a record existed when the walk began, and has changed since its creation. A loop that
// creates records would never end if the walk went back for those too.
func (w *timeWalk) mayHaveMissed(it *store.Summary) bool {
	return !it.CreatedAt.After(w.began) && it.MovedAt.After(it.CreatedAt)
}

// visit remembers a record, and reports whether this is its first visit. It fails if it cannot tell.
func (w *timeWalk) visit(it *store.Summary) (isNew bool, err error) {
	hash := maphash.String(w.seed, it.ID)
	if _, found := w.visited[hash]; found {
		return false, nil
	}
	if len(w.visited) < w.capacity {
		w.visited[hash] = struct{}{}
		return true, nil
	}
	if w.isFull && it.MovedAt.After(w.began) && it.MovedAt.After(it.CreatedAt) {
		return false, &store.InvalidError{Field: "query", Reason: "is ordered by time or key, and selects too many records to visit each once while they change; narrow it, or order it by id"}
	}
	w.isFull = true
	return true, nil
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
