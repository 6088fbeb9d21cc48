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
	ParkAtScore = IsolateAtScore + IsolatedCrashScore*(len(probation)+1)

	// recess is how long trials wait after a slot of a dead process was gained, whose events may crash
	// this one before they are on trial themselves.
	recess = 2 * time.Second
)

// probation is how long a handler has to survive its first trials if others wait for theirs. Then it
// goes on, and its start does not count. The last trial takes as long as the handler.
var probation = [...]time.Duration{2 * time.Second, 30 * time.Second}

type trial struct {
	defendant *mailbox
	accused   list
	resumeAt  time.Time
}

// adjourn begins a recess. The current trial no longer counts.
func (c *Core) adjourn() {
	c.resumeAt = c.now.Add(recess)
	if m := c.defendant; m != nil && m.task != nil {
		m.task.acquitAt = c.now
		c.supervise(m.task)
	}
}

// nextTrial begins a trial, for the event with the most crashes, or plans the end of the current one.
func (c *Core) nextTrial() {
	for c.accused.len > 0 && c.defendant == nil {
		next := c.accused.first
		for m := next.next; m != nil; m = m.next {
			if m.events.Head().Value.crashes > next.events.Head().Value.crashes {
				next = m
			}
		}
		c.defendant = next
		c.review(next)
	}
	if c.accused.len == 0 || c.defendant.state != running {
		return
	}
	t := c.defendant.task
	if n := max(0, int(t.crashes)-IsolateAtScore) / IsolatedCrashScore; n < len(probation) && t.acquitAt.IsZero() && !t.inChore {
		t.acquitAt = t.began.Add(probation[n])
		c.supervise(t)
	}
}
