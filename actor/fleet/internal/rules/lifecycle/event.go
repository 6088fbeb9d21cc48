package lifecycle

import (
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Verdicts on events that come before the table. The last four are for the runs of workflows.
const (
	Unreadable Verdict = "unreadable" // parked
	Foreign    Verdict = "foreign"    // parked, since the execution is not the definition's: see [Rules.Owns]
	Withdraw   Verdict = "withdraw"   // the call that it names is removed, unless that has begun
	Poke       Verdict = "poke"       // the run is sent an event that gives it a turn
	Retry      Verdict = "retry"      // the run continues, if it has failed
	Join       Verdict = "join"       // the call gets the result of the finished run
	Early      Verdict = "early"      // parked, since the run has not begun
)

// AnyKind is the kind of the handler for events that have none of their own.
const AnyKind = "*"

// Rules are what a definition says about the life of its executions.
type Rules struct {
	Name                 string
	Reuse, Job, Workflow bool
	Halt, DropStrays     bool
	CreatedBy            []string
	History              int // how many finished jobs an id keeps
	Unrecorded           bool
	// Knows reports whether this program has a handler for a kind of event.
	Knows func(kind string) bool
}

// ForKind returns the entry of handlers for a kind of event, or else the entry for [AnyKind]. A request to cancel never
// falls back to AnyKind.
func ForKind[T any](handlers map[string]T, kind string) (h T, ok bool) {
	if h, ok = handlers[kind]; !ok && kind != record.CancelKind {
		h, ok = handlers[AnyKind]
	}
	return h, ok
}

// Owns reports whether events of the definition may change x. They may not change an execution of another definition,
// nor an application's record that has the name of a job or workflow. Handlers share their executions with typed calls,
// but do not reuse the id of a record that has finished without them. Nor do they change a record that has an expiry,
// whose state they would outlive.
func (r *Rules) Owns(x *store.Execution) bool {
	switch {
	case x.DefinitionID != r.Name:
		return false
	case x.Version == 0:
		return true
	case !x.ExpiresAt.IsZero():
		return false
	case r.Job || r.Workflow:
		return MayHoldWorkOf(r.Name, x)
	case r.Reuse && x.Status.Finished():
		return record.MayBeOfHandlers(x)
	}
	return true
}

// MayHoldWorkOf is [Rules.Owns] for a stored execution, and a job or workflow of which only the name is known.
func MayHoldWorkOf(definition string, x *store.Execution) bool {
	// The schedule of a periodic job may be older than the option that turns its ticks into jobs.
	return x.DefinitionID == definition && (record.MayBeJobOrRun(x) || x.ID == record.PeriodicID(definition))
}

// Decide returns what an event does to x, which may hold steps that are not stored yet. first is true if x has handled
// no event, and stopped names the timers that those steps have stopped. Call [Rules.Restarts] first.
func (r *Rules) Decide(x *store.Execution, first bool, stopped []string, e *store.InboxEntry) Verdict {
	ours, wake := r.Owns(x), e.Event.Kind == record.WakeKind
	if e.Err != nil {
		return Unreadable
	} else if record.WithdrawnCall(&e.Event) != "" {
		return Withdraw
	} else if v := r.forRun(x, e); v != "" {
		return v
	}
	switch {
	case wake && !ours, !wake && e.Name != "" && slices.Contains(stopped, e.Name):
		return Ignore
	case record.ClaimsID(x, e) && r.holdsID(x, e):
		return Decline
	case !ours:
		return Foreign
	}
	active := record.Running
	if first {
		active = record.Queued
	}
	phase := active
	if x.Status == store.StatusSuspended || x.Status.Finished() {
		phase = record.PhaseOf(x)
	}
	if phase == record.Reusable { // and the event does not restart it
		phase = record.Finished
	}
	row := &table[r.input(x, e)]
	if row[phase] == Wait && (IsUrgent(e) || record.IsHaltedBy(x, e)) {
		return row[active]
	}
	return row[phase]
}

// holdsID reports whether x's id is unavailable to the child that start would begin, even if x is only queued.
func (r *Rules) holdsID(x *store.Execution, start *store.InboxEntry) bool {
	return !r.Owns(x) || x.ParentID != "" || record.IsCancelledEvent(x, start)
}

// input classifies an event as one of the table's inputs.
func (r *Rules) input(x *store.Execution, e *store.InboxEntry) Input {
	switch kind, finished := e.Event.Kind, x.Status.Finished(); {
	case kind == record.WakeKind:
		return Wake
	case kind == record.CancelKind:
		return CancelRequest
	case record.EndedChild(&e.Event) != "":
		return ChildEnd
	case record.IsOwn(e):
		return Timer
	case record.ClaimsID(x, e):
		return Claim
	case finished && record.StartsChild(e): // before the end it is like any other start
		return ChildStart
	case r.Reuse && record.IsCancelledEvent(x, e):
		return CancelledEvent
	case r.MayCreate(e) && !(finished && belongsToRun(x, e)):
		return Creating
	}
	return Ordinary
}

// forRun returns the verdict on an event that workflows treat differently from other definitions, and "" otherwise.
func (r *Rules) forRun(x *store.Execution, e *store.InboxEntry) Verdict {
	if !r.Workflow || !r.Owns(x) {
		return ""
	}
	kind, begun, finished := e.Event.Kind, record.IsRun(x), x.Status.Finished()
	isRunning := begun && x.Status == store.StatusRunning
	awaitsStart := !begun && !finished && x.Status != store.StatusSuspended
	switch {
	case isRunning && kind == record.WakeKind && needsTurn(record.WakeIn(e)):
		return Poke
	case kind == record.RetryKind:
		return Retry
	case kind == record.ResumeKind && (finished || !begun):
		return Ignore
	case kind == record.StartKind && finished:
		return r.forLateStart(x, e)
	case kind != record.StartKind && awaitsStart && !record.IsOwn(e):
		return Early
	}
	return ""
}

// forLateStart is forRun for the start of a run that has finished.
func (r *Rules) forLateStart(x *store.Execution, e *store.InboxEntry) Verdict {
	switch {
	case record.IsCall(&e.Event) && (!r.Reuse || joins(x, e)):
		return Join
	case record.StartsChild(e):
		return ""
	case joins(x, e):
		return Ignore
	}
	mayRepeatStart := !r.Reuse && record.IsRun(x) && !e.Replayed
	if mayRepeatStart && sentBefore(x, e) {
		return Ignore
	}
	return ""
}

// MayCreate reports whether an event may create its execution. One whose kind is not known here may
// do so in a newer program.
func (r *Rules) MayCreate(e *store.InboxEntry) bool {
	kind := e.Event.Kind
	if record.IsOwn(e) {
		return false
	}
	isCreating := len(r.CreatedBy) == 0 || kind == record.StartKind || slices.Contains(r.CreatedBy, kind)
	return isCreating || !r.Knows(kind)
}

// sentBefore approximates [joins] with the sender's clock. That is good enough where it only decides whether an event
// is reported.
func sentBefore(x *store.Execution, e *store.InboxEntry) bool {
	return x.Status != store.StatusCancelled && x.FinishedAt.Sub(e.Event.CreatedTime) > time.Millisecond && !e.At.After(x.FinishedAt)
}

// needsTurn reports whether a wake event must give a run a turn. An event that only reports a turn in another process
// must not, because the new turn might be stolen and reported in the same way, endlessly. An event that follows a
// cancellation does not concern a later run.
func needsTurn(w record.Wake) bool { return !w.Handled && w.CancelledUpTo == 0 }

// IsUrgent reports whether an event has priority.
func IsUrgent(e *store.InboxEntry) bool { return record.RowOf(e).Class <= inboxrow.Urgent }

// IsExhausted reports whether an event's handler was given up, so that the event now goes to OnFailure.
func IsExhausted(e *store.InboxEntry) bool { return e.ExhaustedAfter > 0 }

// IsCancelRequest reports whether an event is an urgent request to cancel that is not parked. Withdrawals of calls do
// not count.
func IsCancelRequest(e *store.InboxEntry) bool {
	if e.Event.Kind != record.CancelKind || e.Parked {
		return false
	}
	return IsUrgent(e) && record.WithdrawnCall(&e.Event) == ""
}

// IsRetryRequest reports whether an event is going to let a failed run continue.
func IsRetryRequest(e *store.InboxEntry) bool { return e.Event.Kind == record.RetryKind && !e.Parked }

// IsStrandedRetry reports whether an event is a request to retry a run, and waits for code that fits the run.
func IsStrandedRetry(e *store.InboxEntry) bool {
	return IsRetryRequest(e) && record.CodeAwaited(e.Error) != ""
}
