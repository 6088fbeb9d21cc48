package sched

import "time"

// A handler that kills its process cannot count its own attempt. So in a slot whose owner died, the
// start of a handler is recorded in its event's row, and taken back when it returns. That count grows
// for bystanders too, until their trial tells them apart.
const (
	// TrialAfter recorded crashes an event runs without any other that has as many.
	TrialAfter = 2
	// ParkAfter recorded crashes it is parked.
	ParkAfter = TrialAfter + len(probation) + 1
)

// probation is how long a handler has to survive its first trials if others wait for theirs. Then it
// goes on, and its start does not count. The last trial takes as long as the handler.
var probation = [...]time.Duration{2 * time.Second, 30 * time.Second}

type trial struct {
	defendant *mailbox
	accused   list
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
	if n := max(0, int(t.crashes)-TrialAfter); n < len(probation) && t.acquitAt.IsZero() && !t.inChore {
		t.acquitAt = t.began.Add(probation[n])
		c.supervise(t)
	}
}
