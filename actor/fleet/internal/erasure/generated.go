package erasure

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// reportGeneratedIDs warns, once per process, if the database may hold work at generated ids, which no customer's
// prefix matches. Only the input shows whose work that is, so a successful erasure may still have left some of a
// customer's data.
func (e *Erasure) reportGeneratedIDs(ctx context.Context) {
	if e.GeneratedReported.Load() {
		return
	}
	isRuledOut := !e.mayHaveGeneratedIDs(ctx)
	if isRuledOut || e.GeneratedReported.Swap(true) {
		return
	}
	e.Log.Warn("fleet: an erasure by prefix does not find the jobs and runs whose ids are from Enqueue without Under, or from NewID; " +
		"look for them by their input in the view quorate_jobs, and erase them by their ids")
	if e.Unreached != nil {
		e.Unreached()
	}
}

// mayHaveGeneratedIDs reports whether work may be stored at generated ids. It returns true if it cannot find out.
func (e *Erasure) mayHaveGeneratedIDs(ctx context.Context) bool {
	// A generated id begins with the time, whose first two digits stay the same for decades. A few ids of children
	// begin with the same digits by chance.
	const mostRead = 1000
	s, example := e.Store.Sync(), store.NewID()
	prefix := example[:2]
	isGenerated := func(it store.Summary) bool { return it.ParentID == "" && len(it.ID) == len(example) }
	stored, err := s.List(ctx, store.ListQuery{IDPrefix: prefix, Limit: mostRead})
	if err != nil || stored.Next != "" || slices.ContainsFunc(stored.Items, isGenerated) {
		return true
	}
	keys, err := tables.Jobs{Store: s}.WithPrefix(ctx, prefix, 1)
	return err != nil || len(keys[tables.AmongStarts]) > 0
}
