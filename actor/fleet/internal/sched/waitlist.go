package sched

// waitlist has the heads of gates that lack a pool. It has a lane for each priority, and one for cleanups.
//
// A head that is woken may find that it lacks another pool. That must not cost it its turn, so each lane is ordered by
// age, and a priority is charged only when one of its heads starts.
type waitlist struct {
	lanes [closingLevel + 1]list
	shares
	// dealt counts the starts of the pool's block that a timetable has meant for each priority.
	dealt [closingLevel + 1]int
}

func (w *waitlist) push(m *mailbox) {
	lane := &w.lanes[m.gate.level()]
	// New heads belong near the back and others near the front, so the search begins at both ends.
	for front, back := lane.first, lane.last; front != nil; front, back = front.next, back.prev {
		if back.gate.ticket < m.gate.ticket {
			lane.insert(m, back.next)
			return
		}
		if front.gate.ticket > m.gate.ticket {
			lane.insert(m, front)
			return
		}
	}
	lane.push(m)
}

func (w *waitlist) len() (n int) {
	for i := range w.lanes {
		n += w.lanes[i].len
	}
	return n
}

func (w *waitlist) all(yield func(*mailbox) bool) {
	for i := range w.lanes {
		for m := range w.lanes[i].all {
			if !yield(m) {
				return
			}
		}
	}
}

func (w *waitlist) dealtStarts() (n int) {
	for _, starts := range w.dealt {
		n += starts
	}
	return n
}

// first returns the head that gets the next permit. There has to be one. The heads that are already woken count as if
// they had started.
func (w *waitlist) first(woken []*gate) *mailbox {
	turns, dealt := w.shares, w.dealt
	for _, g := range woken {
		turns.promise(g.level())
		dealt[g.level()]--
	}
	level := turns.next(func(level int) bool { return w.lanes[level].len > 0 && dealt[level] > 0 })
	if level < 0 {
		level = turns.next(func(level int) bool { return w.lanes[level].len > 0 })
	}
	return w.lanes[level].first
}

// shares divides the permits of a limit among the priorities and cleanups, as fairness divides workers.
type shares struct {
	// gates counts the gates of each priority that need the limit, wherever their heads wait.
	gates [closingLevel + 1]int
	// wait and closedLast are as in fairness.
	wait       [Priorities]int
	closedLast bool
}

// maxCredit bounds what a priority saves up while other limits hold it back. It is four starts at the lowest priority.
const maxCredit = 4 << (Priorities - 1)

// next returns the level whose turn it is, of those that compete, or -1 if none does.
func (s *shares) next(competes func(level int) bool) int {
	best := -1
	for level := Priorities - 1; level >= 0; level-- {
		if competes(level) && (best < 0 || s.wait[level] < s.wait[best]) {
			best = level
		}
	}
	if competes(closingLevel) && (best < 0 || !s.closedLast) {
		return closingLevel
	}
	return best
}

// promise counts a start that is only planned. It is for a copy of the shares.
func (s *shares) promise(level int) {
	s.closedLast = level == closingLevel
	if !s.closedLast {
		s.wait[level] += stride(level)
	}
}

// charge puts off the next turn of a priority that has had a start.
func (s *shares) charge(started int) {
	s.closedLast = started == closingLevel
	if s.closedLast {
		return
	}
	passed := s.wait[started]
	for level, wait := range s.wait {
		if s.gates[level] > 0 { // a priority without work saves no turns
			passed = min(passed, wait)
		}
	}
	passed = max(passed, s.wait[started]-maxCredit)
	for level := range s.wait {
		s.wait[level] = max(0, s.wait[level]-passed)
	}
	s.wait[started] += stride(started)
}
