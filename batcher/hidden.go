package batcher

import "github.com/quorate/quorate/internal/base/hidden"

// inside gives this module access to a bridge, through [hidden.Of]. It is not part of the API.
type inside[T any] = hidden.Field[bridge[T]]

// bridge has the methods of a batcher that only this module may call.
type bridge[T any] struct{ b *Batcher[T] }

// Pending returns the items of a key that are queued or in flight, newest first.
func (h bridge[T]) Pending(key string) (items []T) {
	h.b.mu.Lock()
	defer h.b.mu.Unlock()
	for t := h.b.newestByKey[key]; t != nil; t = t.links[byKey].prev {
		items = append(items, t.Item)
	}
	return items
}
