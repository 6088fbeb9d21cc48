package sched

import (
	"cmp"
	"slices"
)

// place is where a mailbox stands in the line: see line.go.
type queuePosition struct {
	// since is in microseconds since 1970. It is when the first event came, fell due or ended its backoff, unless the
	// execution has had a turn after that.
	since int64
	seq   int64
}

// takePlace gives a mailbox the place of its first event, unless it is in a queue already. head may be nil.
func (c *Core) updatePosition(m *mailbox, head *item) {
	if m.isInQueue() || head == nil || !head.Due(c.now) {
		return
	}
	since := min(waitingSince(head), c.now.UnixMicro()) // the sender's clock may be ahead
	m.position = queuePosition{max(m.position.since, since), head.Seq}
}

func (m *mailbox) isInQueue() bool { return m.state >= queuedAtGate && m.state <= ready }

// leaveLostPlace takes a mailbox out of its queue if another process has tried its first event meanwhile.
func (c *Core) leaveQueueIfRetried(m *mailbox) {
	if m.isInQueue() && m.events.Head().NotBefore > m.position.since {
		c.swapHeadWithNext(m)
		c.setState(m, unscheduled)
	}
}

// sinceOf returns from when an event has waited, as any process can tell from its row.
func waitingSince(it *item) int64 { return max(it.Since, it.NotBefore) }

// rank returns the place by which a mailbox is sorted. Gates take turns, so a head has waited since its gate's last start
// at most.
func (m *mailbox) rank() queuePosition {
	if g := m.gate; g != nil && g.head == m {
		return queuePosition{max(m.position.since, g.lastStartAt), m.position.seq}
	}
	return m.position
}

func (p queuePosition) compare(other queuePosition) int {
	return cmp.Or(cmp.Compare(p.since, other.since), cmp.Compare(p.seq, other.seq))
}

func compareRanks(a, b *mailbox) int { return a.rank().compare(b.rank()) }

// join puts a mailbox last in a list that may have to be sorted.
func (l *list) pushRanked(m *mailbox) {
	if l.firstUnsorted == nil && l.last != nil && compareRanks(m, l.last) < 0 {
		l.firstUnsorted = m
	}
	l.push(m)
}

// sort orders a list by rank. It goes only as far into the sorted part as it has to, which is mostly a few steps:
// what joins out of order is an offer, and belongs near the front.
func (l *list) sort() {
	var late []*mailbox
	for l.firstUnsorted != nil {
		late = append(late, l.firstUnsorted)
		l.firstUnsorted.unlink()
	}
	slices.SortStableFunc(late, compareRanks)
	next := l.first
	for _, m := range late {
		if l.last == nil || compareRanks(l.last, m) <= 0 {
			l.push(m)
			continue
		}
		for compareRanks(next, m) <= 0 {
			next = next.next
		}
		l.insert(m, next)
	}
}

// sort orders the lanes by rank. Nothing is loaded ahead in the line, so soon stays empty.
func (q *readyQueue) sort() {
	for q.prefetched.len > 0 {
		m := q.prefetched.first
		m.unlink()
		q.ungated.pushRanked(m)
	}
	q.ungated.sort()
	q.gated.sort()
}

// sortGate makes the oldest mailbox at a gate its head.
func (c *Core) sortGate(g *gate) {
	g.queue.sort()
	if g.head != nil && g.queue.len > 0 && g.queue.first.position.compare(g.head.position) < 0 {
		c.swapHeadWithNext(g.head)
	}
}

// giveWay lets the head of a gate change places with the next mailbox there. So the gate keeps its turn for a worker or
// a permit, even if that head then leaves.
func (c *Core) swapHeadWithNext(m *mailbox) {
	g := m.gate
	if g == nil || g.head != m || g.queue.len == 0 {
		return
	}
	next := g.queue.first
	involvesSuspect := m.state == awaitingIsolation || c.isolated == m || next.crashScore() >= IsolateAtScore
	if involvesSuspect || m.level() != next.level() {
		return
	}
	next.unlink()
	m.list.insert(next, m)
	m.unlink()
	g.head = next
	next.state, m.state = m.state, queuedAtGate // so all counts stay as they are
	g.queue.pushRanked(m)
}

func (m *mailbox) crashScore() uint8 {
	if head := m.events.Head(); head != nil {
		return head.Value.crashScore
	}
	return 0
}
