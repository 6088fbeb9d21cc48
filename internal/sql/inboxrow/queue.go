package inboxrow

import (
	"cmp"
	"slices"
	"sort"
	"time"
)

// Item is a row with a value of the caller's.
type Item[T any] struct {
	Row
	Value T
}

// Queue holds the rows of one execution in handling order. The zero value is empty. Pointers to
// its items are valid until it changes.
//
// No single comparison gives that order: plain rows go by sequence number, delayed ones by time, and
// senders' clocks differ. So it is a merge of sorted lists.
type Queue[T any] struct {
	plain  []Item[T]     // bySeq
	ranked []Item[T]     // all other rows that have a place: byRank
	later  []Item[T]     // delayed rows that Advance has not found due: byDue
	index  map[int64]Row // of ranked and later, once they are too long to search
}

const searchable = 16

func bySeq(a, b Row) int { return cmp.Compare(a.Seq, b.Seq) }
func byDue(a, b Row) int { return cmp.Or(cmp.Compare(a.NotBefore, b.NotBefore), bySeq(a, b)) }
func byAge(a, b Row) int { return cmp.Or(cmp.Compare(a.Since, b.Since), bySeq(a, b)) }

func byRank(a, b Row) int {
	switch {
	case a.Class == Delayed && b.Class == Delayed:
		return byAge(a, b)
	case a.Yields && !b.Yields:
		return 1
	case b.Yields && !a.Yields:
		return -1
	}
	return cmp.Or(cmp.Compare(a.Class, b.Class), bySeq(a, b))
}

func (r Row) precedes(plain Row) bool { return !r.Yields && (r.Class < Delayed || byAge(r, plain) < 0) }

func search[T any](list []Item[T], r Row, order func(a, b Row) int) (int, bool) {
	return sort.Find(len(list), func(i int) int { return order(r, list[i].Row) })
}

func insert[T any](list *[]Item[T], it Item[T], order func(a, b Row) int) {
	at, _ := search(*list, it.Row, order)
	*list = slices.Insert(*list, at, it)
}

// cut removes an item by moving the shorter side, since most leave near the front of a long list.
func cut[T any](list *[]Item[T], at int) Item[T] {
	l := *list
	it := l[at]
	switch {
	case len(l) == 1:
		*list = nil
	case at < len(l)/2:
		copy(l[1:], l[:at])
		l[0] = Item[T]{}
		*list = l[1:]
	default:
		*list = slices.Delete(l, at, at+1)
	}
	return it
}

// Len returns the number of rows, due or not.
func (q *Queue[T]) Len() int { return len(q.plain) + len(q.ranked) + len(q.later) }

// Add adds a row that is not in the queue.
func (q *Queue[T]) Add(it Item[T]) {
	switch it.Class {
	case Plain:
		insert(&q.plain, it, bySeq)
		return
	case Delayed:
		insert(&q.later, it, byDue)
	default:
		insert(&q.ranked, it, byRank)
	}
	if q.index != nil {
		q.index[it.Seq] = it.Row
	} else if len(q.ranked)+len(q.later) > searchable {
		q.index = make(map[int64]Row)
		for it := range q.Special {
			q.index[it.Seq] = it.Row
		}
	}
}

func (q *Queue[T]) locate(seq int64) (*[]Item[T], int) {
	if at, found := search(q.plain, Row{Seq: seq}, bySeq); found {
		return &q.plain, at
	}
	if q.index == nil {
		for _, list := range [...]*[]Item[T]{&q.ranked, &q.later} {
			if at := slices.IndexFunc(*list, func(it Item[T]) bool { return it.Seq == seq }); at >= 0 {
				return list, at
			}
		}
	} else if r, found := q.index[seq]; found {
		if at, found := search(q.ranked, r, byRank); found {
			return &q.ranked, at
		}
		at, _ := search(q.later, r, byDue)
		return &q.later, at
	}
	return nil, 0
}

// Has reports whether a row is in the queue.
func (q *Queue[T]) Has(seq int64) bool {
	list, _ := q.locate(seq)
	return list != nil
}

// Remove removes a row and returns it, if it is there.
func (q *Queue[T]) Remove(seq int64) (it Item[T], found bool) {
	list, at := q.locate(seq)
	if list == nil {
		return it, false
	}
	delete(q.index, seq)
	if len(q.index) == 0 {
		q.index = nil
	}
	return cut(list, at), true
}

// Advance gives delayed rows their place that are due now.
func (q *Queue[T]) Advance(now time.Time) {
	for len(q.later) > 0 && q.later[0].Due(now) {
		insert(&q.ranked, cut(&q.later, 0), byRank)
	}
}

// All yields the rows in handling order, as of the last Advance. A delayed row goes before the
// first plain one that arrived after it fell due. Those that are not due come last.
func (q *Queue[T]) All(yield func(*Item[T]) bool) {
	for ranked, plain, later := q.ranked, q.plain, q.later; ; {
		var it *Item[T]
		switch {
		case len(ranked) > 0 && (len(plain) == 0 || ranked[0].precedes(plain[0].Row)):
			it, ranked = &ranked[0], ranked[1:]
		case len(plain) > 0:
			it, plain = &plain[0], plain[1:]
		case len(later) > 0:
			it, later = &later[0], later[1:]
		}
		if it == nil || !yield(it) {
			return
		}
	}
}

// Head returns the first row of All, or nil. Nothing may be handled before it.
func (q *Queue[T]) Head() (head *Item[T]) {
	q.All(func(it *Item[T]) bool { head = it; return false })
	return head
}

// Special yields the rows that are not plain.
func (q *Queue[T]) Special(yield func(*Item[T]) bool) {
	for _, list := range [...][]Item[T]{q.ranked, q.later} {
		for i := range list {
			if !yield(&list[i]) {
				return
			}
		}
	}
}

// Sort puts the rows of one execution into handling order.
func Sort[T any](rows []T, now time.Time, row func(*T) Row) {
	var q Queue[T]
	for i := range rows {
		q.Add(Item[T]{row(&rows[i]), rows[i]})
	}
	q.Advance(now)
	i := 0
	for it := range q.All {
		rows[i] = it.Value
		i++
	}
}

// Plain returns the plain rows, by sequence number. The slice is valid until the queue changes.
func (q *Queue[T]) Plain() []Item[T] { return q.plain }

// KeepPlain removes all plain rows but the first n, and frees their memory.
func (q *Queue[T]) KeepPlain(n int) { q.plain = slices.Clone(q.plain[:n]) }
