package sched

import (
	"cmp"
	"container/heap"
	"slices"
	"time"
)

// list is a queue of mailboxes that any of them can leave at no cost. A mailbox is in one list at
// most, which its state decides.
type list struct {
	first, last *mailbox
	len         int
	// unsorted is the first that has joined out of order since the list was sorted, or nil.
	unsorted *mailbox
}

func (l *list) all(yield func(*mailbox) bool) {
	m := l.first
	for m != nil && yield(m) {
		m = m.next
	}
}

type link struct {
	in         *list
	prev, next *mailbox
}

func (l *list) push(m *mailbox) { l.insert(m, nil) }

// insert puts a mailbox before another, or last if that is nil.
func (l *list) insert(m, next *mailbox) {
	m.link = link{in: l, next: next}
	if next == nil {
		m.prev, l.last = l.last, m
	} else {
		m.prev, next.prev = next.prev, m
	}
	if m.prev == nil {
		l.first = m
	} else {
		m.prev.next = m
	}
	l.len++
}

func (m *mailbox) unlink() {
	l := m.in
	if l == nil {
		return
	}
	if l.unsorted == m {
		l.unsorted = m.next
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

// alarm is a place among deadlines.
type alarm struct {
	deadline time.Time
	number   uint64 // orders equal deadlines
	heapAt   int    // from 1 on
}

func (a *alarm) ownAlarm() *alarm { return a }

// deadlines is a heap of what waits for a time.
type deadlines[T interface{ ownAlarm() *alarm }] []T

func (d *deadlines[T]) set(x T, t time.Time) {
	a := x.ownAlarm()
	a.deadline = t
	if a.heapAt == 0 {
		heap.Push(d, x)
	} else {
		heap.Fix(d, a.heapAt-1)
	}
}

func (d *deadlines[T]) remove(x T) {
	if at := x.ownAlarm().heapAt; at > 0 {
		heap.Remove(d, at-1)
	}
}

func (d deadlines[T]) due(now time.Time) bool {
	return len(d) > 0 && !d[0].ownAlarm().deadline.After(now)
}

// before returns the first deadline, or t if that is earlier.
func (d deadlines[T]) before(t time.Time) time.Time {
	if d.due(t) {
		return d[0].ownAlarm().deadline
	}
	return t
}

func (d deadlines[T]) Len() int { return len(d) }

func (d deadlines[T]) Less(i, j int) bool {
	a, b := d[i].ownAlarm(), d[j].ownAlarm()
	return cmp.Or(a.deadline.Compare(b.deadline), cmp.Compare(a.number, b.number)) < 0
}

func (d deadlines[T]) Swap(i, j int) {
	d[i], d[j] = d[j], d[i]
	d[i].ownAlarm().heapAt, d[j].ownAlarm().heapAt = i+1, j+1
}

func (d *deadlines[T]) Push(x any) {
	*d = append(*d, x.(T))
	x.(T).ownAlarm().heapAt = len(*d)
}

func (d *deadlines[T]) Pop() any {
	last := len(*d) - 1
	x := (*d)[last]
	x.ownAlarm().heapAt = 0
	*d = slices.Delete(*d, last, last+1)
	return x
}
