package batcher

import "container/list"

// admission limits the number and the total size of the pending items. Callers that find no room wait,
// and are admitted in the order of their arrival.
//
// Large items may use only three quarters of the room. While a large item waits because of that limit,
// small items may pass it. All methods run under the batcher's lock.
type admission struct {
	maxItems, maxBytes int
	items, bytes       int
	large              struct{ items, bytes int } // the part of items and bytes that large items use
	waiting            [sizeClasses]list.List     // a list of *waiter for each class
	arrivals           uint64                     // the number of waiters so far
}

// waiter is a caller that waits for room. The batcher's lock guards its fields.
type waiter struct {
	size, class int
	arrival     uint64        // orders waiters across the classes
	decided     chan struct{} // closed when isDecided is set
	isDecided   bool          // the waiter was admitted or refused
	refused     bool          // the batcher was closed
	element     *list.Element
}

// fits reports whether there is room for an item. An empty queue accepts an item of any size.
func (a *admission) fits(size, class int) bool {
	if a.items == 0 {
		return true
	}
	return a.items < a.maxItems && size <= a.maxBytes-a.bytes && a.fitsClassLimit(size, class)
}

// fitsClassLimit reports whether an item stays within the limit for large items. A small item always
// does.
func (a *admission) fitsClassLimit(size, class int) bool {
	if class == small || a.large.items == 0 {
		return true
	}
	return a.large.items < a.maxItems-a.maxItems/4 && size <= a.maxBytes-a.maxBytes/4-a.large.bytes
}

// tryAcquire reserves room for an item, unless it does not fit or a waiting caller has precedence.
func (a *admission) tryAcquire(size, class int) bool {
	w := a.nextWaiter()
	waiterGoesFirst := w != nil && (class == w.class || a.fitsClassLimit(w.size, w.class))
	if waiterGoesFirst || !a.fits(size, class) {
		return false
	}
	a.acquire(size, class)
	return true
}

func (a *admission) acquire(size, class int) {
	a.items++
	a.bytes += size
	if class == large {
		a.large.items++
		a.large.bytes += size
	}
}

func (a *admission) enqueue(size, class int) *waiter {
	a.arrivals++
	w := &waiter{size: size, class: class, arrival: a.arrivals, decided: make(chan struct{})}
	w.element = a.waiting[class].PushBack(w)
	return w
}

// nextWaiter returns the waiter that must be admitted next, or nil.
func (a *admission) nextWaiter() *waiter {
	var heads [sizeClasses]*waiter
	for i := range heads {
		if e := a.waiting[i].Front(); e != nil {
			heads[i] = e.Value.(*waiter)
		}
	}
	s, l := heads[small], heads[large]
	if s == nil {
		return l
	}
	if l != nil && l.arrival < s.arrival && a.fitsClassLimit(l.size, large) {
		return l
	}
	return s
}

// abandon removes a waiter whose context has ended. Smaller items behind it may then fit.
func (a *admission) abandon(w *waiter) {
	a.waiting[w.class].Remove(w.element)
	a.admitWaiters()
}

func (a *admission) release(size, class int) {
	a.items--
	a.bytes -= size
	if class == large {
		a.large.items--
		a.large.bytes -= size
	}
	a.admitWaiters()
}

// admitWaiters reserves room for the waiters in order, until one does not fit.
func (a *admission) admitWaiters() {
	for w := a.nextWaiter(); w != nil && a.fits(w.size, w.class); w = a.nextWaiter() {
		a.acquire(w.size, w.class)
		a.wake(w)
	}
}

// refuseWaiters wakes all waiters without giving them room.
func (a *admission) refuseWaiters() {
	for w := a.nextWaiter(); w != nil; w = a.nextWaiter() {
		w.refused = true
		a.wake(w)
	}
}

func (a *admission) wake(w *waiter) {
	a.waiting[w.class].Remove(w.element)
	w.isDecided = true
	close(w.decided)
}
