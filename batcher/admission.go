package batcher

import "container/list"

// admission bounds what is pending by count and bytes, of which large items get at most
// three quarters. Callers that find no room wait in line; the first goes in as soon as it
// fits, and each release lets in all callers that now fit. A large item that waits for others of
// its kind lets small ones pass. All of it runs under the batcher's lock.
type admission struct {
	maxItems, maxBytes int
	items, bytes       int
	large              struct{ items, bytes int } // of these
	waiting            [sizeClasses]list.List     // of *waiter
	arrivals           uint64
}

// waiter is a caller waiting for room. The fields are guarded by the batcher's
// lock; granted is closed when settled becomes true.
type waiter struct {
	size, class int
	arrival     uint64 // lower ones came first
	decided     chan struct{}
	isDecided   bool
	refused     bool // the batcher was closed
	element     *list.Element
}

// fits reports whether there is room for an item.
func (a *admission) fits(size, class int) bool {
	if a.items == 0 {
		return true
	}
	return a.items < a.maxItems && size <= a.maxBytes-a.bytes && a.fitsClassLimit(size, class)
}

// fitsClassLimit reports whether there is room for an item in the share of its class.
func (a *admission) fitsClassLimit(size, class int) bool {
	if class == small || a.large.items == 0 {
		return true
	}
	return a.large.items < a.maxItems-a.maxItems/4 && size <= a.maxBytes-a.maxBytes/4-a.large.bytes
}

// tryAcquire takes room if no caller that waits comes first.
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

// nextWaiter returns the waiter that goes in next, or nil.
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

// abandon takes a waiter out of the line. Those behind it may fit where it did
// not.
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

func (a *admission) admitWaiters() {
	for w := a.nextWaiter(); w != nil && a.fits(w.size, w.class); w = a.nextWaiter() {
		a.acquire(w.size, w.class)
		a.wake(w)
	}
}

// refuseWaiters turns away all who wait.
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
