package fleet

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/store"
)

// A child learns of its parent from its Start event. This file sees to it that the parent hears of
// the end also if that event is never handled.

// parentMeta is the name in an event's Meta of the execution that is to hear of the end.
const parentMeta = "parent"

type parent struct{ Definition, ID string }

// parentIn returns the parent that has sent an event, if it starts a child.
func parentIn(e *store.Event) (p parent, ok bool) {
	if e.Kind != Start || !e.Meta.Has(parentMeta) {
		return p, false
	}
	_, err := e.Meta.Get(parentMeta, &p)
	return p, err == nil && p.Definition != "" && p.ID != ""
}

func startsChild(e *store.InboxEntry) bool {
	_, ok := parentIn(&e.Event)
	return ok
}

// adopt gives an execution without a parent the one that an event names, if any. e may be nil.
func adopt(x *store.Execution, e *store.InboxEntry) {
	if e == nil || x.ParentID != "" {
		return
	}
	if p, ok := parentIn(&e.Event); ok {
		setParent(x, p)
	}
}

func setParent(x *store.Execution, p parent) {
	x.ParentID, x.ChildID = p.ID, x.ID
	_ = x.History.Set(parentDefinition, p.Definition) // which came from JSON
}

// findParent gives an execution its parent if its Start event is parked.
func (f *Fleet) findParent(ctx context.Context, x *store.Execution) error {
	if x.ParentID != "" || len(x.ID) != 32 || strings.Trim(x.ID, "0123456789abcdef") != "" { // not an id from Spawn
		return nil
	}
	start, err := f.eventsOf(x.DefinitionID, x.ID).FindLasting(ctx, startsChild)
	adopt(x, start)
	return err
}

// endOf returns what the parent of an execution that has finished is told.
func endOf(x *store.Execution) Child {
	c := Child{ID: x.ID, Definition: x.DefinitionID, Finished: true, Outcome: x.Outcome, Error: x.Error}
	if _, err := x.History.Get(resultOf, &c.Result); err != nil {
		c.Error = strings.TrimSpace(c.Error + "\nthe result cannot be read: " + err.Error())
	}
	return c
}

// tellParent sends the end of the execution to its parent, if it has one in a fleet.
func (s *step) tellParent() {
	x := s.commit.Execution
	var definition string
	if _, _ = x.History.Get(parentDefinition, &definition); definition != "" && x.ParentID != "" {
		s.send(time.Time{}, "", definition, x.ParentID, childKind+x.DefinitionID, endOf(x))
	}
}

const deletedOutcome = "deleted"

// delete removes an execution, and tells its parent if that has not been done.
func (f *Fleet) delete(ctx context.Context, it store.Summary) error {
	x, err := f.store.Load(ctx, it.ID).Await(ctx)
	if errors.Is(err, store.ErrInvalidData) {
		x, _, err = f.salvage(ctx, it.ID, err)
	}
	var end []store.Send
	if err == nil && (x.ParentID == "" || !x.Status.Finished()) {
		err = f.findParent(ctx, x)
		s := f.newStep(ctx, x)
		if !x.Status.Finished() {
			s.end(store.StatusCancelled, deletedOutcome, "")
		}
		s.tellParent()
		end = s.commit.Sends
	}
	if err != nil && !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalidData) {
		return err
	}
	err = untilKnown(ctx, func() error { return f.store.Sync().Delete(ctx, &store.Execution{ID: it.ID, Version: it.Version}) })
	if err != nil || len(end) == 0 {
		return err
	}
	ctx = context.WithoutCancel(ctx)
	if _, err := f.store.Send(ctx, end...).Await(ctx); err != nil {
		// Not wrapped: it must not read as "nothing has happened".
		return fmt.Errorf("the execution %q is deleted, but its parent may not have heard of that; resume %q: %v", it.ID, x.ParentID, err)
	}
	return nil
}

// unreported returns the ends of those children for which a parent waits in vain, since they were
// ended or deleted without the fleet.
func (f *Fleet) unreported(ctx context.Context, x *store.Execution, running []store.ChildRow) (ends []Child, err error) {
	for _, row := range running {
		definition := row.Child.RootPath
		child, err := f.store.Load(ctx, row.ID).Await(ctx)
		if errors.Is(err, store.ErrNotFound) {
			var start *store.InboxEntry
			if start, err = f.eventsOf(definition, row.ID).Find(ctx, startsChild); start != nil {
				continue
			} else if err == nil {
				child, err = f.store.Load(ctx, row.ID).Await(ctx) // it may have started meanwhile
			}
		}
		end := Child{ID: row.ID, Definition: definition, Finished: true, Outcome: deletedOutcome}
		switch {
		case errors.Is(err, store.ErrInvalidData), err == nil && !child.Status.Finished():
			continue
		case err == nil:
			end = endOf(child)
		case !errors.Is(err, store.ErrNotFound):
			return nil, err
		}
		sent, err := f.eventsOf(x.DefinitionID, x.ID).Find(ctx, func(e *store.InboxEntry) bool { return endedChild(&e.Event) == row.ID })
		if err != nil {
			return nil, err
		}
		if sent == nil {
			ends = append(ends, end)
		}
	}
	return ends, nil
}

// checkedChildren is how many of the oldest running children are checked at a time.
const checkedChildren = 10

// reportEnds sends a parent the ends that it has missed. It ignores those that it knows by then.
func (f *Fleet) reportEnds(ctx context.Context, x *store.Execution) error {
	s := f.newStep(ctx, x)
	for after := int64(0); s.Running() > 0; {
		running, err := s.family.firstRunning(after, checkedChildren, nil)
		if err != nil {
			return err
		}
		ends, err := f.unreported(ctx, x, running)
		if len(ends) == 0 {
			return err
		}
		for _, c := range ends {
			if _, err := f.Send(ctx, x.DefinitionID, x.ID, childKind+c.Definition, c).Await(ctx); err != nil {
				return err
			}
		}
		after = running[len(running)-1].Position
	}
	return nil
}
