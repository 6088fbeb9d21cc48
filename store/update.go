package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"time"

	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store/engine"
)

// ErrSkip, returned by the function given to [Store.Update], discards the function's changes without an error. The
// update then commits nothing, unless the function has set [Commit.ProcessedEvent] or [Commit.Fires]. Those are still
// handled, by a commit of the unchanged execution. Like any commit, it checks the version and raises it.
var ErrSkip = errors.New("skip this update")

// Update loads an execution, passes it to fn in a [Commit], and commits the result. fn modifies the
// commit's Execution, and may add side effects. After a conflict, Update starts again, so fn may
// run several times and must not carry state between calls. If ctx ends or the store's time limit
// passes first, Update returns the last conflict as its error.
//
// Updates of the same execution through one Store run one at a time, to avoid conflicts. If fn
// takes more than 250 ms, the next update starts anyway. An update that is still waiting for its
// turn at the time limit fails with [ErrUnavailable].
//
// After half a second of conflicts on one execution, the store asks asynchronous stores to pause
// their updates of it. It does the same for your own loop of Load and Commit. This method itself
// never pauses for other writers.
//
// If fn sets [Commit.ProcessedEvent] to an id that is already recorded, Update changes nothing and
// fails with [ErrGone], even if fn then returns an error of its own.
//
// If fn returns [ErrSkip], Update returns a zero Committed and no error. Any other error from fn is
// returned unchanged. Update can also fail like [Store.Load] and [Store.Commit].
func (s *Store) Update(ctx context.Context, id string, fn func(*Commit) error) (Committed, error) {
	backoff := retry.Pauses()
	deadline := time.Now().Add(s.timeLimit)
	var conflict error
	for {
		done, hasConflict, err := s.tryUpdate(ctx, deadline, id, fn)
		if !hasConflict {
			if conflict != nil && errors.Is(err, errUpdateNotStarted) {
				err = fmt.Errorf("%w: %w", err, conflict)
			}
			return done, err
		}
		conflict = err
		wait := backoff.NextBackOff()
		if s.requester.IsStarving(id) {
			wait = min(wait, rivals.RetryDelay)
		}
		if wait > time.Until(deadline) {
			return Committed{}, conflict
		}
		if !retry.Sleep(ctx, wait) {
			return Committed{}, fmt.Errorf("update execution %q: %w: %w", id, retry.Ended(ctx), conflict)
		}
	}
}

// maxUpdateLockTime is how long an update's function may block the next update of its execution.
// Without a limit, a function that waits for that update would deadlock. Unlocking early is safe,
// because the lock only avoids conflicts, which the version check still detects.
const maxUpdateLockTime = 250 * time.Millisecond

var errUpdateNotStarted = errors.New("the update was still waiting for earlier updates or for its load")

// tryUpdate locks the execution within this store, loads it, calls fn and commits. The deadline
// applies only to locking and loading. hasConflict reports that another commit came first.
func (s *Store) tryUpdate(ctx context.Context, deadline time.Time, id string, fn func(*Commit) error) (done Committed, hasConflict bool, err error) {
	limited, cancel := context.WithDeadlineCause(ctx, deadline, failure.ErrTimeout)
	defer cancel()
	notStarted := func(err error) error {
		fail := &engine.Error{Op: "update", Outcome: engine.NotApplied, Err: fmt.Errorf("%w: %w", errUpdateNotStarted, err)}
		if ctx.Err() == nil {
			fail.Reason = ErrUnavailable
		}
		return fail
	}
	unlock, err := s.updating.Enter(limited, id)
	if err != nil {
		return Committed{}, false, notStarted(failure.WithTrouble(s.eng, err))
	}
	unlock = sync.OnceFunc(unlock)
	defer unlock()

	e, err := s.Load(limited, id)
	if err != nil {
		if limited.Err() != nil {
			err = notStarted(failure.WithEnd(limited, err))
		}
		return Committed{}, false, err
	}
	c, loaded := &Commit{Execution: e}, *e
	unlockTimer := time.AfterFunc(maxUpdateLockTime, unlock)
	err = fn(c)
	unlockTimer.Stop()
	switch {
	case err == nil:
		done, err = s.Commit(ctx, c)
	case !errors.Is(err, ErrSkip):
		return Committed{}, false, s.unlessRepeat(ctx, id, c.ProcessedEvent, err)
	case c.ProcessedEvent == "" && len(c.Fires) == 0:
		return Committed{}, false, nil
	default:
		_, err = s.Commit(ctx, &Commit{Execution: new(loaded), ProcessedEvent: c.ProcessedEvent, Fires: c.Fires})
	}
	return done, errors.Is(err, ErrConflict) && !errors.Is(err, ErrGone), err
}

// unlessRepeat returns the error of an update's function, or [ErrGone] if its event has been processed. The function may
// have failed only because of that, as when a withdrawal has used up the balance.
func (s *Store) unlessRepeat(ctx context.Context, id, event string, refusal error) error {
	if event == "" {
		return refusal
	}
	isRepeat, err := s.IsProcessed(ctx, id, event)
	if isRepeat {
		return fmt.Errorf("execution %q: %w: the event %q is %w", id, ErrConflict, event, ErrGone)
	}
	return cmp.Or(err, refusal)
}
