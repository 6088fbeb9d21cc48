package batcher

import "github.com/quorate/quorate/internal/base/hidden"

// inside is what this module reaches through [hidden.Of]. It is no part of the API.
type inside[T any] = hidden.Field[holder[T]]

// holder lets an item keep its place in the order of its key while it is not known whether it has to be sent.
type holder[T any] struct{ b *Batcher[T] }

// Hold admits t as if it waited for an older item, so that it expires and is waited for like any other. It
// reports false, and admits nothing, if there is an older item, or no room. Release or Remove has to follow.
func (h holder[T]) Hold(t *Ticket[T]) bool {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.closed || b.keys[t.Key] != nil || !b.adm.tryAcquire(t.Size, b.sizeClassOf(t)) {
		return false
	}
	b.enter(t)
	b.keys[t.Key], t.state = t, blocked
	return true
}

// Release lets a held item be sent, unless it was dropped.
func (h holder[T]) Release(t *Ticket[T]) { h.end(t, (*Batcher[T]).makeReady) }

// Remove takes a held item off the books. Drop does not hear of it.
func (h holder[T]) Remove(t *Ticket[T]) { h.end(t, (*Batcher[T]).remove) }

func (h holder[T]) end(t *Ticket[T], how func(*Batcher[T], *Ticket[T])) {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	if t.state == blocked {
		how(b, t)
		b.gathered()
		b.startWorkers()
	}
}
