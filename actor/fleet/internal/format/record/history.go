package record

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/quorate/quorate/internal/sql/facts"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// The keys of History. Setting a number, a constant or what came from JSON cannot fail.
const (
	// unstartedAt marks an execution that was stored before it had handled any event. Its value is the execution's
	// version, so a commit by a release that ignores this key invalidates it.
	unstartedAt  Number = UnstartedKey
	UnstartedKey        = inboxrow.Unstarted // for SQL

	CancelledEventsUpTo   Number = inboxrow.Withdrawn   // the last event that was cancelled with the execution
	RunningChildren       Number = "running_children"   // the number of children that have not ended
	ChildRows             Number = "child_rows"         // the number of children in rows of their own
	CancelledChildrenUpTo Number = "children_cancelled" // the position of the last child that was asked to cancel
	ParkedFrom            Number = inboxrow.ParkedFrom  // the first event parked after the run's end that was sent by the time the run began
	RunVersion            Number = "run_version"        // see [SetRunVersion]
	StateVersion          Number = "state_version"      // the number of migrations applied to the state

	HaltedByKey            = inboxrow.HaltedBy    // the id of the parked event; for SQL
	cancelledParkedKey     = "withdrawn_parked"   // the ids of cancelled events that a replay may give, or has given, a higher number
	noState                = inboxrow.NoState     // it continued or ended without its first event, so no handler has set its state
	reusable               = inboxrow.Reusable    // its definition has WithReuse; for processes without the definition
	parentDefinition       = "parent_definition"  // the definition to which its end is sent
	handlesChildEndsPrefix = "awaits:"            // followed by a definition: see [HandlesChildEnds]
	lastFailure            = inboxrow.LastFailure // it was cancelled while an event was already waiting for OnFailure
	result                 = "result"             // the result for its parent
	schedulePrefix         = "cron:"              // followed by a timer's name
	callers                = "quorate_callers"    // the calls that wait for the end of a run
	runHeader              = inboxrow.RunHeader   // see package runlog
	runBuffer              = inboxrow.RunBuffer   // see package runlog
	unreadable             = "unreadable"         // the broken JSON of an execution that was ended
)

// get returns the value of a key in o, or the zero value if the key is missing or cannot be decoded.
func get[T any](o store.Object, key string) (zero T) {
	if !o.Has(key) { // the common case, which saves an allocation
		return zero
	}
	var value T
	if _, err := o.Get(key, &value); err != nil {
		return zero
	}
	return value
}

// Number is a key of History whose value is a number.
type Number string

// In reports whether an execution has the number.
func (n Number) In(x *store.Execution) bool { return x.History.Has(string(n)) }

// Read returns the number, or 0 if there is none.
func (n Number) Read(x *store.Execution) (int64, error) {
	if !n.In(x) {
		return 0, nil
	}
	var value int64
	_, err := x.History.Get(string(n), &value)
	return value, err
}

// Of returns the number, or 0 if it is missing or cannot be decoded.
func (n Number) Of(x *store.Execution) int64 { return get[int64](x.History, string(n)) }

// Set stores the number in x's History.
func (n Number) Set(x *store.Execution, value int64) { _ = x.History.Set(string(n), value) }

// Delete removes the number from x's History.
func (n Number) Delete(x *store.Execution) { x.History.Delete(string(n)) }

// CancelEventsUpTo records that the events up to a sequence number were cancelled with the execution. It never lowers
// the stored number, and removes the snapshot that belonged to it.
func CancelEventsUpTo(x *store.Execution, upTo int64) {
	CancelledEventsUpTo.Set(x, max(upTo, CancelledEventsUpTo.Of(x)))
	x.History.Delete(cancelSnapshotKey)
}

// SetCancelledParked replaces the ids of the cancelled events that are parked or were replayed.
func SetCancelledParked(x *store.Execution, ids []string) {
	x.History.Delete(cancelledParkedKey)
	if len(ids) > 0 {
		_ = x.History.Set(cancelledParkedKey, ids)
	}
}

func cancelledParkedOf(x *store.Execution) []string {
	return get[[]string](x.History, cancelledParkedKey)
}

// IsCancelledEvent reports whether e was cancelled with the execution x. An event that a request to cancel has left to
// OnFailure counts as cancelled only once x has finished.
func IsCancelledEvent(x *store.Execution, e *store.InboxEntry) bool {
	isLeftToOnFailure := e.ExhaustedAfter > 0 && !x.Status.Finished() && x.History.Has(lastFailure)
	if !facts.HasWithdrawn(x.History) || IsOwn(e) || isLeftToOnFailure {
		return false
	}
	isEarlier := SeqOf(e) <= CancelledEventsUpTo.Of(x) && !CancelSnapshotOf(x).Misses(&e.Event)
	return isEarlier || e.Replayed && slices.Contains(cancelledParkedOf(x), e.Event.ID)
}

// LeaveToOnFailure prepares x for a commit that cancels all of its events except the one that waits for OnFailure.
func LeaveToOnFailure(x *store.Execution) {
	KeepUnstarted(x)
	_ = x.History.Set(lastFailure, true)
}

// KeepUnreadable stores the text of an execution that could not be read.
func KeepUnreadable(x *store.Execution, text string) error { return x.History.Set(unreadable, text) }

// IsRun reports whether x is a workflow run that has begun.
func IsRun(x *store.Execution) bool { return facts.IsRun(x.History) }

// RunHeader returns the header of a run's journal.
func RunHeader[H any](x *store.Execution) (h H, err error) {
	_, err = x.History.Get(runHeader, &h)
	return h, err
}

// SetRunHeader stores the header of a journal, which makes x a run.
func SetRunHeader[H any](x *store.Execution, h H) error { return x.History.Set(runHeader, h) }

// strictZero is how version 0 is stored, unless the run is lenient. Release 0.12 would replay a run of version 0
// leniently, but it leaves one with this number to others.
const strictZero = -1

// SetRunVersion stores the version of flow.WithVersion. A lenient run has no [RunVersion].
func SetRunVersion(x *store.Execution, version int, isLenient bool) {
	if isLenient {
		RunVersion.Delete(x)
	} else {
		RunVersion.Set(x, int64(cmp.Or(version, strictZero)))
	}
}

// VersionOfRun converts a stored [RunVersion] to the version of flow.WithVersion.
func VersionOfRun(stored int64) int {
	if stored == strictZero {
		return 0
	}
	return int(stored)
}

// RunBuffer returns the journal entries that are buffered in the execution.
func RunBuffer(x *store.Execution) (store.Object, error) {
	if !x.History.Has(runBuffer) {
		return store.Object{}, nil
	}
	var buffer store.Object
	_, err := x.History.Get(runBuffer, &buffer)
	return buffer, err
}

// SetRunBuffer replaces the journal entries that are buffered in the execution. A nil buffer removes them.
func SetRunBuffer(x *store.Execution, buffer json.RawMessage) error {
	if buffer == nil {
		x.History.Delete(runBuffer)
		return nil
	}
	return x.History.Set(runBuffer, buffer)
}

// lastShownKey holds the value that a run showed last, after its result has replaced that value in Context.
const lastShownKey = "quorate_shown"

// KeepShown saves the value that a run shows. Call it before the result overwrites Context.
func KeepShown(run *store.Execution) error {
	if run.Context.Len() == 0 {
		return nil
	}
	return run.History.Set(lastShownKey, run.Context)
}

// ShownBy returns the value that a run showed last, or an empty object.
func ShownBy(run *store.Execution) (shown store.Object, err error) {
	if run.Status != store.StatusDone {
		return run.Context, nil
	}
	_, err = run.History.Get(lastShownKey, &shown)
	return shown, err
}

// ShownBeforeResult returns [ShownBy] as JSON if the run's result has replaced it in Context, and "" otherwise.
func ShownBeforeResult(run *store.Execution) string {
	if shown, _ := ShownBy(run); run.Status == store.StatusDone && shown.Len() > 0 {
		return shown.Raw()
	}
	return ""
}
