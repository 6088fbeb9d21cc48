package sched

// waitlist holds the heads that are blocked on one pool, and decides whose turn it is. Each priority gets twice as many
// starts as the one below, and within a level the oldest head goes first.
//
// A woken head may find that it lacks another pool, and that must not cost it its turn. So each list is ordered by the
// heads' tickets, and a level is charged only when one of its heads starts.
//
// As in fq_codel, a group that has been idle goes first once. A head is a newcomer if its group has had no start since
// the oldest head of its level arrived. Newcomers get at most every other start ahead of their turn. A group that
// pauses for less than a round is not a newcomer, so pausing gains it nothing.
type waitlist struct {
	levels [cleanupLevel + 1]struct{ regulars, newcomers list }
	priorityShares
}

// push adds the head m to the waitlist in the order of tickets, and decides whether it is a newcomer. A newcomer's gate
// has not started a task yet, and the head has not had its turn at this pool. Its group must also have had no start
// since the oldest waiter of its level became a head.
func (w *waitlist) push(m *mailbox) {
	g := m.gate
	atLevel := &w.levels[g.level()]
	oldest := older(atLevel.regulars.first, atLevel.newcomers.first)
	hasStartedTask := g.lastStartAt != 0
	hasHadTurn := hasStartedTask || g.hasHadTurnAt(g.blockedOn)
	// Unlike lastStartAt, lastStartTicket also covers the starts at earlier gates of the same groups.
	wasIdleForRound := oldest == nil || g.lastStartTicket < oldest.gate.ticket
	g.isNewcomer = !hasHadTurn && wasIdleForRound
	if g.isNewcomer {
		atLevel.newcomers.insertByTicket(m)
	} else {
		atLevel.regulars.insertByTicket(m)
	}
}

// insertByTicket adds the head m to a list of heads that is ordered by their tickets. New heads belong near the back
// and others near the front, so the search begins at both ends.
func (l *list) insertByTicket(m *mailbox) {
	for front, back := l.first, l.last; front != nil; front, back = front.next, back.prev {
		if back.gate.ticket < m.gate.ticket {
			l.insert(m, back.next)
			return
		}
		if front.gate.ticket > m.gate.ticket {
			l.insert(m, front)
			return
		}
	}
	l.push(m) // The list is empty.
}

// older returns the head with the lower ticket. Either may be nil.
func older(a, b *mailbox) *mailbox {
	switch {
	case a == nil:
		return b
	case b == nil:
		return a
	case b.gate.ticket < a.gate.ticket:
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

// waitersInOrder yields the gates of the pool's waiters in the order in which they will get permits. It simulates their
// turns on a copy of the shares. Heads that have a reserved permit or are woken count as if they had started.
func (p *pool) waitersInOrder(yield func(*gate) bool) {
	planned := p.waiters.priorityShares
	for _, g := range p.reserved {
		planned.chargePlanned(g)
	}
	for _, g := range p.woken {
		planned.chargePlanned(g)
	}
	// These hold, for each level, the first head of each list that has not been yielded yet.
	var nextRegular, nextNewcomer [cleanupLevel + 1]*mailbox
	for level := range p.waiters.levels {
		atLevel := &p.waiters.levels[level]
		nextRegular[level], nextNewcomer[level] = atLevel.regulars.first, atLevel.newcomers.first
	}
	hasHeadLeft := func(level int) bool { return nextRegular[level] != nil || nextNewcomer[level] != nil }
	for range p.waiters.len() {
		level := planned.nextLevel(hasHeadLeft)
		// A newcomer goes ahead of its turn, but not twice in a row. Otherwise the oldest head goes.
		m := nextNewcomer[level]
		if m == nil || planned.newcomerWentLast[level] {
			m = older(nextNewcomer[level], nextRegular[level])
		}
		if m.gate.isNewcomer {
			nextNewcomer[level] = m.next
		} else {
			nextRegular[level] = m.next
		}
		planned.chargePlanned(m.gate)
		if !yield(m.gate) {
			return
		}
	}
}

// firstWaiter returns the gate that gets the next permit, or nil.
func (p *pool) firstWaiter() *gate {
	for g := range p.waitersInOrder {
		return g
	}
	return nil
}

// firstWaiters is like waitersInOrder, but stops early, so that updating a pool takes a bounded time.
func (p *pool) firstWaiters(yield func(*gate) bool) {
	const maxWaiters = 128
	n := 0
	p.waitersInOrder(func(g *gate) bool {
		n++
		return yield(g) && n < maxWaiters
	})
}

// gatesToFetchFor yields the gates for which the pool requests permits: those that are next up at another pool, and
// then its own waiters.
func (p *pool) gatesToFetchFor(yield func(*gate) bool) {
	for _, g := range p.nextUpElsewhere {
		if !yield(g) {
			return
		}
	}
	p.waitersInOrder(yield)
}

// priorityShares divides the permits of a limit among the levels, as fairness divides workers.
type priorityShares struct {
	// gateCounts counts the gates of each level that need the limit, wherever their heads wait.
	gateCounts [cleanupLevel + 1]int
	// turnDistance and cleanupWentLast have the same meaning as in fairness.
	turnDistance    [Priorities]int
	cleanupWentLast bool
	// newcomerWentLast is true for a level whose last start went to a newcomer.
	newcomerWentLast [cleanupLevel + 1]bool
}

// maxCredit limits how many turns a priority saves up while other limits hold it back. It equals four starts at the
// lowest priority.
const maxCredit = 4 << (Priorities - 1)

// nextLevel returns the level whose turn it is, among those that compete, or noLevel if none does.
func (s *priorityShares) nextLevel(competes func(level int) bool) int {
	best := noLevel
	for level := Priorities - 1; level >= 0; level-- {
		if !competes(level) {
			continue
		}
		if best == noLevel || s.turnDistance[level] < s.turnDistance[best] {
			best = level
		}
	}
	// A cleanup goes before all priorities, unless the last start was a cleanup's too and a priority competes.
	isCleanupsTurn := best == noLevel || !s.cleanupWentLast
	if competes(cleanupLevel) && isCleanupsTurn {
		return cleanupLevel
	}
	return best
}

// chargePlanned postpones the next turn of the level of g, for a start that has not happened yet. Unlike charge, it
// does not keep the distances small. It must be called only on a copy of the shares.
func (s *priorityShares) chargePlanned(g *gate) {
	level := g.level()
	s.newcomerWentLast[level] = g.isNewcomer
	s.cleanupWentLast = level == cleanupLevel
	if level != cleanupLevel { // Cleanups have no distance.
		s.turnDistance[level] += stride(level)
	}
}

// charge records a start at g, which postpones the next turn of the gate's level by its stride. Only the differences
// between the distances matter, so it first reduces all of them, to keep them small.
func (s *priorityShares) charge(g *gate) {
	started := g.level()
	s.newcomerWentLast[started] = g.isNewcomer
	s.cleanupWentLast = started == cleanupLevel
	if started == cleanupLevel { // Cleanups have no distance.
		return
	}
	// The reduction is the smallest distance among the priorities with work. The distance of a priority without work
	// stops at 0, so that priority does not save up turns.
	reduction := s.turnDistance[started]
	for level, distance := range s.turnDistance {
		if s.gateCounts[level] > 0 {
			reduction = min(reduction, distance)
		}
	}
	// A priority with work that other limits hold back does save up turns. To bound them, the reduction is large enough
	// to bring the distance of the started level down to maxCredit.
	reduction = max(reduction, s.turnDistance[started]-maxCredit)
	for level := range s.turnDistance {
		s.turnDistance[level] = max(0, s.turnDistance[level]-reduction)
	}
	s.turnDistance[started] += stride(started)
}
