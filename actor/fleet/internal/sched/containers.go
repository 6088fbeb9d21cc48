package sched

import (
	"cmp"
	"container/heap"
	"slices"
	"time"
)

// list is an intrusive doubly linked list of mailboxes, so any mailbox can leave it in constant time. A mailbox is in
// at most one list, which its state determines.
type list struct {
	first, last *mailbox
	len         int
	// firstUnsorted is the first mailbox that was added out of order since the list was last sorted, or nil: see
	// queue_order.go.
	firstUnsorted *mailbox
}

// all yields the mailboxes in order. yield must not remove the mailbox that it is given.
func (l *list) all(yield func(*mailbox) bool) {
	m := l.first
	for m != nil && yield(m) {
		m = m.next
	}
}

// link is a mailbox's membership in a list.
type link struct {
	list       *list
	prev, next *mailbox
}

func (l *list) push(m *mailbox) { l.insert(m, nil) }

// insert puts m before next, or at the end if next is nil.
func (l *list) insert(m, next *mailbox) {
	m.link = link{list: l, next: next}
	if next == nil {
		m.prev = l.last
		l.last = m
	} else {
		m.prev = next.prev
		next.prev = m
	}
	if m.prev == nil {
		l.first = m
	} else {
		m.prev.next = m
	}
	l.len++
}

// unlink removes m from its list, if it is in one.
func (m *mailbox) unlink() {
	l := m.list
	if l == nil {
		return
	}
	if l.firstUnsorted == m {
		l.firstUnsorted = m.next // The unsorted part of the list now begins after m.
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

// alarm is embedded in a mailbox or pool, and holds its entry in a deadlineHeap.
type alarm struct {
	deadline  time.Time
	id        uint64 // orders equal deadlines deterministically
	heapIndex int    // the index in the heap plus 1, or 0 if no deadline is set
}

func (a *alarm) ownAlarm() *alarm { return a }

// hasDeadline reports whether a deadline is set, which means that the alarm is in its heap.
func (a *alarm) hasDeadline() bool { return a.heapIndex > 0 }

// indexInHeap returns the index of an alarm that has a deadline.
func (a *alarm) indexInHeap() int { return a.heapIndex - 1 }

// setIndexInHeap records that the alarm is at index i of its heap.
func (a *alarm) setIndexInHeap(i int) { a.heapIndex = i + 1 }

// clearIndexInHeap records that the alarm has left its heap.
func (a *alarm) clearIndexInHeap() { a.heapIndex = 0 }

// deadlineHeap is a min-heap of mailboxes or pools, ordered by their deadlines.
type deadlineHeap[T interface{ ownAlarm() *alarm }] []T

// set sets or replaces the deadline of x.
func (d *deadlineHeap[T]) set(x T, t time.Time) {
	a := x.ownAlarm()
	a.deadline = t
	if a.hasDeadline() {
		heap.Fix(d, a.indexInHeap())
	} else {
		heap.Push(d, x)
	}
}

// remove clears the deadline of x, if it has one.
func (d *deadlineHeap[T]) remove(x T) {
	if a := x.ownAlarm(); a.hasDeadline() {
		heap.Remove(d, a.indexInHeap())
	}
}

// hasDue reports whether the first deadline has been reached.
func (d deadlineHeap[T]) hasDue(now time.Time) bool {
	return len(d) > 0 && !d[0].ownAlarm().deadline.After(now)
}

// earliest returns the earlier of t and the heap's first deadline. It returns t if the heap is empty.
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

// Swap implements [heap.Interface]. Each alarm records its new index, by which set and remove find it.
func (d deadlineHeap[T]) Swap(i, j int) {
	d[i], d[j] = d[j], d[i]
	d[i].ownAlarm().setIndexInHeap(i)
	d[j].ownAlarm().setIndexInHeap(j)
}

// Push implements [heap.Interface]. Other code calls set instead.
func (d *deadlineHeap[T]) Push(x any) {
	*d = append(*d, x.(T))
	x.(T).ownAlarm().setIndexInHeap(len(*d) - 1)
}

// Pop implements [heap.Interface]. It removes the last element, which package heap has moved there. Other code calls
// remove instead.
func (d *deadlineHeap[T]) Pop() any {
	last := len(*d) - 1
	x := (*d)[last]
	x.ownAlarm().clearIndexInHeap()
	*d = slices.Delete(*d, last, last+1)
	return x
}
