package actor

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// UpdateFuture is the future of an update.
type UpdateFuture = Future[store.Committed]

// Update loads an execution, lets fn modify it, and commits the result. fn receives a commit that holds the
// loaded execution, and may also add timers, outbox entries and other effects. If another writer changes the
// execution first, Update calls fn again with the new state, until the store's time limit passes. Like
// [Store.Commit], Update blocks only while the queue is full, and ctx cannot cancel an accepted update.
//
// An update follows the writes to its execution that this store has already accepted, even if nobody has awaited them.
// Updates of one execution run one at a time. Each sees the state and the version that the previous one left, and its
// future resolves to its own. Updates that are queued together are stored in one commit, unless one of them marks an
// event as processed, adds a trace step, or has SQL that needs its own transaction.
//
// An update fails with [store.ErrGone], and changes nothing, if its [store.Commit.ProcessedEvent] is already recorded, or
// if it fires a timer that no longer exists. For a recorded event, ErrGone also replaces an error of fn, so set
// ProcessedEvent first.
//
// Writers take turns on a busy execution. A store whose commits to an execution have met only conflicts for half a
// second asks for a turn. Until it has succeeded, or has stopped trying for three seconds, Update pauses on that
// execution for 700 ms every two seconds. The pause is at most half of the time limit, and half of the time until a
// waiting update's deadline. Such shorter pauses are more frequent, but a rival whose load and commit do not fit into one
// can still starve. So can a slow rival beside up to about twelve updates per second, which do not make an execution
// busy. Without a request, Update never pauses. While a store keeps any execution busy, it polls for
// requests in the background, up to four times per second.
//
// The function passed to Update runs on one of the store's goroutines. It may run several times, so it must not
// keep state between calls. It must return quickly, and must not wait for another update of the same execution. If it
// panics, that update's future fails with a [*PanicError], and other updates are not affected.
//
// If the function passed to Update returns an error, the future fails with that error. The exception is
// [store.ErrSkip], which resolves the future with a zero Committed and no error. See [Store.Load] and [Store.Commit]
// for the other errors.
func (s *Store) Update(ctx context.Context, id string, fn func(*store.Commit) error) *UpdateFuture {
	u := s.newUpdate(ctx, id, fn)
	u.submit(s.try)
	return &u.UpdateFuture
}

func (c *core) newUpdate(ctx context.Context, id string, fn func(*store.Commit) error) *update {
	u := &update{updater: c.updates, id: id, fn: fn, ctx: ctx, lifetime: overload.LifetimeOf(ctx)}
	u.op = u
	return u
}

// update is one call of Update.
type update struct {
	UpdateFuture
	updater   *updater
	id        string
	fn        func(*store.Commit) error
	creates   bool              // If the execution does not exist, fn gets a commit without one, and supplies it.
	ctx       context.Context   // After Update has returned, only the failure callback gets it.
	lifetime  overload.Lifetime // of ctx
	admitted  time.Time
	timer     *time.Timer // for the time limit: see update_limit.go
	conflict  error       // the latest conflict; written only while the update is not queued
	isSuspect bool        // It may have caused a shared commit to fail, and so gets a commit of its own.

	// guarded by updater.mu
	firstConflict time.Time // zero if there was none
	number        int       // its position among the execution's updates
	queued        bool      // A queued update can still be cancelled.
}

// submit queues u, or fails it. Unless try is set, it waits for room.
func (u *update) submit(try bool) {
	if err := u.updater.admit(u, try); err != nil {
		u.fail(err)
	}
}

// dequeue takes u off the queue, and reports whether it was queued. If so, the caller must finish it.
func (u *update) dequeue() bool {
	u.updater.mu.Lock()
	defer u.updater.mu.Unlock()
	was := u.queued
	u.queued = false
	return was
}

func (u *update) cancel() bool {
	if !u.dequeue() {
		return false
	}
	u.finish(store.Committed{}, notApplied("update", ErrCancelled))
	return true
}

// timeoutError returns the error for an update that has reached its time limit. The update must not be queued.
func (u *update) timeoutError() error {
	if u.conflict != nil {
		return notApplied("update", fmt.Errorf("%w: %w", errUpdateOverdue, u.conflict))
	}
	return notApplied("update", u.updater.core.commits.trouble.expiryError())
}

// pendingError returns the error for a caller that stops waiting. The update continues, so its outcome is unknown.
func (u *update) pendingError(why error) error {
	return &engine.Error{Op: "update", Outcome: engine.Unknown, Err: u.updater.core.commits.trouble.explain(why)}
}

// finish resolves an admitted update and frees its place in the queue. It must be called exactly once.
func (u *update) finish(done store.Committed, err error) {
	u.timer.Stop()
	if err != nil {
		u.fail(err)
	} else {
		u.resolve(done, nil, nil)
	}
	<-u.updater.room
	u.updater.unfinished.Done()
}

func (u *update) fail(err error) {
	u.updater.failures.report(u.ctx, Failure{Op: "update", ID: u.id, Err: err}, func(err error, unseen *failurePeriod) bool {
		return u.resolve(store.Committed{}, err, unseen)
	})
}
