package fleet

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/store"
)

// Control does not queue behind the events of an execution. What must hold at once changes
// the execution itself, so that a handler which runs meanwhile cannot store anything; an
// event tells its owner, which might go on with what it remembers.

const (
	cancelKind = fleetKind + "cancel"
	wakeKind   = fleetKind + "wake"
)

// atOnce is when events are due that go before all others.
var atOnce = time.UnixMilli(1).UTC()

// Cancel asks an execution to end, as soon as a handler that runs has returned; [Fleet.Terminate]
// does not wait for that. Its definition may handle that, see [OnCancel]; otherwise
// it is cancelled, and so are its children. Where there is no such execution, nor an event that was
// sent to create it, the request does nothing. The future resolves when the request is stored.
// The errors are those of [actor.Store.Send].
func (f *Fleet) Cancel(ctx context.Context, definition, id string) *actor.DoneFuture {
	return f.Send(ctx, definition, id, cancelKind, nil, At(atOnce))
}

// Terminate ends an execution now, without asking it: whatever handles it at this moment can
// store nothing any more. Its children are cancelled, its parent hears of it. One that has
// finished stays as it is. It blocks until that is stored. The errors are those of
// [actor.Store.Update].
func (f *Fleet) Terminate(ctx context.Context, id string) error {
	return f.control(ctx, id, func(s *step) error {
		s.end(store.StatusCancelled, "terminated", "")
		s.ended()
		return s.err
	})
}

// Suspend holds an execution: its events and timers wait until [Fleet.Resume], except those that are
// replayed. It can be cancelled meanwhile. It blocks until that is stored. The errors are those of
// [actor.Store.Update].
func (f *Fleet) Suspend(ctx context.Context, id string) error {
	return f.control(ctx, id, func(s *step) error {
		x := s.commit.Execution
		x.Status = store.StatusSuspended
		x.History.Delete(haltedBy) // from now on, somebody else holds it
		return nil
	})
}

// Resume lets a suspended execution go on, and one that waits for another attempt try now, even if
// it is its first event that has failed. It blocks until that is stored. The errors are those of
// [actor.Store.Update].
func (f *Fleet) Resume(ctx context.Context, id string) error {
	err := f.control(ctx, id, func(s *step) error {
		if x := s.commit.Execution; x.Status == store.StatusSuspended {
			goOn(x)
		}
		return nil
	})
	if errors.Is(err, store.ErrNotFound) {
		var in *Inspection
		if in, err = f.Inspect(ctx, id); err == nil {
			_, err = f.wake(ctx, in.Definition.DefinitionID, id).Await(ctx)
		}
	}
	return err
}

// goOn ends the suspension of an execution.
func goOn(x *store.Execution) {
	x.Status, x.Error = store.StatusRunning, ""
	x.History.Delete(haltedBy)
}

// wake lets the owner of an execution try now what waits for another attempt.
func (f *Fleet) wake(ctx context.Context, definition, id string) *actor.DoneFuture {
	return f.Send(ctx, definition, id, wakeKind, nil, At(atOnce))
}

// control changes an execution that has not finished, and tells its owner.
func (f *Fleet) control(ctx context.Context, id string, change func(s *step) error) error {
	if err := errIfOwn(id); err != nil {
		return err
	}
	key := store.NewID()
	_, err := f.store.Update(ctx, id, func(c *store.Commit) error {
		if c.Execution.Status.Finished() {
			return store.ErrSkip
		}
		s := &step{id: id, event: store.Event{ID: key}, commit: *c}
		if err := change(s); err != nil {
			return err
		}
		s.send(atOnce, "", c.Execution.DefinitionID, id, wakeKind, nil)
		*c = s.commit
		return s.err
	}).Await(ctx)
	return err
}
