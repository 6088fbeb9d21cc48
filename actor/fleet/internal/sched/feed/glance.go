package feed

import "time"

// An rqlite cluster sends no notifications, and frequent polls are expensive because each costs the cluster a round of
// heartbeats. The process therefore glances instead: it reads the highest sequence number from a single node, and polls
// when that number has changed. A glance only triggers polls. If its result is outdated or wrong, an event just waits
// for the next regular poll.

// These constants set the pause between two glances. On average, an event from another process waits for half of it.
const (
	// GlanceInterval is the pause while the process is idle.
	GlanceInterval = 150 * time.Millisecond
	// ActiveGlanceInterval is the pause after a poll has found a new event, because more events are likely to follow.
	ActiveGlanceInterval = 40 * time.Millisecond
	// ActivePeriod is how long ActiveGlanceInterval applies after such a poll.
	ActivePeriod = 30 * time.Second
)

// glanceState records the result of the latest glance.
type glanceState struct {
	isGlancing     bool  // at least one glance has succeeded
	lastGlancedSeq int64 // the highest sequence number that the latest glance saw
}

// Glanced records the highest sequence number that a glance has seen, and requests a poll if the number is new. After
// the first call, an idle process polls as rarely as it would with notifications.
func (f *Feed) Glanced(now time.Time, last int64) {
	// If the number belongs to another process's slot, the live scan may stay below it for a while. Comparing with the
	// previous glance prevents a poll at every glance during that time.
	hasChanged := last != f.lastGlancedSeq
	isUnread := last > f.live.deliveredUpTo
	if hasChanged && isUnread {
		f.Notify(now)
	}
	f.isGlancing = true
	f.lastGlancedSeq = last
}

// GlancePause returns the pause before the next glance.
func (f *Feed) GlancePause(now time.Time) time.Duration {
	if now.Sub(f.lastNewEventAt) < ActivePeriod {
		return ActiveGlanceInterval
	}
	return GlanceInterval
}

// A read that is never stale adds an entry to rqlite's Raft log. The regular polls of an idle process do without that.
// They count only if they find nothing, and are otherwise repeated.

// isIdle reports whether the next poll may be stale, because nothing has asked for it and it will probably find nothing.
func (f *Feed) isIdle(now time.Time) bool {
	isRequested := f.demand != noPoll || f.hasNextPage || f.hasHeldSends() || f.isPollAwaited
	expectsEvents := f.pollInterval < maxPollInterval || f.expectsWakes(now) || now.Before(f.cappedUntil)
	return f.IsReplicated && !isRequested && !expectsEvents
}

// hasNews reports whether the poll r has found anything to act on.
func (f *Feed) hasNews(r *Read, res *Result) bool {
	return len(res.rows) > 0 || f.signOfRollback(r, res.probeBefore, res.probeBefore) != ""
}
