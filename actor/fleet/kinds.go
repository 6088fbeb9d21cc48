package fleet

import (
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/feed"
	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/store"
)

// isOwn reports whether the fleet itself has sent an event. The kind alone does not tell: an
// application may have kinds such as "child:added".
func isOwn(e *store.InboxEntry) bool {
	switch kind := e.Event.Kind; {
	case kind == cancelKind, kind == wakeKind:
		return true
	case strings.HasPrefix(kind, timerKind):
		return e.Name != "" || isTick(&e.Event) // a replay drops the name
	}
	return endedChild(&e.Event) != ""
}

// isUrgent reports whether an event has priority.
func isUrgent(e *store.InboxEntry) bool { return feed.RowOf(e).Class <= inboxrow.Urgent }

// mayCreate reports whether an event may create its execution. One whose kind is not known here may
// do so in a newer program.
func (d *definition) mayCreate(e *store.InboxEntry) bool {
	kind := e.Event.Kind
	return !isOwn(e) && (len(d.createdBy) == 0 || kind == Start || slices.Contains(d.createdBy, kind) || d.handler(kind) == nil)
}

// errIfReserved refuses the one kind that never reaches a handler.
func errIfReserved(kind string) error {
	if kind == wakeKind {
		return &store.InvalidError{Field: "kind", Reason: "is " + wakeKind + ", which is reserved"}
	}
	return nil
}

// lastDue is the latest time that every engine, and JSON, can hold.
var lastDue = time.Date(9999, time.December, 31, 0, 0, 0, 0, time.UTC)

// dueAt returns what is stored for a time of the application's: the zero time for one that has
// passed, since the earliest times mark urgent events.
func dueAt(t time.Time) time.Time {
	switch {
	case t.Unix() >= lastDue.Unix(): // After overflows for the largest times
		return lastDue
	case t.After(time.Now()):
		return t
	}
	return time.Time{}
}
