package sched

import "time"

// A handler that kills its process cannot count its own attempt. So in a slot whose owner died, the
// start of a handler is recorded in its event's row, and taken back when it returns. That count grows
// for bystanders too, until their trial tells them apart.
const (
	// IsolateAtScore recorded crashes an event runs without any other that has as many.
	IsolateAtScore = 2
	// IsolatedCrashScore is what a crash counts in the first second of a trial. Later it counts once, since the
	// longer a handler runs, the more likely its process is killed for other reasons.
	IsolatedCrashScore = 3
	// ParkAtScore such a count the event is parked.
	ParkAtScore = IsolateAtScore + IsolatedCrashScore*(len(survivalTimes)+1)

	// recess is how long trials wait after a slot of a dead process was gained, whose events may crash
	// this one before they are on trial themselves.
	isolationPause = 2 * time.Second
)

// probation is how long a handler has to survive its first trials if others wait for theirs. Then it
// goes on, and its start does not count. The last trial takes as long as the handler.
var survivalTimes = [...]time.Duration{2 * time.Second, 30 * time.Second}

type isolation struct {
	isolated             *mailbox
	isolationQueue       list
	isolationPausedUntil time.Time
}

// adjourn begins a recess. The current trial no longer counts.
func (c *Core) pauseIsolation() {
	c.isolationPausedUntil = c.now.Add(isolationPause)
	if m := c.isolated; m != nil && m.task != nil {
		m.task.resetScoreAt = c.now
		c.supervise(m.task)
	}
}

// nextTrial begins a trial, for the event with the most crashes, or plans the end of the current one.
func (c *Core) advanceIsolation() {
	for c.isolationQueue.len > 0 && c.isolated == nil {
		next := c.isolationQueue.first
		for m := next.next; m != nil; m = m.next {
			if m.events.Head().Value.crashScore > next.events.Head().Value.crashScore {
				next = m
			}
		}
		c.isolated = next
		c.updateState(next)
	}
	if c.isolationQueue.len == 0 || c.isolated.state != running {
		return
	}
	t := c.isolated.task
	if n := max(0, int(t.crashScore)-IsolateAtScore) / IsolatedCrashScore; n < len(survivalTimes) && t.resetScoreAt.IsZero() && !t.inSideAction {
		t.resetScoreAt = t.began.Add(survivalTimes[n])
		c.supervise(t)
	}
}
