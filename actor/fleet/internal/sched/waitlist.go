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
	levels [cleanupLevel + 1]struct{ regulars, newcomers list }
	priorityShares
}

func (w *waitlist) push(m *mailbox) {
	g := m.gate
	atLevel := &w.levels[g.level()]
	oldest := older(atLevel.regulars.first, atLevel.newcomers.first)
	hasHadTurn := g.lastStartAt != 0 || slices.Contains(g.hadTurnAt, g.blockedOn)
	g.isNewcomer = !hasHadTurn && (oldest == nil || g.lastStartTicket < oldest.gate.ticket)
	target := &atLevel.regulars
	if g.isNewcomer {
		target = &atLevel.newcomers
	}
	// New heads belong near the back and others near the front, so the search begins at both ends.
	for front, back := target.first, target.last; front != nil; front, back = front.next, back.prev {
		if back.gate.ticket < m.gate.ticket {
			target.insert(m, back.next)
			return
		}
		if front.gate.ticket > m.gate.ticket {
			target.insert(m, front)
			return
		}
	}
	target.push(m)
}

// older returns the head that came first. Either may be nil.
func older(a, b *mailbox) *mailbox {
	if a == nil || b != nil && b.gate.ticket < a.gate.ticket {
		return b
	}
	return a
}

func (w *waitlist) len() (n int) {
	for i := range w.levels {
		n += w.levels[i].regulars.len + w.levels[i].newcomers.len
	}
	return n
}

// inTurn yields the gates of a pool's waiters in the order in which they get permits. The heads that already have a
// permit count as if they had started.
func (p *pool) waitersInOrder(yield func(*gate) bool) {
	planned := p.waiters.priorityShares
	for _, g := range p.reserved {
		planned.chargePlanned(g)
	}
	for _, g := range p.woken {
		planned.chargePlanned(g)
	}
	var regular, newcomer [cleanupLevel + 1]*mailbox
	for level := range p.waiters.levels {
		atLevel := &p.waiters.levels[level]
		regular[level], newcomer[level] = atLevel.regulars.first, atLevel.newcomers.first
	}
	for range p.waiters.len() {
		level := planned.nextLevel(func(level int) bool { return regular[level] != nil || newcomer[level] != nil })
		m := newcomer[level]
		if m == nil || planned.newcomerWentLast[level] {
			m = older(m, regular[level])
		}
		if m.gate.isNewcomer {
			newcomer[level] = m.next
		} else {
			regular[level] = m.next
		}
		planned.chargePlanned(m.gate)
		if !yield(m.gate) {
			return
		}
	}
}

// first returns the gate that gets the next permit, or nil.
func (p *pool) firstWaiter() *gate {
	for g := range p.waitersInOrder {
		return g
	}
	return nil
}

// front yields the first gates of inTurn, so that tending a pool takes a bounded time.
func (p *pool) firstWaiters(yield func(*gate) bool) {
	const maxWaiters = 128
	n := 0
	p.waitersInOrder(func(g *gate) bool {
		n++
		return yield(g) && n < maxWaiters
	})
}

// claimants yields the gates for which the pool fetches permits.
func (p *pool) gatesToFetchFor(yield func(*gate) bool) {
	for _, g := range p.nextUpElsewhere {
		if !yield(g) {
			return
		}
	}
	p.waitersInOrder(yield)
}

// shares divides the permits of a limit among the priorities and cleanups, as fairness divides workers.
type priorityShares struct {
	// gates counts the gates of each priority that need the limit, wherever their heads wait.
	gateCounts [cleanupLevel + 1]int
	// wait and closedLast are as in fairness.
	turnDistance    [Priorities]int
	cleanupWentLast bool
	// newLast tells for each level that a newcomer has had its last start.
	newcomerWentLast [cleanupLevel + 1]bool
}

// maxCredit bounds what a priority saves up while other limits hold it back. It is four starts at the lowest priority.
const maxCredit = 4 << (Priorities - 1)

// next returns the level whose turn it is, of those that compete, or -1 if none does.
func (s *priorityShares) nextLevel(competes func(level int) bool) int {
	best := -1
	for level := Priorities - 1; level >= 0; level-- {
		if competes(level) && (best < 0 || s.turnDistance[level] < s.turnDistance[best]) {
			best = level
		}
	}
	if competes(cleanupLevel) && (best < 0 || !s.cleanupWentLast) {
		return cleanupLevel
	}
	return best
}

// promise counts a start that is only planned. It is for a copy of the shares.
func (s *priorityShares) chargePlanned(g *gate) {
	level := g.level()
	s.newcomerWentLast[level] = g.isNewcomer
	s.cleanupWentLast = level == cleanupLevel
	if !s.cleanupWentLast {
		s.turnDistance[level] += stride(level)
	}
}

// charge puts off the next turn of a priority that has had a start.
func (s *priorityShares) charge(g *gate) {
	started := g.level()
	s.newcomerWentLast[started] = g.isNewcomer
	s.cleanupWentLast = started == cleanupLevel
	if s.cleanupWentLast {
		return
	}
	advance := s.turnDistance[started]
	for level, distance := range s.turnDistance {
		if s.gateCounts[level] > 0 { // a priority without work saves no turns
			advance = min(advance, distance)
		}
	}
	advance = max(advance, s.turnDistance[started]-maxCredit)
	for level := range s.turnDistance {
		s.turnDistance[level] = max(0, s.turnDistance[level]-advance)
	}
	s.turnDistance[started] += stride(started)
}
