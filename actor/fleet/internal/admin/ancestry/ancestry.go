// Package ancestry puts the cancellation of related executions in order.
//
// A run sees a cancelled child, or a cancelled call, as an ordinary error, and may react with a fallback. So whoever cancels
// both must cancel the run first. In this package, an ancestor is an unfinished parent or calling run, at any depth.
package ancestry

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store"
)

// longestWait is how long a worker is given to handle a request to cancel. A worker that takes longer has at least read the
// request by then, and handles it before the end of a child.
const longestWait = 5 * time.Second

// WaitLimit bounds the waits of one cancellation. Its cutoff is zero if the caller has no deadline.
type WaitLimit struct{ cutoff time.Time }

// WaitLimitWithin returns a limit that ends all waits before the context's deadline, so that busy workers do not make
// the cancellation fail.
func WaitLimitWithin(ctx context.Context) WaitLimit {
	deadline, hasDeadline := ctx.Deadline()
	if !hasDeadline {
		return WaitLimit{}
	}
	reserve := min(time.Until(deadline)/2, longestWait)
	return WaitLimit{cutoff: deadline.Add(-reserve)}
}

// Deadline returns until when to wait for a request that is stored now.
func (p WaitLimit) Deadline() time.Time {
	deadline := time.Now().Add(longestWait)
	if !p.cutoff.IsZero() && p.cutoff.Before(deadline) {
		return p.cutoff
	}
	return deadline
}

// Tree holds the ancestors of some executions.
type Tree struct {
	// Generations holds the ancestors' ids. Each ancestor is in a later generation than its own ancestors.
	Generations [][]string

	waiters map[string][]string
	depths  map[string]int
}

// Read returns the unfinished executions among ids, together with their ancestors.
func Read(ctx context.Context, o control.Operator, ids []string) (*Tree, error) {
	t := &Tree{waiters: make(map[string][]string), depths: make(map[string]int)}
	for len(ids) > 0 {
		open, err := loadOpen(ctx, o, ids)
		if err != nil {
			return nil, err
		}
		ids = nil
		for id, x := range open {
			t.waiters[id] = record.WaitersOf(x)
			ids = append(ids, t.waiters[id]...)
		}
		ids = slices.DeleteFunc(ids, t.has)
	}
	for _, id := range slices.Sorted(maps.Keys(t.waiters)) {
		depth := t.depthOf(id)
		for len(t.Generations) <= depth {
			t.Generations = append(t.Generations, nil)
		}
		t.Generations[depth] = append(t.Generations[depth], id)
	}
	return t, nil
}

func (t *Tree) has(id string) bool {
	_, found := t.waiters[id]
	return found
}

// DepthBelow returns the generation of an execution whose parent and callers are waiters.
func (t *Tree) DepthBelow(waiters []string) (depth int) {
	for _, id := range waiters {
		if t.has(id) {
			depth = max(depth, t.depthOf(id)+1)
		}
	}
	return depth
}

// AnyAbove reports whether any of ids is an ancestor of an execution whose parent and callers are waiters.
func (t *Tree) AnyAbove(waiters []string, ids map[string]bool) bool {
	seen := make(map[string]bool) // Runs may call each other.
	var reaches func(id string) bool
	reaches = func(id string) bool {
		if seen[id] {
			return false
		}
		seen[id] = true
		return ids[id] || slices.ContainsFunc(t.waiters[id], reaches)
	}
	return slices.ContainsFunc(waiters, reaches)
}

func (t *Tree) depthOf(id string) int {
	if _, isKnown := t.depths[id]; !isKnown {
		t.depths[id] = 0 // This ends the recursion if runs call each other.
		t.depths[id] = t.DepthBelow(t.waiters[id])
	}
	return t.depths[id]
}

// loadOpen returns the readable, unfinished executions among ids.
func loadOpen(ctx context.Context, o control.Operator, ids []string) (map[string]*store.Execution, error) {
	ids = slices.Compact(slices.Sorted(slices.Values(ids)))
	open := make(map[string]*store.Execution)
	for _, load := range process.LoadAll(ctx, o.Store, ids, func(id string) string { return id }) {
		switch x, err := load.Await(ctx); {
		case errors.Is(err, store.ErrNotFound), errors.Is(err, store.ErrInvalidData), errors.Is(err, store.ErrInvalid):
		case err != nil:
			return nil, err
		case !x.Status.Finished():
			open[x.ID] = x
		}
	}
	return open, nil
}

// AskedToCancel returns the unfinished executions among ids that have a request to cancel in the inbox.
func AskedToCancel(ctx context.Context, o control.Operator, ids []string) (map[string]*store.Execution, error) {
	requests, err := tables.Inbox{Store: o.Store.Sync()}.CancelsAt(ctx, ids)
	if err != nil {
		return nil, err
	}
	var receivers []string
	for _, e := range requests {
		receivers = append(receivers, e.ExecutionID)
	}
	open, err := loadOpen(ctx, o, receivers)
	asked := make(map[string]*store.Execution)
	for _, e := range requests {
		x := open[e.ExecutionID]
		if x == nil || x.DefinitionID != e.DefinitionID {
			continue
		}
		if parent, _ := record.ParentOf(x); lifecycle.IsCancelRequest(&e) && record.Cancels(&e.Event, parent) {
			asked[x.ID] = x
		}
	}
	return asked, err
}

// AwaitCancellations waits until the executions among ids have seen their requests to cancel, or until the deadline. Storing
// the request is not enough, because a worker learns of a child's end in its own process sooner than it reads the inbox.
// It does not wait for a definition that is paused or has no worker.
func AwaitCancellations(ctx context.Context, o control.Operator, ids []string, deadline time.Time) error {
	const firstPause, longestPause = 10 * time.Millisecond, 250 * time.Millisecond
	isServed := make(map[string]bool)
	for pause := firstPause; time.Now().Before(deadline); pause = min(2*pause, longestPause) {
		asked, err := AskedToCancel(ctx, o, ids)
		if err != nil {
			return err
		}
		ids = nil
		for id, x := range asked {
			if _, isKnown := isServed[x.DefinitionID]; !isKnown {
				d, err := o.DefinitionOf(ctx, x.DefinitionID)
				if err != nil {
					return err
				}
				isServed[x.DefinitionID] = d.HasWorkers && !d.IsPaused
			}
			if h, _, _ := runlog.HeaderOf(x); isServed[x.DefinitionID] && !h.Cancelled {
				ids = append(ids, id)
			}
		}
		if len(ids) == 0 {
			break
		}
		if !retry.Sleep(ctx, min(pause, time.Until(deadline))) {
			return context.Cause(ctx)
		}
	}
	return nil
}
