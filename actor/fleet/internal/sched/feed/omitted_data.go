package feed

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// smallEvent is the size up to which an event is not worth a second read to save memory.
const maxSmallEventSize = 2 << 10

// omitted is the Err of an outline.
type omittedData struct{ size int }

func (*omittedData) Error() string { return "the event's data was left in the database" }

// WithoutData returns a copy of a large entry without its data. That is enough to schedule the event, and its task reads the
// row again. A small entry is returned as it is, and so is a wake event, whose data is for the scheduler.
func WithoutData(e *store.InboxEntry) *store.InboxEntry {
	if len(e.Event.Data.Raw()) <= maxSmallEventSize || e.Event.Kind == inboxrow.WakeKind {
		return e
	}
	// Any piece of the event's text would keep all of it in memory. The text of an Object is always valid.
	meta, _ := store.ParseObject(strings.Clone(e.Event.Meta.Raw()))
	stripped := *e
	stripped.Event = store.Event{ID: strings.Clone(e.Event.ID), Kind: strings.Clone(e.Event.Kind), CreatedTime: e.Event.CreatedTime, Meta: meta}
	stripped.Err = &omittedData{size: SizeOf(e)}
	return &stripped
}

// IsDataOmitted reports whether an entry lacks its data.
func IsDataOmitted(e *store.InboxEntry) bool {
	_, is := e.Err.(*omittedData)
	return is
}

// SizeOf returns the size of an entry's texts. For an outline, it is that of the whole entry.
func SizeOf(e *store.InboxEntry) int {
	if o, is := e.Err.(*omittedData); is {
		return o.size
	}
	return len(e.Event.Data.Raw()) + len(e.Event.Meta.Raw()) + len(e.Error) + len(e.EarlierErrors)
}
