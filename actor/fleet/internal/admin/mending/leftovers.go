package mending

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/store"
)

// A failed run leaves executions at ids that it has chosen: children, and runs that it has begun by a call. A second
// try would find those ids taken, or get outcomes that have been compensated since. So a restart deletes them.
// Their children at generated ids go with them, since no erasure would find those any more.

// offspring is a child or a call.
type startedWork struct {
	id string
	// mark is that of a child at a chosen id, and call the id of a call. A child at a generated id has neither.
	token, call string
	// losesStarter tells that the restart deletes the execution that has begun it.
	losesStarter bool
}

// isOwn reports whether x is what its maker has begun, and nobody else's.
func (o startedWork) isOwn(x *store.Execution, starter string) bool {
	if o.call != "" {
		return record.ServesOnly(x, o.call)
	}
	return x.ParentID == starter && record.HasChildToken(x, o.token)
}

// mustBeDeleted reports whether x would be in the way of a second try that chooses the same id, or would be left without a parent.
func (o startedWork) mustBeDeleted(x *store.Execution) bool {
	if o.token == "" && o.call == "" {
		return o.losesStarter
	}
	return !record.IsReusable(x)
}

// leftovers is the search for such executions.
type leftovers struct {
	Mender
	seen map[string]bool
	// finished has each execution behind its own offspring, so deletions that are cut short can be repeated.
	finished []store.Summary
	// running is a child that has to go and has not ended, or "".
	running string
	// opaque is a descendant whose own offspring cannot all be found, or "". It is gone, or has continued as new.
	opaque string
}

// findLeftovers goes through all that descends from a failed try.
func (m Mender) findLeftovers(ctx context.Context, x *store.Execution, run *Run) (*leftovers, error) {
	l := &leftovers{Mender: m, seen: map[string]bool{x.ID: true}}
	all, err := l.workStartedBy(ctx, x, run)
	if err != nil {
		return nil, err
	}
	// The second try does not repeat the children of earlier rounds. The journal lacks those.
	begun := make(map[string]bool)
	for _, e := range run.Entries {
		begun[e.Child] = true
	}
	all = slices.DeleteFunc(all, func(o startedWork) bool { return !begun[o.id] })
	return l, l.search(ctx, x, all)
}

// workStartedBy takes a nil run for an execution without a journal.
func (l *leftovers) workStartedBy(ctx context.Context, starter *store.Execution, run *Run) ([]startedWork, error) {
	family := effects.NewFamily(ctx, l.Store.Sync(), starter)
	children, err := family.All(nil)
	if err != nil {
		return nil, err
	}
	var all []startedWork
	for _, row := range children {
		all = append(all, startedWork{id: row.ID, token: row.Child.Key})
	}
	if run == nil {
		return all, nil
	}
	for _, e := range run.Entries {
		if e.Kind == runlog.Call && e.Event != "" {
			all = append(all, startedWork{id: e.Child, call: e.Event})
		}
	}
	return all, nil
}

// search visits those of a maker's offspring that are still its own.
func (l *leftovers) search(ctx context.Context, starter *store.Execution, all []startedWork) error {
	for some := range slices.Chunk(all, batch) {
		for i, load := range process.LoadAll(ctx, l.Store, some, func(o startedWork) string { return o.id }) {
			x, err := load.Await(ctx)
			switch {
			case errors.Is(err, store.ErrNotFound):
				l.opaque = some[i].id
			case err != nil:
				return err
			case some[i].isOwn(x, starter.ID) && !l.seen[x.ID]:
				if err := l.visit(ctx, some[i], x); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (l *leftovers) visit(ctx context.Context, o startedWork, x *store.Execution) error {
	l.seen[x.ID] = true
	if o.call != "" && !x.Status.Finished() { // the second try joins it
		return nil
	}
	run, err := l.ReadRun(ctx, x)
	if err != nil {
		return err
	}
	if run != nil && len(run.Entries) > 0 && runlog.HasContinued(run.Entries[0]) {
		l.opaque = x.ID
	}
	below, err := l.workStartedBy(ctx, x, run)
	if err != nil {
		return err
	}
	isDeleted := o.mustBeDeleted(x)
	for i := range below {
		below[i].losesStarter = isDeleted
	}
	if err := l.search(ctx, x, below); err != nil {
		return err
	}
	switch {
	case !isDeleted:
	case x.Status.Finished():
		l.finished = append(l.finished, store.Summary{ID: x.ID, DefinitionID: x.DefinitionID, Version: x.Version})
	default:
		l.running = x.ID
	}
	return nil
}

// findUnhandled returns an event of the application that would be deleted with one of those that have finished, or nil.
func (l *leftovers) findUnhandled(ctx context.Context) (*store.InboxEntry, error) {
	for some := range slices.Chunk(l.finished, batch) {
		ids := make(map[string][]string)
		for _, it := range some {
			ids[it.DefinitionID] = append(ids[it.DefinitionID], it.ID)
		}
		for _, definition := range slices.Sorted(maps.Keys(ids)) {
			refs, err := lookup.OfMany{Store: l.Store.Sync(), Definition: definition, IDs: ids[definition]}.Find(ctx)
			if err != nil {
				return nil, err
			}
			var found *store.InboxEntry
			err = l.VisitEntries(ctx, refs, func(e *store.InboxEntry) {
				if found == nil && isFromApplication(e) {
					found = e
				}
			})
			if found != nil || err != nil {
				return found, err
			}
		}
	}
	return nil, nil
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
