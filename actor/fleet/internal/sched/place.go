package sched

import (
	"cmp"
	"slices"
)

// place is where a mailbox stands in the line: see line.go.
type place struct {
	// since is in microseconds since 1970. It is when the first event came, fell due or ended its backoff, unless the
	// execution has had a turn after that.
	since int64
	seq   int64
}

// takePlace gives a mailbox the place of its first event, unless it is in a queue already. head may be nil.
func (c *Core) takePlace(m *mailbox, head *item) {
	if m.isInQueue() || head == nil || !head.Due(c.now) {
		return
	}
	since := min(sinceOf(head), c.now.UnixMicro()) // the sender's clock may be ahead
	m.place = place{max(m.place.since, since), head.Seq}
}

func (m *mailbox) isInQueue() bool { return m.state >= queued && m.state <= ready }

// leaveLostPlace takes a mailbox out of its queue if another process has tried its first event meanwhile.
func (c *Core) leaveLostPlace(m *mailbox) {
	if m.isInQueue() && m.events.Head().NotBefore > m.place.since {
		c.giveWay(m)
		c.enter(m, closed)
	}
}

// sinceOf returns from when an event has waited, as any process can tell from its row.
func sinceOf(it *item) int64 { return max(it.Since, it.NotBefore) }

// rank returns the place by which a mailbox is sorted. Gates take turns, so a head has waited since its gate's last start
// at most.
func (m *mailbox) rank() place {
	if g := m.gate; g != nil && g.head == m {
		return place{max(m.place.since, g.startedAt), m.place.seq}
	}
	return m.place
}

func (p place) compare(other place) int {
	return cmp.Or(cmp.Compare(p.since, other.since), cmp.Compare(p.seq, other.seq))
}

func byRank(a, b *mailbox) int { return a.rank().compare(b.rank()) }

// join puts a mailbox last in a list that may have to be sorted.
func (l *list) join(m *mailbox) {
	if l.unsorted == nil && l.last != nil && byRank(m, l.last) < 0 {
		l.unsorted = m
	}
	l.push(m)
}

// sort orders a list by rank. It goes only as far into the sorted part as it has to, which is mostly a few steps:
// what joins out of order is an offer, and belongs near the front.
func (l *list) sort() {
	var late []*mailbox
	for l.unsorted != nil {
		late = append(late, l.unsorted)
		l.unsorted.unlink()
	}
	slices.SortStableFunc(late, byRank)
	next := l.first
	for _, m := range late {
		if l.last == nil || byRank(l.last, m) <= 0 {
			l.push(m)
			continue
		}
		for byRank(next, m) <= 0 {
			next = next.next
		}
		l.insert(m, next)
	}
}

// sort orders the lanes by rank. Nothing is loaded ahead in the line, so soon stays empty.
func (l *lanes) sort() {
	for l.soon.len > 0 {
		m := l.soon.first
		m.unlink()
		l.free.join(m)
	}
	l.free.sort()
	l.gated.sort()
}

// sortGate makes the oldest mailbox at a gate its head.
func (c *Core) sortGate(g *gate) {
	g.queue.sort()
	if g.head != nil && g.queue.len > 0 && g.queue.first.place.compare(g.head.place) < 0 {
		c.giveWay(g.head)
	}
}

// giveWay lets the head of a gate change places with the next mailbox there. So the gate keeps its turn for a worker or
// a permit, even if that head then leaves.
func (c *Core) giveWay(m *mailbox) {
	g := m.gate
	if g == nil || g.head != m || g.queue.len == 0 {
		return
	}
	next := g.queue.first
	mayComeToTrial := m.state == quarantined || c.defendant == m || next.crashes() >= IsolateAtScore
	if mayComeToTrial || m.level() != next.level() {
		return
	}
	next.unlink()
	m.in.insert(next, m)
	m.unlink()
	g.head = next
	next.state, m.state = m.state, queued // so all counts stay as they are
	g.queue.join(m)
}

func (m *mailbox) crashes() uint8 {
	if head := m.events.Head(); head != nil {
		return head.Value.crashes
	}
	return 0
}
