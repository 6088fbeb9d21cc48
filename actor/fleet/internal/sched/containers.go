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
	firstUnsorted *mailbox
}

func (l *list) all(yield func(*mailbox) bool) {
	m := l.first
	for m != nil && yield(m) {
		m = m.next
	}
}

type link struct {
	list       *list
	prev, next *mailbox
}

func (l *list) push(m *mailbox) { l.insert(m, nil) }

// insert puts a mailbox before another, or last if that is nil.
func (l *list) insert(m, next *mailbox) {
	m.link = link{list: l, next: next}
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
	l := m.list
	if l == nil {
		return
	}
	if l.firstUnsorted == m {
		l.firstUnsorted = m.next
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
	deadline  time.Time
	id        uint64 // orders equal deadlines
	heapIndex int    // from 1 on
}

func (a *alarm) ownAlarm() *alarm { return a }

// deadlines is a heap of what waits for a time.
type deadlineHeap[T interface{ ownAlarm() *alarm }] []T

func (d *deadlineHeap[T]) set(x T, t time.Time) {
	a := x.ownAlarm()
	a.deadline = t
	if a.heapIndex == 0 {
		heap.Push(d, x)
	} else {
		heap.Fix(d, a.heapIndex-1)
	}
}

func (d *deadlineHeap[T]) remove(x T) {
	if at := x.ownAlarm().heapIndex; at > 0 {
		heap.Remove(d, at-1)
	}
}

func (d deadlineHeap[T]) hasDue(now time.Time) bool {
	return len(d) > 0 && !d[0].ownAlarm().deadline.After(now)
}

// before returns the first deadline, or t if that is earlier.
func (d deadlineHeap[T]) earliest(t time.Time) time.Time {
	if d.hasDue(t) {
		return d[0].ownAlarm().deadline
	}
	return t
}

func (d deadlineHeap[T]) Len() int { return len(d) }

func (d deadlineHeap[T]) Less(i, j int) bool {
	a, b := d[i].ownAlarm(), d[j].ownAlarm()
	return cmp.Or(a.deadline.Compare(b.deadline), cmp.Compare(a.id, b.id)) < 0
}

func (d deadlineHeap[T]) Swap(i, j int) {
	d[i], d[j] = d[j], d[i]
	d[i].ownAlarm().heapIndex, d[j].ownAlarm().heapIndex = i+1, j+1
}

func (d *deadlineHeap[T]) Push(x any) {
	*d = append(*d, x.(T))
	x.(T).ownAlarm().heapIndex = len(*d)
}

func (d *deadlineHeap[T]) Pop() any {
	last := len(*d) - 1
	x := (*d)[last]
	x.ownAlarm().heapIndex = 0
	*d = slices.Delete(*d, last, last+1)
	return x
}
