package record

import (
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Priority is that of a send. The zero value is none, which leaves it to the definition.
type Priority uint8

// NewPriority returns the priority of a level, or none if there is no such level.
func NewPriority(level int) Priority {
	if level < 0 || level > inboxrow.MaxPriority {
		return 0
	}
	return Priority(level + 1)
}

// Or returns its level, or another if it is none.
func (p Priority) Or(level int) int {
	if p == 0 {
		return level
	}
	return int(p) - 1
}

// PriorityOf returns that of an event. What another service has written and is no level counts as none.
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

// newIDMeta is in the Meta of an event that nothing can go before, since its id was made for it and it is due at once.
const newIDMeta = "quorate_new_id"

// MarkNewID tells that of an event, if it has a priority by which it could pass others.
func MarkNewID(e *store.Event) {
	if PriorityOf(e).Or(0) > 0 {
		_ = e.Meta.Set(newIDMeta, true)
	}
}

// HasNewID reports whether an event has that mark.
func HasNewID(e *store.Event) bool { return get[bool](e.Meta, newIDMeta) }
