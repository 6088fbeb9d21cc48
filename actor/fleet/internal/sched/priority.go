package sched

// A send may have a priority in place of its definition's. A mailbox competes at that of its first event, or at a higher
// one of an event behind it, since the events of an execution keep their order. Under a limit each priority has
// gates of its own, and so have cleanups. Their heads share a pool's permits as they share workers.

// latest has, for each priority, the number of a mailbox's last event that was sent with it, or 0. A delayed event counts
// from when it is read, which is a few seconds before its time.
type latest [Priorities]int64

// notePriority takes an event that joins a mailbox.
func (m *mailbox) notePriority(it item) {
	if it.Value.priority == 0 {
		return
	}
	if m.latest == nil {
		m.latest = new(latest)
	}
	level := it.Value.priority.Or(0)
	m.latest[level] = max(m.latest[level], it.Seq)
}

// sentLevel returns the priority that the events of a mailbox call for. head may be nil.
func (m *mailbox) sentLevel(head *item) int {
	level := m.slot.def.Priority
	if head == nil {
		m.latest = nil
		return level
	}
	if head.Value.tellsPriority {
		m.inherited = inheritance{} // it may start another run
	}
	level = head.Value.priority.Or(m.inherited.priority.Or(level))
	for higher := Priorities - 1; m.latest != nil && higher > level; higher-- {
		if seq := m.latest[higher]; seq > 0 && m.events.Has(seq) {
			return higher
		}
		m.latest[higher] = 0
	}
	return level
}

// takePriority takes a mailbox out of its queue if it belongs in that of another priority. head may be nil.
func (c *Core) takePriority(m *mailbox, head *item) {
	level := m.sentLevel(head)
	if m.ending == Closing || head != nil && head.Value.cleansUp {
		level = closingLevel
	}
	raise := int8(level - m.slot.def.Priority)
	if raise == m.raise {
		return
	}
	if m.isInQueue() {
		c.giveWay(m)
		c.enter(m, closed)
	}
	m.raise = raise
}

// waitlist has the heads of gates that lack a pool. Those at their definitions' priorities take turns, whatever those are.
type waitlist struct {
	ordinary list
	raised   *raisedLanes // nil until a head comes that competes at another level
}

// raisedLanes has a lane for each priority, and one for cleanups.
type raisedLanes struct {
	lanes [closingLevel + 1]list
	// wait and closedLast are as in fairness.
	wait       [ordinaryLane + 1]int
	closedLast bool
}

// ordinaryLane stands for waitlist.ordinary among the lanes.
const ordinaryLane = closingLevel + 1

func (w *waitlist) push(m *mailbox) {
	if m.raise == 0 {
		w.ordinary.push(m)
		return
	}
	if w.raised == nil {
		w.raised = new(raisedLanes)
	}
	w.raised.lanes[m.slot.def.Priority+int(m.raise)].push(m)
}

func (w *waitlist) len() int {
	n := w.ordinary.len
	if w.raised != nil {
		for i := range w.raised.lanes {
			n += w.raised.lanes[i].len
		}
	}
	return n
}

func (w *waitlist) all(yield func(*mailbox) bool) {
	for lane := range ordinaryLane + 1 {
		for m := w.first(lane); m != nil; m = m.next {
			if !yield(m) {
				return
			}
		}
	}
}

// first returns the first head of a lane, or nil.
func (w *waitlist) first(lane int) *mailbox {
	switch {
	case lane == ordinaryLane:
		return w.ordinary.first
	case w.raised == nil:
		return nil
	}
	return w.raised.lanes[lane].first
}

// takeTurn returns the head that gets the next permit. There has to be one.
func (w *waitlist) takeTurn() *mailbox {
	if w.raised == nil {
		return w.ordinary.first
	}
	wait := &w.raised.wait
	best, bestLevel := -1, 0
	for lane := range wait {
		m := w.first(lane)
		if m == nil || lane == closingLevel {
			continue
		}
		level := m.slot.def.Priority + int(m.raise)
		if best < 0 || wait[lane] < wait[best] || wait[lane] == wait[best] && level > bestLevel {
			best, bestLevel = lane, level
		}
	}
	cleanup := w.first(closingLevel)
	w.raised.closedLast = cleanup != nil && (best < 0 || !w.raised.closedLast)
	if w.raised.closedLast {
		return cleanup
	}
	passed := wait[best]
	for lane := range wait {
		wait[lane] = max(0, wait[lane]-passed)
	}
	wait[best] = stride(bestLevel)
	return w.first(best)
}
