package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// The keys in the Meta of a call that a run is to answer.
const (
	questionMeta = "quorate_question"
	heldMeta     = "quorate_held_until" // in milliseconds since 1970
)

// MarkQuestion keeps a workflow that has not declared an event's kind from taking it for a message.
func MarkQuestion(e *store.Event) { _ = e.Meta.Set(questionMeta, true) }

// IsQuestion reports whether an event was marked so.
func IsQuestion(e *store.Event) bool { return e.Meta.Has(questionMeta) }

// Hold returns what puts a question back into the inbox, due at a time. It is the same event to its caller, and to a
// request to cancel.
func Hold(e store.InboxEntry, until time.Time) store.Send {
	MarkQuestion(&e.Event)
	_ = e.Event.Meta.Set(heldMeta, until.UnixMilli())
	return sendAgain(e, until)
}

// HeldUntil returns the time that [Hold] was last given for an event, or zero.
func HeldUntil(e *store.Event) time.Time {
	if !e.Meta.Has(heldMeta) {
		return time.Time{}
	}
	return time.UnixMilli(get[int64](e.Meta, heldMeta))
}

// HasKey reports whether a reply to an event is kept for repetitions of the call.
func HasKey(call *store.Event) bool {
	_, byRun := CallingRunOf(call)
	return get[string](call.Meta, callMeta) == onceCall && !byRun
}
