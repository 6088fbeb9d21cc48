package fleettest

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/permitdb"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/json/strictjson"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Event is a pending event of an execution. Events can be compared with ==.
type Event struct {
	// Kind is the event's kind. It is empty for timers and messages.
	Kind string
	// Timer is the name of a timer.
	Timer string
	// Target is the publisher of a published message.
	Target string
	// In is the time until the event is due or, if it has failed, until the next attempt.
	In time.Duration
	// Attempts is the number of failed attempts, and Error is the latest error.
	Attempts int
	Error    string
	// Parked reports that the event is no longer retried.
	Parked bool
}

func newEvent(e *store.InboxEntry) Event {
	w := Event{In: max(0, time.Until(due(e))), Attempts: e.Attempts, Error: e.Error, Parked: e.Parked}
	target, published := strings.CutPrefix(e.DefinitionID, record.PublisherPrefix)
	switch {
	case published:
		w.Target = target
	case e.Name != "":
		w.Timer = e.Name
	default:
		w.Kind = e.Event.Kind
	}
	return w
}

// String describes the event in a few words.
func (e Event) String() string {
	text := fmt.Sprintf("event %q", e.Kind)
	switch {
	case e.Timer != "":
		text = fmt.Sprintf("timer %q", e.Timer)
	case e.Target != "":
		text = fmt.Sprintf("message for %q", e.Target)
	}
	switch {
	case e.Parked:
		text += " parked"
	case e.In > 0:
		text += " in " + e.In.String()
	}
	if e.Error != "" {
		text += fmt.Sprintf(" (attempts: %d; %s)", e.Attempts, e.Error)
	}
	return text
}

// Waiting returns an execution's pending events and its undelivered published messages, with parked ones last. If
// there are none, the execution does nothing until it gets another event.
//
// Calling Waiting acknowledges the failures of the events that it returns, so they no longer fail the test at its
// end.
func (f *Fleet) Waiting(id string) []Event {
	f.t.Helper()
	var events []Event
	for _, e := range f.inbox(f.t.Context()) {
		if e.ExecutionID == id {
			f.seen[e.Seq] = true
			events = append(events, newEvent(&e))
		}
	}
	return events
}

// Execution returns an execution, with its Status, Outcome and Context. It fails the test if the execution does not
// exist. See also [State].
func (f *Fleet) Execution(id string) *store.Execution {
	f.t.Helper()
	e, err := f.Store().Load(f.t.Context(), id).Await(f.t.Context())
	if err != nil {
		f.t.Fatalf("fleettest: %v", err)
	}
	return e
}

// State returns the state of an execution, with its migrations applied. It fails the test if the execution does not
// exist.
func State[S any](f *Fleet, id string) S {
	f.t.Helper()
	var s S
	state, err := hidden.Of(f.Fleet).MigratedState(f.Execution(id))
	if err == nil {
		err = strictjson.Unmarshal(state.Raw(), &s)
	}
	if err != nil {
		f.t.Fatalf("fleettest: the state of execution %q: %v", id, err)
	}
	return s
}

// inbox returns all events that wait, in their order, and then those that are parked.
func (f *Fleet) inbox(ctx context.Context) (all []store.InboxEntry) {
	f.t.Helper()
	for _, parked := range []bool{false, true} {
		entries, err := f.Store().Sync().Inbox(ctx, store.InboxQuery{Parked: parked, Limit: 1 << 30})
		if err != nil {
			f.t.Fatalf("fleettest: %v", err)
		}
		if !parked {
			inboxrow.Sort(entries, time.Now(), record.RowOf)
		}
		all = append(all, entries...)
	}
	return all
}

// due returns when an event can be handled.
func due(e *store.InboxEntry) time.Time {
	if e.RetryAt.After(e.At) {
		return e.RetryAt
	}
	return e.At
}

// backlog returns the events that are due, with those that are being handled.
func (f *Fleet) backlog() []store.InboxEntry {
	f.t.Helper()
	return slices.DeleteFunc(f.inbox(f.t.Context()), func(e store.InboxEntry) bool { return e.Parked || due(&e).After(time.Now()) })
}

// runningFor returns how long the handler of an event has run. It is 0 until its row says so, which takes a second.
func runningFor(e *store.InboxEntry) time.Duration {
	_, note := inboxrow.SplitNote(e.Error)
	if note == "" {
		return 0
	}
	return time.Since(inboxrow.AttemptOf(note).Since)
}

// next returns the event that can be handled first, or nil if none can without the test's
// doing.
func (f *Fleet) next() (next *store.InboxEntry) {
	f.t.Helper()
	now := time.Now()
	type execution struct{ definition, id string }
	seen := make(map[execution]bool) // only the first event of each can be next
	entries := f.inbox(f.t.Context())
	for i := range entries {
		e := &entries[i]
		x := execution{e.DefinitionID, e.ExecutionID}
		if e.Parked || seen[x] {
			continue
		}
		seen[x] = true
		if waitsForVersion(e) {
			continue
		}
		_, note := inboxrow.SplitNote(e.Error)
		passedUntried := e.Passed && e.Attempts == 0 && e.RetryAt.IsZero()
		if passedUntried && e.Error != "" && note == "" {
			f.nobody(e)
		}
		isEarlier := next == nil || due(e).Before(due(next))
		if isEarlier && (due(e).After(now) || !f.onHold(e)) {
			next = e
		}
	}
	return next
}

// onHold reports whether the execution of an event is suspended, or its definition paused.
func (f *Fleet) onHold(e *store.InboxEntry) bool {
	f.t.Helper()
	paused, err := f.Paused(f.t.Context())
	if err != nil {
		f.t.Fatalf("fleettest: %v", err)
	}
	if slices.Contains(paused, e.DefinitionID) {
		return true
	}
	if record.RowOf(e).Class <= inboxrow.Urgent { // a suspension holds neither replays nor cancels
		return false
	}
	x, err := f.Store().Sync().Load(f.t.Context(), e.ExecutionID)
	return err == nil && x.DefinitionID == e.DefinitionID && x.Status == store.StatusSuspended
}

// throttled reports whether no handler runs, and a rate limit of the event's definition is reached.
func (f *Fleet) throttled(e *store.InboxEntry) bool {
	f.t.Helper()
	reached, err := permitdb.Reached(f.t.Context(), f.Store().Sync(), e.DefinitionID)
	if err != nil {
		f.t.Fatalf("fleettest: %v", err)
	}
	return slices.ContainsFunc(reached, func(u permitdb.Use) bool { return u.IsRate }) && stacks(f.bubble, handles) == ""
}

// nobody ends the test because of an event that nobody handles.
func (f *Fleet) nobody(e *store.InboxEntry) {
	f.t.Helper()
	f.t.Fatalf("fleettest: nothing handles %s: define it before the first Send, or a stand-in for it (%s)", describe(e), e.Error)
}

// describe names an event and its execution.
func describe(e *store.InboxEntry) string {
	w := newEvent(e)
	w.In, w.Error, w.Parked = 0, "", false
	return fmt.Sprintf("the %s of %s", w, e.ExecutionID)
}
