package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// The keys in the Meta of a call that a run is to answer.
const (
	questionMeta      = "quorate_question"
	deferredUntilMeta = "quorate_held_until" // in milliseconds since 1970
)

// MarkQuestion marks a call as a question, so that a workflow that has not declared its kind does not treat it as a
// message.
func MarkQuestion(e *store.Event) { _ = e.Meta.Set(questionMeta, true) }

// IsQuestion reports whether [MarkQuestion] was called for an event.
func IsQuestion(e *store.Event) bool { return e.Meta.Has(questionMeta) }

// DeferQuestion returns the send that puts a question back into the inbox, due at until. Its caller and a request to
// cancel still treat it as the same event.
func DeferQuestion(e store.InboxEntry, until time.Time) store.Send {
	MarkQuestion(&e.Event)
	_ = e.Event.Meta.Set(deferredUntilMeta, until.UnixMilli())
	return sendAgain(e, until)
}

// DeferredUntil returns the time that [DeferQuestion] was last given for an event, or zero.
func DeferredUntil(e *store.Event) time.Time {
	if !e.Meta.Has(deferredUntilMeta) {
		return time.Time{}
	}
	return time.UnixMilli(get[int64](e.Meta, deferredUntilMeta))
}

// HasKey reports whether a call has a key, so that its reply is stored for repetitions of the call.
func HasKey(call *store.Event) bool {
	_, byRun := CallingRunOf(call)
	return get[string](call.Meta, callMeta) == onceCall && !byRun
}
