package sched

import (
	"cmp"
	"slices"
)

// In the shared queue (shared_queue.go), all processes must agree on which mailbox is the oldest, although they learn
// of events in different orders. This file gives each mailbox a position, and sorts queues by it.

// queuePosition orders mailboxes by how long they have waited.
type queuePosition struct {
	// since is when the first event arrived, fell due or ended its backoff, or when the execution last had a turn if
	// that is later. It is in microseconds since 1970.
	since int64
	seq   int64 // the first event's sequence number, which breaks ties
}

// updatePosition sets the position of m from firstEvent, its first event. The position stays as it is if m is already
// in a queue, or if firstEvent is nil or not due.
func (c *Core) updatePosition(m *mailbox, firstEvent *item) {
	if m.isInQueue() {
		return
	}
	hasDueEvent := firstEvent != nil && firstEvent.Due(c.now)
	if !hasDueEvent {
		return
	}
	since := min(waitingSince(firstEvent), c.now.UnixMicro()) // The sender's clock may be ahead.
	// removeGoneEvents sets position.since to the time of the execution's last turn. Keeping the later time puts an
	// execution that has just had a turn behind the others, however old its next event is.
	m.position = queuePosition{since: max(m.position.since, since), seq: firstEvent.Seq}
}

// isInQueue reports whether m waits in a queue for a worker, a permit or an isolated run.
func (m *mailbox) isInQueue() bool { return m.state >= queuedAtGate && m.state <= ready }

// leaveQueueIfRetried takes m out of its queue if another process has tried its first event since m got its position.
// That shows as a backoff that ends later than the position. The caller must then call updateState, which gives m a new
// position once the backoff has ended.
func (c *Core) leaveQueueIfRetried(m *mailbox) {
	if m.isInQueue() && m.events.Head().NotBefore > m.position.since {
		c.passGateTurnToNext(m)
		c.setState(m, unscheduled)
	}
}

// waitingSince returns since when an event has been waiting, in microseconds since 1970. It uses only the row, so all
// processes get the same result.
func waitingSince(it *item) int64 { return max(it.Since, it.NotBefore) }

// rank returns the position by which m is sorted. Gates take turns, so the head of a gate counts as waiting only since
// the gate's last start.
func (m *mailbox) rank() queuePosition {
	if m.isHeadOfGate() {
		return queuePosition{since: max(m.position.since, m.gate.lastStartAt), seq: m.position.seq}
	}
	return m.position
}

func (m *mailbox) isHeadOfGate() bool { return m.gate != nil && m.gate.head == m }

func (p queuePosition) compare(other queuePosition) int {
	return cmp.Or(cmp.Compare(p.since, other.since), cmp.Compare(p.seq, other.seq))
}

func compareRanks(a, b *mailbox) int { return a.rank().compare(b.rank()) }

// pushRanked appends m to the list. If that breaks the order of ranks, it records where, so that sort need not examine
// the whole list.
func (l *list) pushRanked(m *mailbox) {
	isSorted := l.firstUnsorted == nil
	if isSorted && !l.belongsAtEnd(m) {
		l.firstUnsorted = m
	}
	l.push(m)
}

// belongsAtEnd reports whether m can follow the list's last mailbox without breaking the order of ranks.
func (l *list) belongsAtEnd(m *mailbox) bool { return l.last == nil || compareRanks(l.last, m) <= 0 }

// sort orders the list by rank. It removes the tail that begins at firstUnsorted, sorts it, and merges it back in. The
// merge usually takes only a few steps, because a mailbox that arrives out of order is typically an old offer, and
// belongs near the front.
func (l *list) sort() {
	var late []*mailbox
	for l.firstUnsorted != nil {
		late = append(late, l.firstUnsorted)
		l.firstUnsorted.unlink() // This advances firstUnsorted to the next mailbox.
	}
	slices.SortStableFunc(late, compareRanks)
	next := l.first
	for _, m := range late {
		if l.belongsAtEnd(m) {
			l.push(m)
			continue
		}
		// The last mailbox ranks after m, so next cannot run off the end.
		for compareRanks(next, m) <= 0 {
			next = next.next
		}
		l.insert(m, next)
	}
}

// sort orders the ready queue by rank, for a definition in the shared queue. Mailboxes that were prefetched before the
// definition joined the shared queue return to ungated, because chooseNext would otherwise prefer them to older ones.
func (q *readyQueue) sort() {
	for q.prefetched.len > 0 {
		m := q.prefetched.first
		m.unlink()
		q.ungated.pushRanked(m)
	}
	q.ungated.sort()
	q.gated.sort()
}

// restoreQueuePosition moves m from the back of its queue to the place that its rank gives it. It is for a mailbox
// whose task was refused CPU, and so has not had its turn. It does nothing unless m waits for a worker or behind the
// head of a gate.
func restoreQueuePosition(m *mailbox) {
	if m.state != ready && m.state != queuedAtGate {
		return
	}
	l := m.list
	m.unlink()
	next := l.first
	for next != nil && compareRanks(next, m) <= 0 {
		next = next.next
	}
	l.insert(m, next)
}

// sortGate sorts the queue of g. If the first mailbox in that queue is older than the gate's head, the two change
// places, provided that passGateTurnToNext allows it.
func (c *Core) sortGate(g *gate) {
	g.queue.sort()
	if g.head == nil || g.queue.len == 0 {
		return
	}
	// This compares positions, because the head's rank would make it seem only as old as the gate's last start.
	isNextOlder := g.queue.first.position.compare(g.head.position) < 0
	if isNextOlder {
		c.passGateTurnToNext(g.head)
	}
}

// passGateTurnToNext makes the next mailbox at m's gate the head, and puts m into the gate's queue. The new head takes
// over m's state and its place in its list. Callers use this before they take m away, so that the gate does not lose
// its turn for a worker or a permit.
//
// It does nothing if m is not a head, if no mailbox is behind it, if the two have different levels, or if isolation
// is involved.
func (c *Core) passGateTurnToNext(m *mailbox) {
	g := m.gate
	if !m.isHeadOfGate() || g.queue.len == 0 {
		return
	}
	next := g.queue.first
	// A mailbox that is suspected of crashing the process has to pass through isolation (crash_isolation.go), so it can
	// neither give up its state nor take over another mailbox's.
	isHeadSuspect := m.state == awaitingIsolation || c.isolated == m
	involvesSuspect := isHeadSuspect || next.crashScore() >= IsolateAtScore
	if involvesSuspect || m.level() != next.level() {
		return
	}
	next.unlink()
	m.list.insert(next, m)
	m.unlink()
	g.head = next
	// The two mailboxes exchange their states, so all counters stay correct without setState.
	next.state, m.state = m.state, queuedAtGate
	g.queue.pushRanked(m)
}
