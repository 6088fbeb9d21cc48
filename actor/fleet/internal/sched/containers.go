package sched

import (
	"cmp"
	"container/heap"
	"time"
)

// list is a queue of mailboxes that any of them can leave at no cost. A mailbox is in one list at
// most, which its state decides.
type list struct {
	first, last *mailbox
	len         int
}

type link struct {
	in         *list
	prev, next *mailbox
}

func (l *list) push(m *mailbox) {
	m.link = link{in: l, prev: l.last}
	if l.last == nil {
		l.first = m
	} else {
		l.last.next = m
	}
	l.last = m
	l.len++
}

func (m *mailbox) unlink() {
	l := m.in
	if l == nil {
		return
	}
	if m.prev == nil {
		l.first = m.next
	} else {
		m.prev.next = m.next
	}
	if m.next == nil {
		l.last = m.prev
	} else {
		m.next.prev = m.prev
	}
	l.len--
	m.link = link{}
}

// deadlines is a heap of the mailboxes that wait for a time.
type deadlines []*mailbox

func (d *deadlines) set(m *mailbox, t time.Time) {
	if m.deadline = t; m.heapAt == 0 {
		heap.Push(d, m)
	} else {
		heap.Fix(d, m.heapAt-1)
	}
}

func (d *deadlines) remove(m *mailbox) {
	if m.heapAt > 0 {
		heap.Remove(d, m.heapAt-1)
	}
}

func (d deadlines) Len() int { return len(d) }

func (d deadlines) Less(i, j int) bool {
	return cmp.Or(d[i].deadline.Compare(d[j].deadline), cmp.Compare(d[i].number, d[j].number)) < 0
}

func (d deadlines) Swap(i, j int) {
	d[i], d[j] = d[j], d[i]
	d[i].heapAt, d[j].heapAt = i+1, j+1
}

func (d *deadlines) Push(x any) {
	m := x.(*mailbox)
	*d = append(*d, m)
	m.heapAt = len(*d)
}

func (d *deadlines) Pop() any {
	last := len(*d) - 1
	m := (*d)[last]
	(*d)[last], m.heapAt = nil, 0
	*d = (*d)[:last]
	return m
}
