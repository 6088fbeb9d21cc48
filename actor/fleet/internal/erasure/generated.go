package erasure

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// reportGeneratedIDs says once in a process that the database has work which no customer's prefix finds. Only its input tells
// whose that is, so an erasure that ends without an error may still have left some of a customer's data.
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

// mayHaveGeneratedIDs reports true also where the database does not tell.
func (e *Erasure) mayHaveGeneratedIDs(ctx context.Context) bool {
	// Such an id begins with the time, whose first two digits last for decades. A few ids of children have those by chance.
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
