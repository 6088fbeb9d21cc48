package feed

import "time"

// A cluster sends no notifications, and a poll costs it a round of heartbeats. So the process glances at the highest
// number, which one node tells by itself, and polls when that has moved. The number is never more than a reason to
// poll: if it is out of date or wrong, an event waits for the next regular poll.

// An event of another process waits half of the pause between two glances on average.
const (
	// GlanceInterval is the pause of an idle process.
	GlanceInterval = 150 * time.Millisecond
	// ActiveGlanceInterval is the pause for ActivePeriod after a poll has found a new event, since more are likely to come.
	ActiveGlanceInterval = 40 * time.Millisecond
	// ActivePeriod is how long a process stays active.
	ActivePeriod = 30 * time.Second
)

// glances is what the Feed knows of them.
type glanceState struct {
	isGlancing     bool
	lastGlancedSeq int64 // the number that the last one saw
}

// Glanced takes the highest number, as a glance has seen it. From the first call on, polls are as rare as with notifications.
func (f *Feed) Glanced(now time.Time, last int64) {
	// The live scan does not pass the numbers of others' slots at once, so each number counts only once.
	if last != f.lastGlancedSeq && last > f.live.deliveredUpTo {
		f.Notify(now)
	}
	f.isGlancing, f.lastGlancedSeq = true, last
}

// GlancePause returns the pause before the next glance.
func (f *Feed) GlancePause(now time.Time) time.Duration {
	if now.Sub(f.lastNewEventAt) < ActivePeriod {
		return ActiveGlanceInterval
	}
	return GlanceInterval
}
