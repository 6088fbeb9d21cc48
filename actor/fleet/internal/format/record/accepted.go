package record

import (
	"cmp"
	"errors"
	"strings"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// An operator who retries an event accepts the value that the event's error has refused. The retry moves that error to
// the row's earlier errors: see [Accept] for a waiting event, and [store.Store.Replay] for a parked one.

const (
	acceptedPrefix = "accepted: "
	acceptedMeta   = "quorate_accepted"
)

// RefusedValue returns why an event waits for a type that fits a stored value, or "" if it does not.
func RefusedValue(e *store.InboxEntry) string {
	reason := cmp.Or(TypeAwaited(e.Error), CodeAwaited(e.Error))
	if !e.Passed || e.Parked || e.Crashes > 0 || !IsRefusal(reason) {
		return ""
	}
	return reason
}

// IsRefusal reports whether a result of [TypeAwaited] or [CodeAwaited] is about a value that a retry accepts.
func IsRefusal(reason string) bool { return strings.Contains(reason, statejson.NewTag) }

// Accept changes a row that has a [RefusedValue], so that the next attempt uses that value.
func Accept(e *store.InboxEntry) {
	if e.Attempts > 0 {
		e.EarlierErrors = inboxrow.AddEarlierError(e.EarlierErrors, e.Error)
	}
	e.EarlierErrors = inboxrow.AddEarlierError(e.EarlierErrors, acceptedPrefix+RefusedValue(e))
	e.Error = ""
}

// Accepted holds the errors after which an operator has retried an event.
type Accepted string

// AcceptedFor returns what was accepted for the event of a row, which may be nil.
func AcceptedFor(e *store.InboxEntry) (accepted Accepted) {
	if e == nil || e.EarlierErrors == "" {
		return ""
	}
	lines := strings.Split(e.EarlierErrors, "\n")
	sinceReplay := max(0, e.Attempts-1) // Each attempt but the last has added at most one line.
	for i, line := range lines {
		wasRetried := e.Replayed && i < len(lines)-sinceReplay || strings.HasPrefix(line, acceptedPrefix)
		if wasRetried && statejson.MayNameFields(line) {
			accepted += Accepted(line + "\n")
		}
	}
	return accepted
}

// WithAccepted returns the event of a row for its handler. [AcceptedIn] gives [AcceptedFor] of that row.
func WithAccepted(e *store.InboxEntry) store.Event {
	event := e.Event
	if accepted := AcceptedFor(e); accepted != "" {
		_ = event.Meta.Set(acceptedMeta, accepted)
	}
	return event
}

// AcceptedIn returns what [WithAccepted] has added to an event.
func AcceptedIn(e *store.Event) Accepted { return get[Accepted](e.Meta, acceptedMeta) }

// Covers reports whether err refuses a value for the same fields as one of the accepted errors.
func (a Accepted) Covers(err error) bool {
	renamed, ok := errors.AsType[*statejson.RenamedError](err)
	return ok && strings.Contains(string(a), renamed.Fields)
}
