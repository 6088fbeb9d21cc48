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
	// unstartedAt is in an execution that was stored before it had handled any event. It names a
	// version, so a commit of a release that does not know it makes it void.
	unstartedAt  Number = UnstartedKey
	UnstartedKey        = inboxrow.Unstarted // for SQL

	WithdrawnUpTo   Number = inboxrow.Withdrawn   // the last event that was cancelled with the execution
	RunningChildren Number = "running_children"   // how many have not ended
	ChildRows       Number = "child_rows"         // how many children are in rows of their own
	CancelledUpTo   Number = "children_cancelled" // the position of the last child that was asked to end
	ParkedFrom      Number = inboxrow.ParkedFrom  // the first event that was parked after it had finished, though sent by the time it began
	RunVersion      Number = "run_version"        // see [SetRunVersion]
	StateVersion    Number = "state_version"      // how many migrations the state has had

	HaltedByKey      = inboxrow.HaltedBy    // the id of the parked event; for SQL
	withdrawnParked  = "withdrawn_parked"   // the ids of cancelled events that a replay may give, or has given, a higher number
	noState          = inboxrow.NoState     // it went on or ended without its first event, and no handler has had its state
	reusable         = inboxrow.Reusable    // tells processes without the definition that it has WithReuse
	parentDefinition = "parent_definition"  // where its end is sent
	awaits           = "awaits:"            // and a definition: a program that spawned such children handles their ends
	lastFailure      = inboxrow.LastFailure // it was cancelled when OnFailure had its turn already
	result           = "result"             // what its parent gets
	schedulePrefix   = "cron:"              // and a timer's name
	callers          = "quorate_callers"    // the calls that wait for the end of a run
	runHeader        = inboxrow.RunHeader   // see package runlog
	runBuffer        = inboxrow.RunBuffer   // likewise
	unreadable       = "unreadable"         // the broken JSON of an execution that was ended
)

// get returns the value of a key, such as one of History or Meta: the zero value if it is missing or broken.
func get[T any](o store.Object, key string) (zero T) {
	if !o.Has(key) { // as most of the time; it spares an allocation
		return zero
	}
	var value T
	if _, err := o.Get(key, &value); err != nil {
		return zero
	}
	return value
}

// Number is a key whose value is a number.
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

// Of is Read that takes a broken number for 0.
func (n Number) Of(x *store.Execution) int64 { return get[int64](x.History, string(n)) }

// Set sets the number.
func (n Number) Set(x *store.Execution, value int64) { _ = x.History.Set(string(n), value) }

// Delete removes the number.
func (n Number) Delete(x *store.Execution) { x.History.Delete(string(n)) }

// Withdraw notes that the events up to a number were cancelled with the execution.
func Withdraw(x *store.Execution, upTo int64) {
	WithdrawnUpTo.Set(x, max(upTo, WithdrawnUpTo.Of(x)))
	x.History.Delete(withdrawnSnapshot)
}

// SetWithdrawnParked replaces the ids of the cancelled events that are parked or were replayed.
func SetWithdrawnParked(x *store.Execution, ids []string) {
	x.History.Delete(withdrawnParked)
	if len(ids) > 0 {
		_ = x.History.Set(withdrawnParked, ids)
	}
}

func withdrawnParkedOf(x *store.Execution) []string { return get[[]string](x.History, withdrawnParked) }

// IsWithdrawn reports whether an event was cancelled with the execution. One that a request to cancel has
// left to OnFailure is not, until its run has ended.
func IsWithdrawn(x *store.Execution, e *store.InboxEntry) bool {
	isLeftToOnFailure := e.ExhaustedAfter > 0 && !x.Status.Finished() && x.History.Has(lastFailure)
	if !facts.HasWithdrawn(x.History) || IsOwn(e) || isLeftToOnFailure {
		return false
	}
	isEarlier := SeqOf(e) <= WithdrawnUpTo.Of(x) && !WithdrawnAt(x).Misses(&e.Event)
	return isEarlier || e.Replayed && slices.Contains(withdrawnParkedOf(x), e.Event.ID)
}

// LeaveToOnFailure prepares a run for a commit that withdraws all its events but the one that was given up.
func LeaveToOnFailure(x *store.Execution) {
	KeepUnstarted(x)
	_ = x.History.Set(lastFailure, true)
}

// KeepUnreadable stores the text of an execution that could not be read.
func KeepUnreadable(x *store.Execution, text string) error { return x.History.Set(unreadable, text) }

// IsRun reports whether an execution is the run of a workflow that has begun.
func IsRun(x *store.Execution) bool { return facts.IsRun(x.History) }

// RunHeader returns the header of a run's journal.
func RunHeader[H any](x *store.Execution) (h H, err error) {
	_, err = x.History.Get(runHeader, &h)
	return h, err
}

// SetRunHeader makes an execution a run.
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

// VersionOfRun returns the version that a stored [RunVersion] stands for.
func VersionOfRun(stored int64) int {
	if stored == strictZero {
		return 0
	}
	return int(stored)
}

// RunBuffer returns the entries of a journal that are kept in its execution.
func RunBuffer(x *store.Execution) (store.Object, error) {
	if !x.History.Has(runBuffer) {
		return store.Object{}, nil
	}
	var buffer store.Object
	_, err := x.History.Get(runBuffer, &buffer)
	return buffer, err
}

// SetRunBuffer replaces them. Nil removes them.
func SetRunBuffer(x *store.Execution, buffer json.RawMessage) error {
	if buffer == nil {
		x.History.Delete(runBuffer)
		return nil
	}
	return x.History.Set(runBuffer, buffer)
}

// lastShown holds what a run showed, once its result has taken that place in Context.
const lastShown = "quorate_shown"

// KeepShown prepares a run for getting its result.
func KeepShown(run *store.Execution) error {
	if run.Context.Len() == 0 {
		return nil
	}
	return run.History.Set(lastShown, run.Context)
}

// ShownBy returns what a run has shown last. It is empty if that is nothing.
func ShownBy(run *store.Execution) (shown store.Object, err error) {
	if run.Status != store.StatusDone {
		return run.Context, nil
	}
	_, err = run.History.Get(lastShown, &shown)
	return shown, err
}

// ShownBeforeResult is [ShownBy] as JSON if a result has taken its place, and otherwise "".
func ShownBeforeResult(run *store.Execution) string {
	if shown, _ := ShownBy(run); run.Status == store.StatusDone && shown.Len() > 0 {
		return shown.Raw()
	}
	return ""
}
