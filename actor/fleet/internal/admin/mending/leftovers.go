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

// A failed run leaves executions at ids that it has chosen: its children, and runs that it has started with a call.
// After a restart, the run would find those ids taken, or get outcomes that have since been compensated. So a restart
// deletes these executions. It also deletes their children at generated ids, which no erasure could find afterwards.

// startedWork is a child that an execution has spawned, or a call that it has sent. That execution is its starter.
type startedWork struct {
	id string
	// token identifies a child at a chosen id, and call is the id of a call. A child at a generated id has neither.
	token, call string
	// losesStarter is true if the restart deletes the starter.
	losesStarter bool
}

// isOwn reports whether x is the execution that starter has started, and serves nobody else.
func (o startedWork) isOwn(x *store.Execution, starter string) bool {
	if o.call != "" {
		return record.ServesOnly(x, o.call)
	}
	return x.ParentID == starter && record.HasChildToken(x, o.token)
}

// mustBeDeleted reports whether x would block a restarted run that chooses the same id, or would be left without a
// parent.
func (o startedWork) mustBeDeleted(x *store.Execution) bool {
	if o.token == "" && o.call == "" {
		return o.losesStarter
	}
	return !record.IsReusable(x)
}

// leftovers is the search for the executions that a restart must delete.
type leftovers struct {
	Mender
	seen map[string]bool
	// finished lists the executions to delete. Each comes after the work that it has started, so that an interrupted
	// deletion can be repeated.
	finished []store.Summary
	// running is the id of a child that must be deleted but has not ended, or "".
	running string
	// opaque is the id of a descendant whose started work cannot all be found, or "". That happens if the descendant is
	// gone, or has continued as new.
	opaque string
}

// findLeftovers searches all descendants of the failed run x.
func (m Mender) findLeftovers(ctx context.Context, x *store.Execution, run *Run) (*leftovers, error) {
	l := &leftovers{Mender: m, seen: map[string]bool{x.ID: true}}
	all, err := l.workStartedBy(ctx, x, run)
	if err != nil {
		return nil, err
	}
	// A restart does not repeat the children of earlier rounds, which are not in the journal.
	begun := make(map[string]bool)
	for _, e := range run.Entries {
		begun[e.Child] = true
	}
	all = slices.DeleteFunc(all, func(o startedWork) bool { return !begun[o.id] })
	return l, l.search(ctx, x, all)
}

// workStartedBy returns the children of starter, and the calls that it has sent. The calls are read from run, which is
// nil if starter has no journal.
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

// search loads the executions in all, and visits those that still belong to starter.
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
	if o.call != "" && !x.Status.Finished() { // the restarted run joins it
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

// findUnhandled returns an event of the application that would be deleted with an execution in l.finished, or nil.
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

// remove deletes the executions in l.finished.
func (l *leftovers) remove(ctx context.Context) error {
	for _, it := range l.finished {
		if err := l.Delete(ctx, it, true); err != nil && !errors.Is(err, store.ErrNotFound) {
			return fmt.Errorf("free the id %q for the second try: %w", it.ID, err)
		}
	}
	return nil
}
