package actor

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/internal/sql/keys"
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
// future resolves to its own. Updates that are queued together are stored in one commit, unless one of them adds a
// trace step, or has SQL that needs its own transaction. An update is a transaction of one execution: see [Store.Transact].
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
// busy. A transaction of several records gets such pauses on all of them. Without a request, Update never pauses. While
// a store is busy with updates, it polls for requests in the background, up to four times per second.
//
// The function passed to Update runs on one of the store's goroutines. It may run several times, so it must not
// keep state between calls. It must return quickly, and must not wait for another update of the same execution. If it
// panics, that update's future fails with a [*PanicError], and other updates are not affected.
//
// If the function passed to Update returns an error, the future fails with that error. The exception is
// [store.ErrSkip], which resolves the future with a zero Committed and no error. See [Store.Load] and [Store.Commit]
// for the other errors. The outcome is unknown only if the database stays unreachable until the time limit.
func (s *Store) Update(ctx context.Context, id string, fn func(*store.Commit) error) *UpdateFuture {
	update := func(tx *Tx) error {
		v, err := tx.readToChange(id, false /* creates */)
		if err != nil {
			return err
		}
		return tx.change(v, v.state, fn)
	}
	if fn == nil {
		update = nil
	}
	return s.submitUpdate(ctx, "update", update, []string{id}, nil)
}

// submitUpdate queues a transaction, or fails it with invalid if that is not nil. The future resolves to the result of the
// transaction's first change. The update takes over ids, which must all differ.
func (s *Store) submitUpdate(ctx context.Context, name string, fn func(*Tx) error, ids []string, invalid error) *UpdateFuture {
	u := &transaction{updater: s.updates, name: name, fn: fn, ids: ids, ctx: ctx, lifetime: overload.LifetimeOf(ctx)}
	u.op = u
	if len(ids) > 0 {
		u.firstID = ids[0]
	}
	if invalid == nil {
		invalid = s.updates.admit(u, s.try)
	}
	if invalid != nil {
		u.fail(invalid)
	}
	return &u.UpdateFuture
}

// transaction is one call of Transact, Update, Upsert or Remove.
type transaction struct {
	UpdateFuture
	updater  *updater
	name     string // of the operation, for errors
	firstID  string // for the failure callback
	fn       func(*Tx) error
	ctx      context.Context   // After the call has returned, only the failure callback gets it.
	lifetime overload.Lifetime // of ctx
	timer    *time.Timer       // for the time limit: see transact_limit.go

	// These are written only while the update is not queued.
	ids      []string   // the executions to load before fn runs
	keys     []keys.Key // whose holders to read with them
	conflict error      // the latest conflict
	losses   int        // how many conflicts it has met
	lastRead []*view    // of the latest run that has asked for further executions

	// guarded by updater.mu
	owner         *owner
	admitted      time.Time
	firstConflict time.Time // zero if there was none
	number        int       // its position among its owner's updates
	sequence      uint64    // its position among all updates
	queued        bool      // A queued update can still be cancelled.
}

// dequeue takes u off the queue, and reports whether it was queued. If so, the caller must finish it.
func (u *transaction) dequeue() bool {
	u.updater.mu.Lock()
	defer u.updater.mu.Unlock()
	was := u.queued
	u.queued = false
	return was
}

func (u *transaction) cancel() bool {
	if !u.dequeue() {
		return false
	}
	u.finish(store.Committed{}, notApplied(u.name, ErrCancelled))
	return true
}

// timeoutError returns the error for an update that has reached its time limit. The update must not be queued.
func (u *transaction) timeoutError() error {
	if u.isBehindFunction() {
		return notApplied(u.name, errBlockedTooLong)
	}
	if u.conflict != nil {
		return notApplied(u.name, fmt.Errorf("%w: %w", errUpdateOverdue, u.conflict))
	}
	return notApplied(u.name, u.updater.core.commits.trouble.expiryError())
}

// pendingError returns the error for a caller that stops waiting. The update continues, so its outcome is unknown.
func (u *transaction) pendingError(why error) error {
	if u.isBehindFunction() {
		why = fmt.Errorf("%w; %w", why, errBehindFunction)
	}
	return &engine.Error{Op: u.name, Outcome: engine.Unknown, Err: u.updater.core.commits.trouble.explain(why)}
}

// finish resolves an admitted update and frees its place in the queue. It must be called exactly once.
func (u *transaction) finish(done store.Committed, err error) {
	u.timer.Stop()
	if mayHaveAskedForTurn := u.losses >= maxLosses; mayHaveAskedForTurn {
		u.updater.requester.WithdrawJoint(u)
	}
	if err != nil {
		u.fail(err)
	} else {
		u.resolve(done, nil, nil)
	}
	<-u.updater.room
	u.updater.unfinished.Done()
}

func (u *transaction) fail(err error) {
	if u.name == fireOp && isTimerGone(err) { // Processes race for timers, so a loss is no failure.
		u.resolve(store.Committed{}, err, nil)
		return
	}
	u.updater.failures.report(u.ctx, Failure{Op: u.name, ID: u.firstID, Err: err}, func(err error, unseen *failurePeriod) bool {
		return u.resolve(store.Committed{}, err, unseen)
	})
}
