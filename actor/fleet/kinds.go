package fleet

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// isUrgent reports whether an event has priority.
func isUrgent(e *store.InboxEntry) bool { return feed.RowOf(e).Class <= inboxrow.Urgent }

// mayCreate reports whether an event may create its execution. One whose kind is not known here may
// do so in a newer program.
func (d *definition) mayCreate(e *store.InboxEntry) bool {
	kind := e.Event.Kind
	return !record.IsOwn(e) && (len(d.createdBy) == 0 || kind == Start || slices.Contains(d.createdBy, kind) || d.handler(kind) == nil)
}

// errIfReserved refuses the one kind that never reaches a handler.
func errIfReserved(kind string) error {
	if kind == record.WakeKind {
		return &store.InvalidError{Field: "kind", Reason: "is " + record.WakeKind + ", which is reserved"}
	}
	return nil
}
