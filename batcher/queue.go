package batcher

// A ticket is in up to three doubly linked lists at once, each ordered from the oldest to the newest.
const (
	byReadiness = iota // the items that may be sent
	byAge              // all pending items, which is also the order of their original deadlines
	byKey              // the pending items of one key
	listCount
)

type links[T any] struct{ prev, next *Ticket[T] }

// unlink takes t out of a list and returns its neighbours.
func (t *Ticket[T]) unlink(list int) (prev, next *Ticket[T]) {
	at := &t.links[list]
	prev, next = at.prev, at.next
	if prev != nil {
		prev.links[list].next = next
	}
	if next != nil {
		next.links[list].prev = prev
	}
	at.prev, at.next = nil, nil
	return prev, next
}

// fifo is a linked list of tickets, with their number and total size.
type fifo[T any] struct {
	list       int
	head, tail *Ticket[T]
	len, bytes int
}

func (l *fifo[T]) push(t *Ticket[T]) {
	if l.tail == nil {
		l.head = t
	} else {
		t.links[l.list].prev, l.tail.links[l.list].next = l.tail, t
	}
	l.tail = t
	l.len++
	l.bytes += t.Size
}

func (l *fifo[T]) remove(t *Ticket[T]) {
	prev, next := t.unlink(l.list)
	if prev == nil {
		l.head = next
	}
	if next == nil {
		l.tail = prev
	}
	l.len--
	l.bytes -= t.Size
}
