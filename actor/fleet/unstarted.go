package fleet

import (
	"slices"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/storehook"
	"github.com/quorate/quorate/store"
)

// clearPlaceholder deals with an execution that was stored only to be suspended, once it is resumed and
// the fold leaves no event that could start it. It comes before the fold's own write, so that a crash in
// between repeats it.
func (t *task) clearPlaceholder(f *fold) error {
	x := f.commit.Execution
	// An event that does not start it changes nothing but the status, so its note is still there.
	isPlaceholder := t.state.Version > 0 && !record.HasStarted(t.state) && record.IsPlaceholder(x)
	if !isPlaceholder || x.Status != store.StatusRunning || x.DefinitionID != t.q.name || x.ParentID != "" {
		return nil
	}
	creator, err := t.r.eventsOf(t.q.name, t.id).Find(t.r.ctx, func(e *store.InboxEntry) bool {
		return t.q.mayCreate(e) && !slices.ContainsFunc(f.events, func(taken *store.InboxEntry) bool { return taken.Seq == e.Seq })
	})
	if creator != nil || err != nil {
		return err
	}
	if record.IsReusable(t.state) { // it has replaced an earlier run, whose labels and trace stay
		s := t.r.newStep(t.r.ctx, x.Clone())
		record.Begin(s.commit.Execution)
		record.MarkNoState(s.commit.Execution)
		s.end(store.StatusCancelled, record.Discarded, "")
		f.commit.Execution, f.ran = s.commit.Execution, true
		return nil
	}
	switch removed, err := storehook.Uncreate(t.r.ctx, t.r.store.Sync(), t.state); {
	case err != nil:
		return err
	case !removed:
		return store.ErrConflict
	}
	t.state, f.ran = record.New(t.q.name, t.id), false
	return nil
}
