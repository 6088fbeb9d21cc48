package control

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
)

// CheckedChildren is how many of the oldest running children are checked at a time.
const CheckedChildren = 10

// childPage is how many children are checked per request when a whole family is checked.
const childPage = 500

// reportOldestEnds sends a parent the ends that it has missed of its oldest children. It stops at the first batch of
// [CheckedChildren] children without a missed end.
func (o Operator) reportOldestEnds(ctx context.Context, x *store.Execution) error {
	s := effects.New(ctx, o.Store.Sync(), x)
	for after := int64(0); s.Running() > 0; {
		running, err := s.Family.FirstRunning(after, CheckedChildren, nil)
		if err != nil {
			return err
		}
		ends, err := o.Unreported(ctx, x, running)
		if len(ends) == 0 {
			return err
		}
		for _, end := range ends {
			if err := o.sendEnd(ctx, x, end); err != nil {
				return err
			}
		}
		after = running[len(running)-1].Position
	}
	return nil
}

// reportAllEnds sends a parent all the ends that it has missed. Batched requests rule out the children that are
// running, are queued or have reported, so only the few others need requests of their own.
func (o Operator) reportAllEnds(ctx context.Context, x *store.Execution) (sentAny bool, _ error) {
	s := effects.New(ctx, o.Store.Sync(), x)
	if s.Running() == 0 {
		return false, nil
	}
	hasReported := make(map[string]bool)
	err := o.visitEventsOf(ctx, x.DefinitionID, []string{x.ID}, func(e *store.InboxEntry) {
		hasReported[record.EndedChild(&e.Event)] = true
	})
	if err != nil {
		return false, err
	}
	for after := int64(0); ; {
		page, err := s.Family.FirstRunning(after, childPage, nil)
		if len(page) == 0 {
			return sentAny, err
		}
		after = page[len(page)-1].Position
		page = slices.DeleteFunc(page, func(row store.ChildRow) bool { return hasReported[row.ID] })
		page, err = o.withoutUnfinished(ctx, page)
		if err != nil {
			return sentAny, err
		}
		page, err = o.withoutQueued(ctx, page)
		if err != nil {
			return sentAny, err
		}
		for _, row := range page {
			sent, err := o.reportEnd(ctx, x, row)
			if err != nil {
				return sentAny, err
			}
			sentAny = sentAny || sent
		}
	}
}

// withoutUnfinished returns the children that have finished or are not stored.
func (o Operator) withoutUnfinished(ctx context.Context, children []store.ChildRow) (rest []store.ChildRow, _ error) {
	loads := process.LoadAll(ctx, o.Store, children, func(row store.ChildRow) string { return row.ID })
	for i, load := range loads {
		stored, err := load.Await(ctx)
		switch {
		case errors.Is(err, store.ErrNotFound):
			rest = append(rest, children[i])
		case errors.Is(err, store.ErrInvalidData):
			// A child that cannot be read has not ended.
		case err != nil:
			return nil, err
		case stored.Status.Finished():
			rest = append(rest, children[i])
		}
	}
	return rest, nil
}

// withoutQueued returns the children for which no start waits.
func (o Operator) withoutQueued(ctx context.Context, children []store.ChildRow) ([]store.ChildRow, error) {
	byDefinition := make(map[string][]string)
	for _, row := range children {
		definition := row.Child.RootPath
		byDefinition[definition] = append(byDefinition[definition], row.ID)
	}
	isQueued := make(map[string]bool)
	for definition, ids := range byDefinition {
		err := o.visitEventsOf(ctx, definition, ids, func(e *store.InboxEntry) {
			if record.StartsChild(e) {
				isQueued[e.ExecutionID] = true
			}
		})
		if err != nil {
			return nil, err
		}
	}
	return slices.DeleteFunc(children, func(row store.ChildRow) bool { return isQueued[row.ID] }), nil
}

// visitEventsOf reads the events that wait for some executions of a definition.
func (o Operator) visitEventsOf(ctx context.Context, definition string, ids []string, visit func(*store.InboxEntry)) error {
	refs, err := lookup.OfMany{Store: o.Store.Sync(), Definition: definition, IDs: ids}.Find(ctx)
	if err != nil {
		return err
	}
	return o.VisitEntries(ctx, refs, visit)
}

// reportEnd sends the parent x the end of one child, if x has missed it.
func (o Operator) reportEnd(ctx context.Context, x *store.Execution, child store.ChildRow) (sent bool, _ error) {
	ends, err := o.Unreported(ctx, x, []store.ChildRow{child})
	if len(ends) == 0 {
		return false, err
	}
	// The parent runs meanwhile. It may have handled the end, and given the id to another child.
	now, err := o.loadOrNil(ctx, x.ID)
	if now == nil {
		return false, err
	}
	next, err := effects.New(ctx, o.Store.Sync(), now).Family.FirstRunning(child.Position-1, 1, nil)
	isAwaited := len(next) == 1 && next[0].ID == child.ID && next[0].Child.Key == child.Child.Key
	if !isAwaited {
		return false, err
	}
	return true, o.sendEnd(ctx, x, ends[0])
}

// sendEnd sends the parent x the end of a child. The parent ignores an end that it already knows.
func (o Operator) sendEnd(ctx context.Context, x *store.Execution, end record.Child) error {
	return overtime.Submit(ctx, func() *actor.DoneFuture {
		return o.Send(ctx, time.Time{}, "", x.DefinitionID, x.ID, record.ChildPrefix+end.Definition, end)
	})
}
