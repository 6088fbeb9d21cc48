package actor

import (
	"errors"
	"time"

	"github.com/cenkalti/backoff/v4"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/rivals"
	"github.com/quorate/quorate/store"
)

// Concurrent updates of one execution would conflict with each other, so one goroutine, the owner, runs them all. It
// loads the execution once, and calls each queued function on a copy of the previous function's result. A function
// that fails therefore changes nothing. The changes of such a group are sent as one commit, which raises the version by
// their number, so that no two states have the same version. The next group builds on that commit without another load.
// update_turns.go explains how other processes get their turn.
//
// A function that skips or fails may have seen a state that is older than its call of Update. Its result counts only
// if the state was read after that call, or if the group's commit succeeds, which proves that the state was current.

// owner runs the updates of one execution. Its goroutine ends when the queue is empty.
type owner struct {
	updater *updater
	id      string
	backoff *backoff.ExponentialBackOff // the delay after a conflict

	// guarded by updater.mu
	clock      updateClock
	queue      []*update
	admitted   int       // how many updates have been admitted, which is also the number of the last one
	pauseEnds  time.Time // when the latest pause for rivals ends
	pauseTimer *time.Timer

	state   *store.Execution // what the next group builds on, or nil if it must be loaded
	asOf    int              // the number of the last update admitted before state was read or committed
	group   *group
	calling *update // the update whose function is running

	streak     streak
	backlogEnd int // the number of the last update admitted before the latest conflict
}

// noExecution is the state of an owner whose execution does not exist. Its version is 0, like that of the commit that
// creates the execution. If another writer creates it first, that commit meets an ordinary conflict.
var noExecution = &store.Execution{}

func newOwner(up *updater, id string) *owner {
	o := &owner{updater: up, id: id, backoff: retry.Pauses()}
	o.backoff.MaxInterval = rivals.RetryDelay
	return o
}

// run commits the execution's queued updates, one group at a time, until the owner retires.
func (o *owner) run() {
	defer o.restartAfterGoexit()
	for o.continueOrRetire() {
		o.streak = o.updater.streaks.resume(o.id, time.Now())
		if o.state == nil && !o.load() {
			continue
		}
		o.buildGroup()
		if o.group.changes > 0 {
			o.commit()
			now := time.Now()
			o.updater.streaks.suspend(o.id, o.streak, now)
			if o.streak.isBusy(now) {
				o.updater.pollRivals(now)
			}
		} else {
			o.finishUnchanged()
		}
	}
}

// finishUnchanged finishes a group in which every function skipped or failed. Updates that were admitted after the state was
// read may have missed another writer's commit, so they run again.
func (o *owner) finishUnchanged() {
	stale := o.group.results[:0]
	for _, r := range o.group.results {
		if r.u.number > o.asOf {
			stale = append(stale, r)
		} else {
			o.finish(r, store.Committed{})
		}
	}
	o.group.results = stale
	if len(stale) > 0 {
		o.retryGroup(nil)
	}
}

// commit sends the group's commit, and then finishes each of its updates or queues it again.
func (o *owner) commit() {
	g := o.group
	asOf := o.lastAdmitted()
	done, err := o.send(g)
	switch {
	case err == nil:
		o.state, o.asOf = done.Execution(), asOf
		o.backoff.Reset()
		outbox, spawns := done.Outbox, done.Spawns
		for _, r := range g.results { // Skipped and failed updates count too, because they saw the current state.
			done.Outbox = takeSeqs(&outbox, r.outboxEntries)
			done.Spawns = takeSeqs(&spawns, r.spawns)
			o.finish(r, done)
		}
		o.pauseForRivals()
	case errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone):
		o.streak.lost(time.Now())
		o.backlogEnd = o.lastAdmitted()
		o.retryGroup(err)
		retry.Sleep(o.updater.ctx, o.backoff.NextBackOff())
	case g.changes > 1 && mayBeCausedByChange(err):
		// Either one update is at fault, or the group is too large.
		for _, r := range g.results {
			r.u.isSuspect = r.consumes || !errors.Is(err, store.ErrGone)
		}
		o.retryGroup(nil)
	default:
		// Skipped and failed updates run again, because they may have seen changes that were not stored.
		unchanged := g.results[:0]
		for _, r := range g.results {
			if r.err != nil {
				unchanged = append(unchanged, r)
			} else {
				r.u.finish(store.Committed{}, g.errorFor(r, err))
			}
		}
		g.results = unchanged
		o.retryGroup(nil)
	}
}

// mayBeCausedByChange reports whether a commit was certainly not applied, and its content may be the reason.
func mayBeCausedByChange(err error) bool {
	return !isRetryable(err) && !errors.Is(err, store.ErrClosed) && !errors.Is(err, store.ErrRolledBack)
}
