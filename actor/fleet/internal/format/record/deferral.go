package record

import (
	"time"

	"github.com/quorate/quorate/store"
)

// An event is deferred if it is for the next run of an id whose cancelled run has not ended.

const (
	deferredMeta = "quorate_put_off"
	firstDueMeta = "quorate_first_due"      // in milliseconds since 1970
	nextRunWaits = "quorate_next_run_waits" // in the History of the cancelled run
)

// MarkNextRunWaits records in a run that events are deferred until its end.
func MarkNextRunWaits(x *store.Execution) { _ = x.History.Set(nextRunWaits, true) }

// NextRunWaits reports whether [MarkNextRunWaits] was called for a run.
func NextRunWaits(x *store.Execution) bool { return x.History.Has(nextRunWaits) }

// DeferToNextRun returns the send that puts e back into the inbox, due at until. A request to cancel still treats it as
// the same event.
func DeferToNextRun(e store.InboxEntry, until time.Time) store.Send {
	_ = e.Event.Meta.Set(deferredMeta, true)
	return sendAgain(e, until)
}

// IsDeferredToNextRun reports whether an event was sent by [DeferToNextRun].
func IsDeferredToNextRun(e *store.Event) bool { return e.Meta.Has(deferredMeta) }

// EndDeferral undoes [DeferToNextRun]. It returns the send that puts e back into the inbox at the place of the past
// time at.
func EndDeferral(e store.InboxEntry, at time.Time) store.Send {
	e.Event.Meta.Delete(deferredMeta)
	return sendAgain(e, at)
}

// sendAgain returns a send of e that is due at the given time, and preserves e's first sequence number and first due
// time.
func sendAgain(e store.InboxEntry, at time.Time) store.Send {
	KeepSeq(&e)
	_ = e.Event.Meta.Set(firstDueMeta, FirstDue(&e).UnixMilli())
	return store.Send{DefinitionID: e.DefinitionID, ExecutionID: e.ExecutionID, Event: e.Event, At: at}
}

// FirstDue returns the time that determined the first place in the inbox of an event that is now due.
func FirstDue(e *store.InboxEntry) time.Time {
	if e.Event.Meta.Has(firstDueMeta) {
		return time.UnixMilli(get[int64](e.Event.Meta, firstDueMeta))
	}
	now, due := time.Now(), e.Event.CreatedTime
	if e.At.After(due) {
		due = e.At
	}
	if due.Unix() <= 0 || due.After(now) { // the sender's clock is wrong
		due = now
	}
	return due.Truncate(time.Millisecond)
}
