package batcher

// Hold accepts t without making it ready, for an item that may turn out not to be needed. The item
// keeps its place in its key's order, can expire, and delays Close. Call Release or Remove afterwards.
//
// Hold returns false and accepts nothing if the key has a pending item, or if the queue is full or
// closed.
func (h bridge[T]) Hold(t *Ticket[T]) bool {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed || b.newestByKey[t.Key] != nil || !b.admission.tryAcquire(t.Size, b.sizeClassOf(t)) {
		return false
	}
	b.addPending(t)
	b.newestByKey[t.Key], t.state = t, blocked
	return true
}

// Release lets a held item be sent, unless it was dropped.
func (h bridge[T]) Release(t *Ticket[T]) { h.endHold(t, (*Batcher[T]).makeReady) }

// Remove discards a held item without calling Drop.
func (h bridge[T]) Remove(t *Ticket[T]) { h.endHold(t, (*Batcher[T]).remove) }

// endHold applies an action to a held item, unless the item has been dropped meanwhile.
func (h bridge[T]) endHold(t *Ticket[T], action func(*Batcher[T], *Ticket[T])) {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if t.state == blocked {
		action(b, t)
		b.wakeGatherers()
		b.startWorkers()
	}
}
