package fleet

import (
	"context"
	"maps"
	"math"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// countWithoutLabelHolders is [store.Store.Count], but omits the rows that only hold the labels of parked jobs.
func (f *Fleet) countWithoutLabelHolders(ctx context.Context, q store.ListQuery) (store.Count, error) {
	n, err := f.store.Count(ctx, q).Await(ctx)
	mayIncludeHolders := q.Status == nil || slices.Contains(q.Status, store.StatusRunning)
	// A cursor is valid only with its own filters, so the holders behind it cannot be listed.
	if err != nil || n.N == 0 || !mayIncludeHolders || q.Cursor != "" {
		return n, err
	}
	holders, err := f.countLabelHolders(ctx, q)
	if err != nil || holders == 0 {
		return n, err
	}
	if n.More { // They have used up a part of the limit.
		q.Limit += min(holders, math.MaxInt32-q.Limit)
		n, err = f.store.Count(ctx, q).Await(ctx)
	}
	n.N = max(0, n.N-holders)
	return n, err
}

// countLabelHolders counts those that q selects. It reads only definitions of jobs, which have hardly any other running rows.
func (f *Fleet) countLabelHolders(ctx context.Context, q store.ListQuery) (n int, _ error) {
	names, err := f.knownJobs(ctx, q.DefinitionID)
	if err != nil {
		return 0, err
	}
	var lists []store.ListQuery
	for _, name := range names {
		q.DefinitionID, q.Status, q.Limit = name, []store.Status{store.StatusRunning}, 1000
		lists = append(lists, q)
	}
	for len(lists) > 0 {
		pages, _, err := hidden.Of(f.store.Sync()).ListAndCount(ctx, q.Consistency, lists, nil)
		if err != nil {
			return 0, err
		}
		var rest []store.ListQuery
		for i, page := range pages {
			n += len(slices.DeleteFunc(page.Items, func(it store.Summary) bool { return !record.IsLabelHolder(&it) }))
			if lists[i].Cursor = page.Next; page.Next != "" {
				rest = append(rest, lists[i])
			}
		}
		lists = rest
	}
	return n, nil
}

// knownJobs returns the named definition if it is a job, or for "" the jobs that this process defines.
func (f *Fleet) knownJobs(ctx context.Context, named string) (names []string, _ error) {
	if named != "" && !f.process.Defines(named) {
		d, err := f.control.DefinitionOf(ctx, named)
		if err != nil || !d.IsJob {
			return nil, err
		}
		return []string{named}, nil
	}
	f.mu.Lock()
	all := slices.Sorted(maps.Keys(f.definitions))
	f.mu.Unlock()
	return slices.DeleteFunc(all, func(name string) bool {
		return named != "" && name != named || !f.process.Rules(name).Job
	}), nil
}
