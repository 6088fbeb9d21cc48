package batcher

// Hold admits t as if it waited for an older item, so that it expires and is waited for like any other. It
// reports false, and admits nothing, if there is an older item, or no room. Release or Remove has to follow.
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

// Remove takes a held item off the books. Drop does not hear of it.
func (h bridge[T]) Remove(t *Ticket[T]) { h.endHold(t, (*Batcher[T]).remove) }

func (h bridge[T]) endHold(t *Ticket[T], how func(*Batcher[T], *Ticket[T])) {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if t.state == blocked {
		how(b, t)
		b.wakeGatherers()
		b.startWorkers()
	}
}
