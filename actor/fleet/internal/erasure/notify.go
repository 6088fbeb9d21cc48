package erasure

import (
	"context"
	"errors"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
)

// notifyWaiters notifies the parents and calling runs that are not erased, and would otherwise wait for v forever. It
// runs before the removal, so a crash cannot lose the notification. The receivers ignore duplicates.
func (s *scan) notifyWaiters(ctx context.Context, v *candidate) error {
	var children []*store.Execution
	var sends []store.Send
	awaited := slices.DeleteFunc(slices.Clone(v.events), func(e event) bool { return !e.called && (e.parent == "" || s.covers(e.parent)) })
	err := s.visitEntries(ctx, awaited, func(e *store.InboxEntry) {
		x := record.New(e.DefinitionID, v.id)
		record.SetParentFromStart(x, e)
		children, sends = append(children, x), append(sends, replies.LoseCall(&e.Event)...)
	})
	if err != nil {
		return err
	}
	// The execution is read after the events, since a run notes a call when it takes the call's event.
	isRemoved := v.isRemovedWhole() || v.occupied
	if isRemoved && (len(awaited) > 0 || s.isAwaited(v)) {
		if x, err := s.Store.Load(ctx, v.id).Await(ctx); err == nil {
			sends = append(sends, replies.LoseCallers(x)...)
			if !x.Status.Finished() {
				children = append(children, x)
			}
		} else if !errors.Is(err, store.ErrNotFound) && !errors.Is(err, store.ErrInvalidData) {
			return err
		}
	}
	for _, x := range children {
		p, ok := record.ParentOf(x)
		if !ok || s.covers(p.ID) {
			continue
		}
		if open, err := s.IsOpen(ctx, p.ID); errors.Is(err, store.ErrNotFound) || err == nil && !open {
			continue
		}
		end := record.New(x.DefinitionID, x.ID) // without its result
		record.SetParent(end, p)
		record.SetSpawnValues(end, record.SpawnValues(x))
		step := effects.New(ctx, s.Store.Sync(), end)
		step.End(store.StatusCancelled, record.Deleted, "")
		step.TellParent()
		sends = append(sends, step.Commit.Sends...)
	}
	for some := range slices.Chunk(slices.DeleteFunc(sends, func(e store.Send) bool { return s.covers(e.ExecutionID) }), page) {
		send := func(ctx context.Context) *actor.DoneFuture { return s.Store.Send(ctx, some...) }
		if _, err := overtime.SubmitAlone(ctx, send); err != nil {
			return err
		}
		s.hasWritten.Store(true)
	}
	return nil
}

// isAwaited reports whether the stored execution of v has a caller, or a waiting parent that is not erased.
func (s *scan) isAwaited(v *candidate) bool {
	r := v.row
	if r == nil {
		return false
	}
	parentWaits := !r.finished && r.parent != "" && !s.covers(r.parent)
	return r.called || parentWaits
}
