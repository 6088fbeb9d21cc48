package mending

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
	"github.com/quorate/quorate/store"
)

// A failed run leaves executions at ids that it has chosen: children, and runs that it has begun by a call. A second
// try would find those ids taken, or get outcomes that have been compensated since. So a restart deletes them.

// offspring is a child or a call.
type offspring struct {
	id string
	// mark is that of a child at a chosen id, and call the id of a call. A child at a generated id has neither.
	mark, call string
}

// isOwn reports whether x is what its maker has begun, and nobody else's.
func (o offspring) isOwn(x *store.Execution, maker string) bool {
	if o.call != "" {
		return record.ServesOnly(x, o.call)
	}
	return x.ParentID == maker && record.HasMark(x, o.mark)
}

// holdsID reports whether x would be in the way of a second try that chooses the same id.
func (o offspring) holdsID(x *store.Execution) bool {
	return (o.mark != "" || o.call != "") && !record.IsReusable(x)
}

// leftovers is the search for such executions.
type leftovers struct {
	Mender
	seen map[string]bool
	// finished has each execution behind its own offspring, so deletions that are cut short can be repeated.
	finished []store.Summary
	// running is a child that holds its id and has not ended, or "".
	running string
}

// findLeftovers goes through all that descends from a run.
func (m Mender) findLeftovers(ctx context.Context, x *store.Execution, run *Run) (*leftovers, error) {
	l := &leftovers{Mender: m, seen: map[string]bool{x.ID: true}}
	return l, l.searchBelow(ctx, x, run)
}

// searchBelow takes a nil run for an execution without a journal.
func (l *leftovers) searchBelow(ctx context.Context, maker *store.Execution, run *Run) error {
	family := effects.NewFamily(ctx, l.Store.Sync(), maker)
	children, err := family.All(nil)
	if err != nil {
		return err
	}
	var all []offspring
	for _, row := range children {
		all = append(all, offspring{id: row.ID, mark: row.Child.Key})
	}
	if run != nil {
		for _, e := range run.Entries {
			if e.Kind == runlog.Call && e.Event != "" {
				all = append(all, offspring{id: e.Child, call: e.Event})
			}
		}
	}
	for some := range slices.Chunk(all, batch) {
		for i, load := range process.LoadAll(ctx, l.Store, some, func(o offspring) string { return o.id }) {
			x, err := load.Await(ctx)
			switch {
			case errors.Is(err, store.ErrNotFound):
			case err != nil:
				return err
			case some[i].isOwn(x, maker.ID) && !l.seen[x.ID]:
				if err := l.visit(ctx, some[i], x); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (l *leftovers) visit(ctx context.Context, o offspring, x *store.Execution) error {
	l.seen[x.ID] = true
	if o.call != "" && !x.Status.Finished() { // the second try joins it
		return nil
	}
	run, err := l.ReadRun(ctx, x)
	if err != nil {
		return err
	}
	if err := l.searchBelow(ctx, x, run); err != nil {
		return err
	}
	switch {
	case !o.holdsID(x):
	case x.Status.Finished():
		l.finished = append(l.finished, store.Summary{ID: x.ID, DefinitionID: x.DefinitionID, Version: x.Version})
	default:
		l.running = x.ID
	}
	return nil
}

// remove deletes those that have finished.
func (l *leftovers) remove(ctx context.Context) error {
	for _, it := range l.finished {
		if err := l.Delete(ctx, it, true); err != nil && !errors.Is(err, store.ErrNotFound) {
			return fmt.Errorf("free the id %q for the second try: %w", it.ID, err)
		}
	}
	return nil
}
