package fanout

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/ops/selection"
	"github.com/quorate/quorate/actor/fleet/internal/report/standing"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// This file finds the children. One that has not begun, such as a job that has not ended, has no execution to list. A
// list of queued executions would go through the whole backlog, so those are taken from what the parent has noted.

func newRow(it store.Summary, depth int) Row {
	r := Row{Summary: it, Depth: depth, Standing: selection.Listed(&it)}
	r.Error = cmp.Or(r.Standing.At.Error, it.Error)
	if record.IsHalted(&it) {
		r.Standing.Phase = record.Halted.String()
	}
	return r
}

// readChildren returns up to bound stored children and as many queued ones, and whether there are others. parent may be nil.
func readChildren(ctx context.Context, f *fleet.Fleet, id string, parent *store.Execution, bound int) (children []Row, partial bool, err error) {
	// In this order, a child that begins meanwhile is not missed.
	awaited, moreAwaited, err := readAwaited(ctx, f.Store().Sync(), parent, bound)
	if err != nil {
		return nil, false, err
	}
	stored, moreStored, err := f.Find(ctx, store.ListQuery{ParentID: id}, bound)
	if err != nil {
		return nil, false, err
	}
	isStored := make(map[string]bool, len(stored))
	for _, it := range stored {
		isStored[it.ID] = true
		children = append(children, newRow(it, 0))
	}
	for _, row := range awaited {
		mayBeUnread := moreStored && row.ID > stored[len(stored)-1].ID // the list goes by id
		if !isStored[row.ID] && !mayBeUnread {
			children = append(children, newRow(store.Summary{ID: row.ID, DefinitionID: row.Child.RootPath, Status: fleet.StatusQueued, ParentID: id}, 0))
		}
	}
	return children, moreAwaited || moreStored, nil
}

// readAwaited returns up to bound children of whose end a parent has not heard, and whether there are others. A parent that
// has finished hears of no end, so its notes say nothing.
func readAwaited(ctx context.Context, s *store.Store, parent *store.Execution, bound int) (awaited []store.ChildRow, more bool, _ error) {
	if parent == nil || parent.Status.Finished() {
		return nil, false, nil
	}
	// The parent's own JSON has the children while they are few, and the latest changes afterwards.
	isInline := make(map[string]bool)
	for _, id := range parent.Children.Keys() {
		var child store.Child
		if _, err := parent.Children.Get(id, &child); err != nil {
			continue // another service may keep something else there
		}
		isInline[id] = true
		if !child.Finished {
			awaited = append(awaited, store.ChildRow{ID: id, Child: child})
		}
	}
	last := record.ChildRows.Of(parent) // rows beyond it are left from an earlier parent with this id
	for q := (store.ChildQuery{ParentID: parent.ID, Running: true}); q.After < last && len(awaited) <= bound; {
		rows, err := s.Children(ctx, q)
		if err != nil {
			return nil, false, err
		}
		if len(rows) == 0 {
			break
		}
		q.After = rows[len(rows)-1].Position
		awaited = append(awaited, slices.DeleteFunc(rows, func(row store.ChildRow) bool { return row.Position > last || isInline[row.ID] })...)
	}
	return awaited[:min(len(awaited), bound)], len(awaited) > bound, nil
}

// markStates gives the children the states that other lists display.
func markStates(ctx context.Context, s *store.Store, children []Row) error {
	var queued []store.Summary
	served := standing.Served{Store: s}
	for i, child := range children {
		if err := served.CorrectStep(ctx, child.DefinitionID, &children[i].Standing.At); err != nil {
			return err
		}
		if child.Status == fleet.StatusQueued {
			queued = append(queued, child.Summary)
		}
	}
	states, err := standing.StatesAt(ctx, s, queued)
	for i, child := range children {
		if own := states[child.ID]; len(own) > 0 && child.Standing.Phase == "" {
			children[i].Standing.Phase = string(own[0])
		}
	}
	return err
}

// These bound the search for starts that have failed.
const (
	mostDefinitions = 5
	mostFailed      = 1000 // parked events of each definition, and as many that are retried
)

// markFailedStarts tells the children that are parked or retried before their first commit, which only their events show.
func markFailedStarts(ctx context.Context, s *store.Store, children []Row) error {
	candidates := make(map[string]*Row)
	var definitions []string
	for i := range children {
		child := &children[i]
		// A child whose start is parked is stored as running. A run that has a position has begun.
		mayBeUnbegun := child.Status == fleet.StatusQueued || child.Status == store.StatusRunning && child.Standing.At.State == ""
		if !mayBeUnbegun {
			continue
		}
		candidates[child.ID] = child
		if len(definitions) < mostDefinitions && !slices.Contains(definitions, child.DefinitionID) {
			definitions = append(definitions, child.DefinitionID)
		}
	}
	for _, definition := range definitions {
		retried, errRetried := failedEvents(ctx, s, definition, true)
		parked, errParked := failedEvents(ctx, s, definition, false)
		if err := errors.Join(errRetried, errParked); err != nil {
			return err
		}
		for _, e := range slices.Concat(retried, parked) {
			child := candidates[e.ExecutionID]
			if child != nil && record.StartsChild(&e) {
				child.markFailedStart(&e)
			}
		}
	}
	return nil
}

func (r *Row) markFailedStart(start *store.InboxEntry) {
	r.Status = fleet.StatusQueued
	r.Standing = selection.Standing{Status: fleet.StatusQueued, Phase: string(fleet.JobRetrying)}
	if start.Parked {
		r.Standing.Phase = string(fleet.JobParked)
	}
	r.Error, _ = inboxrow.SplitNote(start.Error)
}

func failedEvents(ctx context.Context, s *store.Store, definition string, retrying bool) (events []store.InboxEntry, _ error) {
	groups, _, err := tables.Inbox{Store: s}.FailedEvents(ctx, tables.FailedQuery{DefinitionID: definition, Retrying: retrying, Limit: mostFailed})
	if err != nil {
		return nil, err
	}
	for seqs := range slices.Chunk(selection.Seqs(groups), 250) {
		some, err := s.Inbox(ctx, store.InboxQuery{Parked: !retrying, Seqs: seqs, Limit: len(seqs)})
		if err != nil {
			return nil, err
		}
		events = append(events, some...)
	}
	return events, nil
}
