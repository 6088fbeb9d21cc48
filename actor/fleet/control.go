package fleet

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/lookup"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/retry"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/coordination"
)

// Control does not queue behind the events of an execution. What must hold at once changes
// the execution itself, so that a handler which runs meanwhile cannot store anything; an
// event tells its owner, which might go on with what it remembers.

// atOnce is when events are due that go before all others.
var atOnce = inboxrow.UrgentAt

// Cancel asks an execution to end, as soon as a handler that runs has returned; [Fleet.Terminate]
// does not wait for that, and a [Job] has its context cancelled. Its definition may handle that, see [OnCancel]; otherwise
// it is cancelled, and so are its children. Where there is no such execution, nor an event that was
// sent to create it, the request does nothing. The future resolves when the request is stored.
// The errors are those of [actor.Store.Send].
func (f *Fleet) Cancel(ctx context.Context, definition, id string) *actor.DoneFuture {
	return f.sendUrgent(ctx, definition, id, record.CancelKind, nil)
}

// Terminate ends an execution now, without asking it: whatever handles it at this moment can
// store nothing any more. That works also while its first event waits, runs or is parked, and if
// its JSON is broken. Its children are cancelled, its parent hears of it. One that has finished stays
// as it is. It blocks until that is stored. The errors are those of [actor.Store.Update].
func (f *Fleet) Terminate(ctx context.Context, id string) error {
	terminate := func(s *step) {
		s.fail(f.findParent(ctx, s.commit.Execution))
		s.fail(f.withdrawAll(ctx, s.commit.Execution))
		if !record.HasStarted(s.commit.Execution) {
			record.MarkNoState(s.commit.Execution)
		}
		s.end(store.StatusCancelled, record.Terminated, "")
		s.ended()
	}
	return f.retryConflicts(ctx, func() error {
		err := f.controlOrCreate(ctx, id, terminate)
		if errors.Is(err, store.ErrInvalidData) {
			if _, broken := f.store.Load(ctx, id).Await(ctx); errors.Is(broken, store.ErrInvalidData) {
				last, err := lookup.LastSeq(ctx, f.store.Sync())
				if err != nil {
					return err
				}
				return f.endUnreadable(ctx, id, record.Terminated, last, broken)
			}
		}
		return err
	})
}

// Suspend holds an execution, also one that has not handled its first event yet: its events and timers
// wait until [Fleet.Resume], except those that are replayed. It can be cancelled meanwhile. It blocks
// until that is stored. The errors are those of [actor.Store.Update].
func (f *Fleet) Suspend(ctx context.Context, id string) error {
	suspend := func(s *step) { record.Suspend(s.commit.Execution) }
	return f.retryConflicts(ctx, func() error { return f.controlOrCreate(ctx, id, suspend) })
}

// Resume lets a suspended execution go on, and one that waits for another attempt try now, even if
// it is its first event that has failed. A parent hears of children that were ended or deleted
// without the fleet. It blocks until that is stored. The errors are those of [actor.Store.Update].
func (f *Fleet) Resume(ctx context.Context, id string) error {
	if x, err := f.store.Load(ctx, id).Await(ctx); err == nil && !x.Status.Finished() {
		if err := f.reportEnds(ctx, x); err != nil {
			return err
		}
	} else if err == nil && record.IsReusable(x) { // a next run is not stored, since its first event may yet come to nothing
		next, err := f.nextRun(ctx, x)
		if next != nil {
			_, err = f.wake(ctx, x.DefinitionID, id).Await(ctx)
		}
		return err
	}
	resume := func(s *step) { record.Resume(s.commit.Execution) }
	err := f.control(ctx, id, resume)
	if !errors.Is(err, store.ErrNotFound) {
		return err
	}
	first, err := f.eventsOf("", id).Find(ctx, func(*store.InboxEntry) bool { return true })
	if err != nil {
		return err
	}
	if first == nil {
		return f.control(ctx, id, resume) // the event may have been handled meanwhile
	}
	_, err = f.wake(ctx, first.DefinitionID, id).Await(ctx)
	return err
}

// eventsOf selects the events that wait for an execution. definition is "" if it is not known.
func (f *Fleet) eventsOf(definition, id string) lookup.Events {
	return lookup.Events{Store: f.store.Sync(), Definition: definition, ID: id}
}

// newStep returns a step that changes x outside of any handler.
func (f *Fleet) newStep(ctx context.Context, x *store.Execution) *step {
	return &step{id: x.ID, event: store.Event{ID: store.NewID()}, commit: store.Commit{Execution: x}, family: &family{ctx: ctx, store: f.store.Sync(), parent: x}}
}

func (f *Fleet) commitStep(ctx context.Context, s *step) error {
	if s.err != nil {
		return s.err
	}
	_, err := f.store.Commit(ctx, &s.commit).Await(ctx)
	return err
}

// retryConflicts calls do until it meets no conflict, within the store's time limit. A second time
// it must do no harm.
func (f *Fleet) retryConflicts(ctx context.Context, do func() error) error {
	pause, began := retry.Pauses(), time.Now()
	for {
		err := do()
		if !errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrGone) || time.Since(began) > f.store.Sync().TimeLimit() {
			return err
		}
		if !retry.Sleep(ctx, pause.NextBackOff()) {
			return fmt.Errorf("%w: %w", retry.Ended(ctx), err)
		}
	}
}

// control changes an execution that has not finished, and tells its owner.
func (f *Fleet) control(ctx context.Context, id string, change func(*step)) error {
	if err := errIfOwn(id); err != nil {
		return err
	}
	_, err := f.store.Update(ctx, id, func(c *store.Commit) error {
		if c.Execution.Status.Finished() {
			next, err := f.nextRun(ctx, c.Execution)
			if next == nil {
				return cmp.Or(err, store.ErrSkip)
			}
			c.Execution = next
		}
		s := f.newStep(ctx, c.Execution)
		change(s)
		s.fail(f.addWake(ctx, s))
		*c = s.commit
		return s.err
	}).Await(ctx)
	return err
}

// controlOrCreate is control, but stores a new execution if there is only an event for it so far.
// The commit of that event's handler then loses, or this one does.
func (f *Fleet) controlOrCreate(ctx context.Context, id string, change func(*step)) error {
	if err := f.control(ctx, id, change); !errors.Is(err, store.ErrNotFound) {
		return err
	}
	first, err := f.eventsOf("", id).Find(ctx, func(e *store.InboxEntry) bool {
		return !record.IsOwn(e) && !strings.HasPrefix(e.DefinitionID, record.PublisherPrefix)
	})
	if err != nil {
		return err
	}
	if first == nil {
		return f.control(ctx, id, change) // the event may have been handled meanwhile
	}
	x := record.New(first.DefinitionID, id)
	record.Adopt(x, first)
	s := f.newStep(ctx, x)
	change(s)
	s.fail(f.addWake(ctx, s))
	return f.commitStep(ctx, s)
}

// addWake lets a step tell the owner of its execution.
func (f *Fleet) addWake(ctx context.Context, s *step) error {
	definition := s.commit.Execution.DefinitionID
	needed, err := f.needsWake(ctx, definition, s.id)
	if needed {
		s.send(atOnce, "", definition, s.id, record.WakeKind, nil)
	}
	return err
}

// needsWake reports whether anybody has to hear that an execution has changed. A wake event would stay
// for ever where its definition is another service's, or retired.
func (f *Fleet) needsWake(ctx context.Context, definition, id string) (bool, error) {
	f.mu.Lock()
	defined := f.definitions[definition] != nil
	f.mu.Unlock()
	if defined {
		return true, nil
	}
	shares, err := coordination.LookAtSlots(ctx, f.store.Sync().Engine(), record.SlotsPrefix+definition)
	if _, runs := shares[record.SlotsPrefix+definition]; runs || err != nil {
		return runs, err
	}
	return f.eventsOf(definition, id).MayBeDue(ctx)
}

// wake lets the owner of an execution look at it again, and try now what waits for another attempt.
func (f *Fleet) wake(ctx context.Context, definition, id string) *actor.DoneFuture {
	return f.sendUrgent(ctx, definition, id, record.WakeKind, nil)
}
