package fleet

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// Parked returns events that were given up, oldest first, each with its last error: at most
// limit, 100 if it is 0, behind the one with the sequence number after. The errors are those
// of [store.Store.Inbox].
func (f *Fleet) Parked(ctx context.Context, after int64, limit int) ([]store.InboxEntry, error) {
	return f.store.Inbox(ctx, store.InboxQuery{Parked: true, After: after, Limit: limit}).Await(ctx)
}

// Replay lets parked events be handled again, before all others of their executions, and tries
// those now that wait for another attempt: 500 at a time. The errors are those of
// [store.Store.Replay].
func (f *Fleet) Replay(ctx context.Context, seqs ...int64) error {
	return inParts(seqs, func(part []int64) error {
		waiting, err := f.entries(ctx, part, false)
		if err != nil {
			return err
		}
		if err := f.tellOwners(ctx, waiting, func([]int64) any { return nil }); err != nil {
			return err
		}
		return untilKnown(ctx, func() error { return f.store.Sync().Replay(ctx, part...) })
	})
}

// Discard removes parked events for good, or others that wait, in transactions of 500. What waited
// behind one that was to be tried again goes on at once. An execution that is suspended stays so: see
// [Fleet.Resume]. A repeating timer goes on with its next tick.
//
// A child whose [Start] is discarded ends as cancelled, with the outcome "discarded". A child whose end
// is discarded counts as finished, without a result, and the handler of [OnChild] does not run.
// The errors are those of [actor.Store.Drop].
func (f *Fleet) Discard(ctx context.Context, seqs ...int64) error {
	return inParts(seqs, func(part []int64) error {
		waiting, err := f.entries(ctx, part, false)
		if err != nil {
			return err
		}
		parked, err := f.entries(ctx, part, true)
		if err != nil {
			return err
		}
		var all []*store.InboxEntry
		for _, e := range slices.Concat(waiting, parked) {
			if record.StartsChild(&e) || record.EndedChild(&e.Event) != "" {
				err := f.retryConflicts(ctx, func() error { return f.discardForChild(ctx, &e) })
				if err != nil && !errors.Is(err, store.ErrGone) {
					return err
				}
			}
			if err := f.discardTick(ctx, &e); err != nil {
				return err
			}
			all = append(all, &e)
		}
		if err := f.discard(ctx, all); err != nil {
			return err
		}
		return f.tellOwners(ctx, waiting, func(seqs []int64) any { return inboxrow.Discarded{Seqs: seqs} })
	})
}

// entries reads events by their numbers, in several requests if they are large.
func (f *Fleet) entries(ctx context.Context, seqs []int64, parked bool) ([]store.InboxEntry, error) {
	entries, err := f.store.Inbox(ctx, store.InboxQuery{Seqs: seqs, Parked: parked, Limit: len(seqs)}).Await(ctx)
	if len(seqs) == 1 || !errors.Is(err, store.ErrTooLarge) {
		return entries, err
	}
	if entries, err = f.entries(ctx, seqs[:len(seqs)/2], parked); err != nil {
		return nil, err
	}
	rest, err := f.entries(ctx, seqs[len(seqs)/2:], parked)
	return append(entries, rest...), err
}

// discardForChild removes the start or the end of a child with a commit that keeps the parent from
// waiting for it. Where none is needed, it leaves the event.
func (f *Fleet) discardForChild(ctx context.Context, e *store.InboxEntry) error {
	x, err := f.store.Load(ctx, e.ExecutionID).Await(ctx)
	switch {
	case errors.Is(err, store.ErrNotFound):
		x = record.New(e.DefinitionID, e.ExecutionID)
	case errors.Is(err, store.ErrInvalidData), err == nil && x.DefinitionID != e.DefinitionID:
		return nil
	case err != nil:
		return err
	}
	s := f.newStep(ctx, x)
	hadParent := x.ParentID != ""
	record.Adopt(x, e)
	switch {
	case !record.StartsChild(e):
		if known, err := s.childEnded(&e.Event); isUnreachable(err) {
			return err
		} else if !known || x.Status.Finished() {
			return nil
		}
		s.children[0].Child.Result = store.Object{} // which may be why the event was parked
		s.family.apply(s.children)
		s.family.save(&s.commit, func() bool { return false }) // that is for its owner to decide
	case !x.Status.Finished():
		if !record.HasStarted(x) {
			record.MarkNoState(x)
		}
		s.end(store.StatusCancelled, record.Discarded, "")
		s.ended()
		if x.Version > 0 {
			s.fail(f.addWake(ctx, s))
		}
	case hadParent:
		return nil
	default:
		s.tellParent()
	}
	s.commit.Take(e)
	return f.commitStep(ctx, s)
}

// tellOwners wakes the executions that events are for, with data that follows from the numbers of their
// events.
func (f *Fleet) tellOwners(ctx context.Context, events []store.InboxEntry, data func(seqs []int64) any) error {
	seqs := make(map[[2]string][]int64)
	for _, e := range events {
		if e.Event.Kind != record.WakeKind {
			of := [2]string{e.DefinitionID, e.ExecutionID}
			seqs[of] = append(seqs[of], e.Seq)
		}
	}
	var told []*actor.DoneFuture
	needed := make(map[string]bool) // by definition
	for of, seqs := range seqs {
		if !needed[of[0]] {
			needs, err := f.needsWake(ctx, of[0], of[1])
			needed[of[0]] = needs || err != nil // one too many does less harm than one too few
		}
		if needed[of[0]] {
			told = append(told, f.sendUrgent(ctx, of[0], of[1], record.WakeKind, data(seqs)))
		}
	}
	_, err := actor.AwaitAll(ctx, told...)
	return err
}

// inParts hands numbers of events to do, some at a time, so that none of its transactions is long.
func inParts(seqs []int64, do func(part []int64) error) error {
	n := 0
	for part := range slices.Chunk(seqs, 500) {
		if err := do(part); err != nil && n > 0 {
			return fmt.Errorf("after %d of %d events: %w", n, len(seqs), err)
		} else if err != nil {
			return err
		}
		n += len(part)
	}
	return nil
}
