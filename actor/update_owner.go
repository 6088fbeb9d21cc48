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
// that fails therefore changes nothing. The changes of such a group are sent as one commit, and the next group builds
// on that commit without another load. update_turns.go explains how other processes get their turn.
//
// A function that skips or fails may have seen a state that is older than its call of Update. Its result counts only
// if the state was read after that call, or if the group's commit succeeds, which proves that the state was current.

// owner runs the updates of one execution. Its goroutine ends when the queue is empty.
type owner struct {
	all   *updates
	id    string
	pause *backoff.ExponentialBackOff // the delay after a conflict

	// guarded by the lock of updates
	clock      updateClock
	queue      []*update
	admitted   int
	pauseEnds  time.Time // of the latest pause for rivals
	pauseTimer *time.Timer

	state   *store.Execution // what the next group builds on, or nil if it must be loaded
	asOf    int              // the number of the last update admitted before state was read or committed
	group   *group
	calling *update // the update whose function is running
	alone   int     // how many of the next updates get a commit of their own

	streak  streak
	backlog int // the number of the last update admitted before the latest conflict
}

func newOwner(all *updates, id string) *owner {
	o := &owner{all: all, id: id, pause: retry.Pauses()}
	o.pause.MaxInterval = rivals.RetryDelay
	return o
}

func (o *owner) run() {
	defer o.revive()
	for o.hasWork() {
		o.streak = o.all.streaks.resume(o.id, time.Now())
		if o.state == nil && !o.load() {
			continue
		}
		o.gather()
		if o.group.changes > 0 {
			o.commit()
			now := time.Now()
			o.all.streaks.suspend(o.id, o.streak, now)
			if o.streak.isBusy(now) {
				o.all.pollRivals(now)
			}
		} else {
			o.decide()
		}
	}
}

// decide settles a group in which every function skipped or failed. Updates that were admitted after the state was
// read may have missed another writer's commit, so they run again.
func (o *owner) decide() {
	late := o.group.turns[:0]
	for _, t := range o.group.turns {
		if t.u.number > o.asOf {
			late = append(late, t)
		} else {
			t.settle(store.Committed{})
		}
	}
	o.group.turns = late
	if len(late) > 0 {
		o.again(nil)
	}
}

// commit sends the group's commit, and then settles each of its updates or queues it again.
func (o *owner) commit() {
	g, asOf := o.group, o.latest()
	done, err := o.send(g)
	switch {
	case err == nil:
		o.state, o.asOf = done.Execution(), asOf
		o.pause.Reset()
		outbox, spawns := done.Outbox, done.Spawns
		for _, t := range g.turns { // Skipped and failed updates count too, because they saw the current state.
			done.Outbox, done.Spawns = cut(&outbox, t.emits), cut(&spawns, t.spawns)
			t.settle(done)
		}
		o.giveWay()
	case errors.Is(err, store.ErrConflict) && !errors.Is(err, store.ErrGone):
		o.streak.lost(time.Now())
		o.backlog = o.latest()
		o.again(err)
		retry.Sleep(o.all.ctx, o.pause.NextBackOff())
	case g.changes > 1 && mayBeCausedByChange(err):
		o.alone = len(g.turns) // Either one update is at fault, or the group is too large.
		o.again(nil)
	default:
		// Skipped and failed updates run again, because they may have seen changes that were not stored.
		unchanged := g.turns[:0]
		for _, t := range g.turns {
			if t.err != nil {
				unchanged = append(unchanged, t)
			} else {
				t.u.settle(store.Committed{}, err)
			}
		}
		g.turns = unchanged
		o.again(nil)
	}
}

// mayBeCausedByChange reports whether a commit was certainly not applied, and its content may be the reason.
func mayBeCausedByChange(err error) bool {
	return !isOpen(err) && !errors.Is(err, store.ErrClosed) && !errors.Is(err, store.ErrRolledBack)
}
