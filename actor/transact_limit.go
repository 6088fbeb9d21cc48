package actor

import (
	"time"

	"github.com/quorate/quorate/internal/base/overload"
	"github.com/quorate/quorate/store"
)

// An update follows the same rule as other operations (see package overload), but it waits in three
// queues: behind earlier updates of its executions, for its load, and for its commit. Waiting in any
// of them does not use up the default time limit while that queue moves.
// After a conflict the limit always runs, because a long queue makes further conflicts likely.

// updateClock holds the time from which the limit of an owner's updates is measured. Progress moves that time
// forward. It is guarded by updater.mu.
type updateClock struct {
	began time.Time // excludes the current request's wait

	submitted time.Time        // when the current load or commit was submitted
	movedAt   func() time.Time // when that request's queue last moved; nil between requests
}

// read returns the start of the time limit, postponed by the time that the current request has spent in a moving queue.
func (c *updateClock) read() time.Time {
	if c.movedAt == nil {
		return c.began
	}
	// A short wait is part of every request, and must not prolong a series of conflicts.
	if waited := c.movedAt().Sub(c.submitted); waited > overload.LongWait {
		return c.began.Add(waited)
	}
	return c.began
}

func (c *updateClock) advanceTo(at time.Time) {
	if at.After(c.began) {
		c.began = at
	}
}

// beginRequest is called before the owner submits a load or a commit. endRequest must follow.
func (o *owner) beginRequest(movedAt func() time.Time) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	o.clock.submitted = time.Now()
	o.clock.movedAt = movedAt
}

// endRequest restarts the time limit if the request has decided a commit without a conflict. Otherwise it only credits the
// request's wait.
func (o *owner) endRequest(isProgress bool) {
	o.updater.mu.Lock()
	defer o.updater.mu.Unlock()
	if isProgress {
		o.clock.advanceTo(time.Now())
	} else {
		o.clock.advanceTo(o.clock.read())
	}
	o.clock.movedAt = nil
}

// limitBegan returns the start of an update's time limit, apart from conflicts. It is called with updater.mu held.
func (u *transaction) limitBegan() time.Time {
	if u.updater.db.isStrict || !u.lifetime.Caller().Waits {
		return u.admitted
	}
	if later := u.owner.running().clock.read(); later.After(u.admitted) {
		return later
	}
	return u.admitted
}

// running returns o if it has started, and otherwise a running owner for which it waits. It is called with updater.mu held.
func (o *owner) running() *owner {
	for earlier := range o.waitsFor {
		return earlier.running()
	}
	return o
}

// keepIfInTime reports whether u has time left, and if so sets its timer. It is called with
// updater.mu held.
func (u *transaction) keepIfInTime() bool {
	began := u.limitBegan()
	if u.conflict != nil && u.firstConflict.Before(began) {
		began = u.firstConflict
	}
	left := u.updater.db.limit - time.Since(began)
	if left <= 0 {
		return false
	}
	u.timer.Reset(left + u.updater.grace())
	return true
}

// grace delays an update's timer, so that a load which fails at the same limit can report the cause first.
func (up *updater) grace() time.Duration { return min(up.db.limit/10, 250*time.Millisecond) }

// expire is called by u's timer. It fails u if u is queued and has no time left.
func (u *transaction) expire() {
	u.updater.mu.Lock()
	hasExpired := u.queued && !u.keepIfInTime()
	if hasExpired {
		u.queued = false
	}
	u.updater.mu.Unlock()
	if hasExpired {
		u.finish(store.Committed{}, u.timeoutError())
	}
}
