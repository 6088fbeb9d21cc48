package feed

import (
	"strings"

	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// maxSmallEventSize is the size in bytes up to which an event's data always stays in memory. Dropping so little data
// would not be worth reading the row again.
const maxSmallEventSize = 2 << 10

// omittedData is the Err of an entry whose data was dropped by [WithoutData]. size is the entry's original size.
type omittedData struct{ size int }

func (*omittedData) Error() string { return "the event's data was left in the database" }

// WithoutData returns a copy of a large entry without its data, to save memory. The copy is enough to schedule the
// event, and the event's task reads the row again. A small entry is returned unchanged. So is a wake event, because the
// scheduler itself needs its data.
func WithoutData(e *store.InboxEntry) *store.InboxEntry {
	isSmall := len(e.Event.Data.Raw()) <= maxSmallEventSize
	if isSmall || e.Event.Kind == inboxrow.WakeKind {
		return e
	}
	// The event's strings are parts of one text, and any of them would keep that whole text in memory, so they are
	// cloned. Parsing cannot fail, because the text of an Object is always valid.
	meta, _ := store.ParseObject(strings.Clone(e.Event.Meta.Raw()))
	stripped := *e
	stripped.Event = store.Event{
		ID:          strings.Clone(e.Event.ID),
		Kind:        strings.Clone(e.Event.Kind),
		CreatedTime: e.Event.CreatedTime,
		Meta:        meta,
	}
	stripped.Err = &omittedData{size: SizeOf(e)}
	return &stripped
}

// IsDataOmitted reports whether [WithoutData] has dropped the entry's data.
func IsDataOmitted(e *store.InboxEntry) bool {
	_, is := e.Err.(*omittedData)
	return is
}

// SizeOf returns the total size of an entry's data, metadata and error texts, in bytes. If the data was omitted, it
// returns the original size.
func SizeOf(e *store.InboxEntry) int {
	if omitted, isOmitted := e.Err.(*omittedData); isOmitted {
		return omitted.size
	}
	return len(e.Event.Data.Raw()) + len(e.Event.Meta.Raw()) + len(e.Error) + len(e.EarlierErrors)
}
