package record

import (
	"cmp"
	"errors"
	"strings"

	"github.com/quorate/quorate/internal/json/statejson"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// An operator who retries work by its id, or an event by its number, accepts the value that the event's error has refused.
// So does one who names all of its dropped fields. The retry moves that error to the row's earlier errors, and marks it there.

// AcceptedPrefix is that mark.
const AcceptedPrefix = "accepted: "

const acceptedMeta = "quorate_accepted"

// RefusedValue returns why an event waits for a type that fits a stored value, or "" if it does not.
func RefusedValue(e *store.InboxEntry) string {
	reason := cmp.Or(TypeAwaited(e.Error), CodeAwaited(e.Error))
	if !e.Passed || e.Parked || e.Crashes > 0 || !IsRefusal(reason) {
		return ""
	}
	return reason
}

// IsRefusal reports whether the text of an error is about a value that an operator can accept.
func IsRefusal(reason string) bool { return strings.Contains(reason, statejson.NewTag) }

// Accept changes a row that has a [RefusedValue], so that the next attempt uses that value.
func Accept(e *store.InboxEntry) {
	if e.Attempts > 0 {
		e.EarlierErrors = inboxrow.AddEarlierError(e.EarlierErrors, e.Error)
	}
	e.EarlierErrors = inboxrow.AddEarlierError(e.EarlierErrors, AcceptedPrefix+RefusedValue(e))
	e.Error = ""
}

// Accepted holds the errors whose values an operator has accepted for an event.
type Accepted string

// AcceptedFor returns what was accepted for the event of a row, which may be nil.
func AcceptedFor(e *store.InboxEntry) (accepted Accepted) {
	if e == nil {
		return ""
	}
	for line := range strings.Lines(e.EarlierErrors) {
		if strings.HasPrefix(line, AcceptedPrefix) {
			accepted += Accepted(line)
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
