package record

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Priority is the priority of a send. The zero value means none, so that the definition's priority applies.
type Priority uint8

// NewPriority returns the priority of a level, or none if there is no such level.
func NewPriority(level int) Priority {
	if level < 0 || level > inboxrow.MaxPriority {
		return 0
	}
	return Priority(level + 1)
}

// Or returns the level of p, or the given level if p is none.
func (p Priority) Or(level int) int {
	if p == 0 {
		return level
	}
	return int(p) - 1
}

// PriorityOf returns the priority of an event. An invalid level, which another service may have written, counts as
// none.
func PriorityOf(e *store.Event) Priority {
	if !e.Meta.Has(inboxrow.PriorityKey) {
		return 0
	}
	level := -1
	_, _ = e.Meta.Get(inboxrow.PriorityKey, &level)
	return NewPriority(level)
}

// SetPriority gives an event a priority, unless that is none.
func SetPriority(e *store.Event, p Priority) {
	if p != 0 {
		_ = e.Meta.Set(inboxrow.PriorityKey, p.Or(0))
	}
}

// newIDMeta is in the Meta of an event that no other event can precede, because its id was generated for it and it is
// due at once.
const newIDMeta = "quorate_new_id"

// MarkNewID records that e's id was generated for it and that e is due at once. It does so only if e has a priority by
// which it could overtake others.
func MarkNewID(e *store.Event) {
	if PriorityOf(e).Or(0) > 0 {
		_ = e.Meta.Set(newIDMeta, true)
	}
}

// HasNewID reports whether [MarkNewID] has marked an event.
func HasNewID(e *store.Event) bool { return get[bool](e.Meta, newIDMeta) }
