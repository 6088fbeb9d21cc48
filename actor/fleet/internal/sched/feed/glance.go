package feed

import "time"

// A cluster sends no notifications, and a poll costs it a round of heartbeats. So the process glances at the highest
// number, which one node tells by itself, and polls when that has moved. The number is never more than a reason to
// poll: if it is out of date or wrong, an event waits for the next regular poll.

// GlanceInterval is the pause between two glances. An event of another process waits half of it on average.
const GlanceInterval = 150 * time.Millisecond

// glances is what the Feed knows of them.
type glances struct {
	glancing bool
	glanced  int64 // the number that the last one saw
}

// Glanced takes the highest number, as a glance has seen it. From the first call on, polls are as rare as with notifications.
func (f *Feed) Glanced(now time.Time, last int64) {
	// The live scan does not pass the numbers of others' slots at once, so each number counts only once.
	if last != f.glanced && last > f.live.done {
		f.Notify(now)
	}
	f.glancing, f.glanced = true, last
}
