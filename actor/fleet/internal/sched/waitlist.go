package sched

import "slices"

// waitlist has the heads of gates that lack a pool. It has a lane for each priority, and one for cleanups.
//
// A head that is woken may find that it lacks another pool. That must not cost it its turn, so each lane is ordered by
// age, and a priority is charged only when one of its heads starts.
//
// A newcomer is a head whose group has had no start since the oldest head of its lane came. Newcomers get every other
// start ahead of their turn. A group that pauses for less than a round is no newcomer, so pausing gains it nothing.
type waitlist struct {
	lanes [closingLevel + 1]struct{ regulars, newcomers list }
	shares
}

func (w *waitlist) push(m *mailbox) {
	g := m.gate
	lists := &w.lanes[g.level()]
	oldest := older(lists.regulars.first, lists.newcomers.first)
	hasHadTurn := g.startedAt != 0 || slices.Contains(g.passed, g.lacks)
	g.isNew = !hasHadTurn && (oldest == nil || g.served < oldest.gate.ticket)
	lane := &lists.regulars
	if g.isNew {
		lane = &lists.newcomers
	}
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

// older returns the head that came first. Either may be nil.
func older(a, b *mailbox) *mailbox {
	if a == nil || b != nil && b.gate.ticket < a.gate.ticket {
		return b
	}
	return a
}

func (w *waitlist) len() (n int) {
	for i := range w.lanes {
		n += w.lanes[i].regulars.len + w.lanes[i].newcomers.len
	}
	return n
}

// inTurn yields the gates of a pool's waiters in the order in which they get permits. The heads that already have a
// permit count as if they had started.
func (p *pool) inTurn(yield func(*gate) bool) {
	turns := p.waiters.shares
	for _, g := range p.reserved {
		turns.promise(g)
	}
	for _, g := range p.woken {
		turns.promise(g)
	}
	var regular, newcomer [closingLevel + 1]*mailbox
	for level := range p.waiters.lanes {
		lane := &p.waiters.lanes[level]
		regular[level], newcomer[level] = lane.regulars.first, lane.newcomers.first
	}
	for range p.waiters.len() {
		level := turns.next(func(level int) bool { return regular[level] != nil || newcomer[level] != nil })
		m := newcomer[level]
		if m == nil || turns.newLast[level] {
			m = older(m, regular[level])
		}
		if m.gate.isNew {
			newcomer[level] = m.next
		} else {
			regular[level] = m.next
		}
		turns.promise(m.gate)
		if !yield(m.gate) {
			return
		}
	}
}

// first returns the gate that gets the next permit, or nil.
func (p *pool) first() *gate {
	for g := range p.inTurn {
		return g
	}
	return nil
}

// front yields the first gates of inTurn, so that tending a pool takes a bounded time.
func (p *pool) front(yield func(*gate) bool) {
	const maxFront = 128
	n := 0
	p.inTurn(func(g *gate) bool {
		n++
		return yield(g) && n < maxFront
	})
}

// claimants yields the gates for which the pool fetches permits.
func (p *pool) claimants(yield func(*gate) bool) {
	for _, g := range p.coming {
		if !yield(g) {
			return
		}
	}
	p.inTurn(yield)
}

// shares divides the permits of a limit among the priorities and cleanups, as fairness divides workers.
type shares struct {
	// gates counts the gates of each priority that need the limit, wherever their heads wait.
	gates [closingLevel + 1]int
	// wait and closedLast are as in fairness.
	wait       [Priorities]int
	closedLast bool
	// newLast tells for each level that a newcomer has had its last start.
	newLast [closingLevel + 1]bool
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
func (s *shares) promise(g *gate) {
	level := g.level()
	s.newLast[level] = g.isNew
	s.closedLast = level == closingLevel
	if !s.closedLast {
		s.wait[level] += stride(level)
	}
}

// charge puts off the next turn of a priority that has had a start.
func (s *shares) charge(g *gate) {
	started := g.level()
	s.newLast[started] = g.isNew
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
