package batcher

// Some items cannot share a request with all others. The owner can therefore assign each item to a
// group, or to none. Each group is a class with batches of its own, and an item without a group is
// sent alone. All of them share the batcher's slots and its limits on pending items.

// These classes follow small and large, which a batcher with groups does not use.
const (
	ungrouped = sizeClasses + iota
	firstGroup
)

// SetGroups makes the batcher batch by group instead of by size. groupOf returns a number below
// groups, or false for an item that must be sent alone. At most maxUngrouped of those are in flight,
// so that they can leave slots to the groups. Call SetGroups before SetPolicy and the first item.
func (h bridge[T]) SetGroups(groups int, groupOf func(T) (int, bool), maxUngrouped int) {
	b := h.b
	b.groupOf = groupOf
	b.addClass(1, maxUngrouped)
	for range groups {
		b.addClass(b.cfg.MaxItems, b.cfg.InFlight)
	}
}

// SetGroupBatch changes the size of the groups' batches, up to Config.MaxItems. Only Flush may call it.
func (h bridge[T]) SetGroupBatch(maxItems int) {
	b := h.b
	b.mu.Lock()
	defer b.mu.Unlock()
	for class := firstGroup; class < len(b.classes); class++ {
		b.classes[class].maxItems = min(maxItems, b.cfg.MaxItems)
	}
}

// nextGroup returns the class that has the oldest item, among those that should send a batch now.
func (b *Batcher[T]) nextGroup() (next int, ok bool) {
	var oldest *Ticket[T]
	for class := ungrouped; class < len(b.classes); class++ {
		if !b.shouldSend(class) {
			continue
		}
		head := b.classes[class].queue.head
		if oldest == nil || b.acceptedAt(head).Before(b.acceptedAt(oldest)) {
			next, oldest = class, head
		}
	}
	return next, oldest != nil
}
