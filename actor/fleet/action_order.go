package fleet

import (
	"context"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/ancestry"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// endAncestorsFirst cancels or terminates a list one generation at a time, so that no run in it takes a fallback for a child.
// waiting holds the executions of the list that are queued.
func (f *Fleet) endAncestorsFirst(ctx context.Context, a Action, found []store.Summary, waiting map[string]*queued.Execution) (ended int, _ error) {
	ctx, release, err := f.outliveCaller(ctx, func(ids []string) (bool, error) {
		return slices.ContainsFunc(found, func(it store.Summary) bool { return slices.Contains(ids, it.ID) }), nil
	})
	if err != nil {
		return 0, err
	}
	defer release()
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
	waitLimit := ancestry.WaitLimitWithin(ctx)
	for depth, generation := range generations {
		operator := f.control
		operator.FollowsAncestors = ended > 0
		n, err := f.doEach(ctx, a, generation, waiting, operator)
		ended += n
		if err == nil && a == ActionCancel && depth < len(tree.Generations) {
			err = ancestry.AwaitCancellations(ctx, f.control, tree.Generations[depth], waitLimit.Deadline())
		}
		if err != nil {
			return ended, err
		}
	}
	return ended, nil
}

// outliveCaller returns the context for a cancellation. A job or step may cancel itself, or a run above it. That ends its
// context, and no further attempt would cancel the rest. In that case the result keeps only the deadline of ctx.
// selectsAny reports whether the cancellation includes one of some ids.
func (f *Fleet) outliveCaller(ctx context.Context, selectsAny func(ids []string) (bool, error)) (_ context.Context, release func(), _ error) {
	release = func() {}
	code := invoke.CodeOf(ctx)
	if code == nil {
		return ctx, release, nil
	}
	// A job is not stored until it ends, so only its start names its parent.
	own := append(record.WaitersIn(&code.Call.Event.Event), code.Work().ID)
	tree, err := ancestry.Read(ctx, f.control, own)
	if err != nil {
		return ctx, release, err
	}
	if endsCaller, err := selectsAny(append(own, slices.Concat(tree.Generations...)...)); err != nil || !endsCaller {
		return ctx, release, err
	}
	lasting := context.WithoutCancel(ctx)
	if deadline, hasDeadline := ctx.Deadline(); hasDeadline {
		lasting, release = context.WithDeadline(lasting, deadline)
	}
	return lasting, release, nil
}
