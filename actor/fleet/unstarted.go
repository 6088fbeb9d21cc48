package fleet

import (
	"slices"

	"github.com/quorate/quorate/internal/storehook"
	"github.com/quorate/quorate/store"
)

// noState is in the History of an execution that goes on or ends without its first event, until a
// handler gets its state.
const noState = "quorate_no_state"

func markNoState(x *store.Execution) {
	_ = x.History.Set(noState, true) // a constant always fits
}

// hasNoState also looks at the state, since a release that does not know the mark leaves it.
func hasNoState(x *store.Execution) bool { return x.Context.Raw() == "{}" && x.History.Has(noState) }

// clearPlaceholder deals with an execution that was stored only to be suspended, once it is resumed and
// the fold leaves no event that could start it. It comes before the fold's own write, so that a crash in
// between repeats it.
func (t *task) clearPlaceholder(f *fold) error {
	x := f.commit.Execution
	// An event that does not start it changes nothing but the status, so its note is still there.
	isPlaceholder := t.state.Version > 0 && !hasStarted(t.state) && x.History.Has(unstartedAt)
	if !isPlaceholder || x.Status != store.StatusRunning || x.DefinitionID != t.q.name || x.ParentID != "" {
		return nil
	}
	creator, err := t.r.eventsOf(t.q.name, t.id).Find(t.r.ctx, func(e *store.InboxEntry) bool {
		return t.q.mayCreate(e) && !slices.ContainsFunc(f.events, func(taken *store.InboxEntry) bool { return taken.Seq == e.Seq })
	})
	if creator != nil || err != nil {
		return err
	}
	if isReusable(t.state) { // it has replaced an earlier run, whose labels and trace stay
		s := t.r.newStep(t.r.ctx, x.Clone())
		s.commit.Execution.History.Delete(unstartedAt)
		markNoState(s.commit.Execution)
		s.end(store.StatusCancelled, "discarded", "")
		f.commit.Execution, f.ran = s.commit.Execution, true
		return nil
	}
	switch removed, err := storehook.Uncreate(t.r.ctx, t.r.store.Sync(), t.state); {
	case err != nil:
		return err
	case !removed:
		return store.ErrConflict
	}
	t.state, f.ran = newExecution(t.q.name, t.id), false
	return nil
}
