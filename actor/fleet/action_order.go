package fleet

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/ancestry"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// endAncestorsFirst cancels or terminates a list one generation at a time, so that no run in it takes a fallback for a child.
// waiting holds the executions of the list that are queued.
func (f *Fleet) endAncestorsFirst(ctx context.Context, a Action, found []store.Summary, waiting map[string]*queued.Execution) (ended int, _ error) {
	waiters := make([][]string, len(found))
	for i, it := range found {
		if q := waiting[it.ID]; q != nil {
			waiters[i] = record.WaitersIn(&q.First.Event)
		} else if it.ParentID != "" {
			waiters[i] = []string{it.ParentID}
		}
	}
	tree, err := ancestry.Read(ctx, f.control, slices.Concat(waiters...))
	if err != nil {
		return 0, err
	}
	generations := make([][]store.Summary, len(tree.Generations)+1)
	for i, it := range found {
		depth := tree.DepthBelow(waiters[i])
		generations[depth] = append(generations[depth], it)
	}
	patience := ancestry.PatienceWithin(ctx)
	for depth, generation := range generations {
		n, err := f.doEach(ctx, a, generation, waiting, f.control)
		ended += n
		if err == nil && a == ActionCancel && depth < len(tree.Generations) {
			err = ancestry.AwaitCancellations(ctx, f.control, tree.Generations[depth], patience.Deadline())
		}
		if err != nil {
			return ended, err
		}
	}
	return ended, nil
}
