package lifecycle

import (
	"strings"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// With WithReuse, an id has one run after another, and all of them share its inbox. This file decides to which run an
// event or an operator's action belongs, and prevents the leftovers of an earlier run from affecting the next.
//
// Workers consult the definition. They also mark the execution as reusable, for processes that lack the definition. An
// execution that was terminated before its first step has no mark until a worker has seen it.

// Restarts reports whether an event is handled as if its finished execution did not exist. The definition decides that,
// since an execution may have finished before it was marked as reusable.
func (r *Rules) Restarts(x *store.Execution, e *store.InboxEntry) bool {
	isReusable := r.Reuse && x.Status.Finished() && r.Owns(x)
	if !isReusable || table[r.input(x, e)][record.Reusable] != Restart {
		return false
	}
	isCancelledChild := record.ClaimsID(x, e) && record.IsCancelledEvent(x, e)
	return !isCancelledChild && record.WithdrawnCall(&e.Event) == ""
}

// MayRestart reports whether an event is for the next run of a finished execution, as far as that is known without the
// definition.
func MayRestart(x *store.Execution, e *store.InboxEntry) bool {
	if e.DefinitionID != x.DefinitionID || record.IsOwn(e) || record.IsCancelledEvent(x, e) || IsParkedStray(e) {
		return false
	}
	if record.StartsChild(e) {
		return record.ClaimsID(x, e)
	}
	return !belongsToRun(x, e)
}

// belongsToRun reports whether an event has begun or joined a run that has finished.
func belongsToRun(x *store.Execution, e *store.InboxEntry) bool {
	h, begun, _ := runlog.HeaderOf(x)
	beganRun := begun && h.Start == e.Event.ID
	return beganRun || joins(x, e)
}

// joins reports whether an event was stored, and due, before a run with WithReuse ended. A start that has claimed its
// subject never joins, since its sender was promised a new run.
func joins(x *store.Execution, e *store.InboxEntry) bool {
	h, _, _ := runlog.HeaderOf(x)
	wasStored := e.Seq <= h.JoinedUpTo && h.JoinedUpTo > 0 && !record.JoinedAt(x, h.JoinedUpTo).Misses(&e.Event)
	return wasStored && !e.At.After(x.FinishedAt) && !record.ClaimedSubject(&e.Event)
}

// LetsStartsJoin reports whether the starts that were stored so far join a run that ends with this header. A start that
// follows a request to cancel is meant for a new run.
func (r *Rules) LetsStartsJoin(h runlog.Header) bool { return r.Reuse && !h.Cancelled }

// IsForNextRun reports whether an event with the verdict [Handle] has to wait for the end of a cancelled run. A start
// has to, since the request to cancel has cancelled all earlier starts, and so do the messages behind that start. A
// start that has claimed its subject waits for any other run, such as one that was already failing when it was
// cancelled.
func (r *Rules) IsForNextRun(x *store.Execution, e *store.InboxEntry) bool {
	if !r.Reuse || record.StartsChild(e) {
		return false
	}
	isStart := e.Event.Kind == record.StartKind
	followsStart := record.NextRunWaits(x) && !record.IsOwn(e) && !strings.HasPrefix(e.Event.Kind, record.OwnPrefix)
	if !isStart && !followsStart {
		return false
	}
	h, begun, _ := runlog.HeaderOf(x)
	isBehindRun := h.Cancelled || record.ClaimedSubject(&e.Event)
	return begun && isBehindRun && h.Start != e.Event.ID
}

// NeedsReuseMark reports whether x has to be marked as reusable now. isCommitted is true if x is about to be stored
// anyway. An execution that was terminated before its first step gets a commit just for the mark.
func (r *Rules) NeedsReuseMark(x *store.Execution, isCommitted bool) bool {
	lacksMark := r.Reuse && !record.IsReusable(x) && x.DefinitionID == r.Name
	return lacksMark && (isCommitted || x.Status.Finished() && r.Owns(x))
}

// MayHaveLeftovers reports whether an earlier run may have left timers or parked requests to cancel, which the first
// step of the next run has to search for.
func (r *Rules) MayHaveLeftovers(stored *store.Execution) bool {
	return r.Reuse && !r.Job && stored.Version != 0
}

// Leftover is what is known about a parked event of an id that may have had several runs.
type Leftover struct {
	Event *store.InboxEntry
	// Stored is the execution. Its Version is 0 if there is none.
	Stored *store.Execution

	// Covered is an event for the next run that Event covers, if that is a request to cancel: see [Leftover.Covers].
	Covered Found
}

// IsObsolete reports whether the event belongs to a run that is over, so that it is dropped instead of replayed. A
// replay removes a timer's name, so the timer would begin the next run. It also gives a request to cancel a higher
// number, so the request would end that run.
func IsObsolete(l *Leftover) (bool, MissingFact) {
	x, e := l.Stored, l.Event
	isStored := x.Version > 0
	if isStored && (x.DefinitionID != e.DefinitionID || !record.IsReusable(x)) {
		return false, Decided
	}
	isOver := !isStored || x.Status.Finished()
	isTimer := e.Name != "" && !record.IsTick(&e.Event) && (isStored || record.IsOwn(e))
	switch {
	case isOver && e.Event.Kind == record.CancelKind:
		return CancelsNothing(l)
	case isOver && isTimer:
		return true, Decided
	}
	// Earlier releases have not named the parked events that they cancelled.
	return record.IsCancelledEvent(x, e) && !record.StartsChild(e), Decided
}

// CancelsNothing reports whether a parked request to cancel covers no event that waits for the next run.
func CancelsNothing(l *Leftover) (bool, MissingFact) {
	switch {
	case l.Event.Seq <= record.CancelledEventsUpTo.Of(l.Stored):
		return true, Decided
	case !l.Covered.IsKnown:
		return false, LacksCovered
	}
	return l.Covered.Value == nil, Decided
}

// Covers reports whether the parked request to cancel covers an event that no other cancellation has covered.
func (l *Leftover) Covers(e *store.InboxEntry) bool {
	isCovered := wasAcceptedBefore(e, l.Event, record.SnapshotOf(&l.Event.Event)) || e.Replayed
	return isCovered && !record.IsOwn(e) && !record.IsCancelledEvent(l.Stored, e)
}

// Target is what is known about a stored execution on which an operator acts.
type Target struct {
	Stored *store.Execution
	// Rules are the rules of its definition, or nil if this process does not have the definition.
	Rules *Rules

	// NextRun is an event that is about to begin the next run under the id: see [MayRestart].
	NextRun Found
}

func (t *Target) isDefinedWithReuse() bool {
	return t.Rules != nil && t.Rules.Reuse && t.Rules.Owns(t.Stored)
}

// Verdict is like [On], but also consults the definition, since a finished execution may not be marked as reusable yet.
func (t *Target) Verdict(in Input) Verdict {
	if t.Stored.Status.Finished() && t.isDefinedWithReuse() {
		return table[in][record.Reusable]
	}
	return On(in, t.Stored)
}

// ActionDecision is what Terminate, Suspend or Resume applies to.
type ActionDecision string

// The decisions of [DecideAction].
const (
	ChangeNothing ActionDecision = "nothing"
	ChangeStored  ActionDecision = "stored"
	ChangeNextRun ActionDecision = "next run" // which is stored in place of the finished one
	// TerminateAgain leaves the end unchanged, and only cancels the events that have arrived since. That is right
	// whether or not the id can be reused.
	TerminateAgain ActionDecision = "terminate again"
)

// DecideAction returns what an operator's action applies to.
func DecideAction(in Input, t *Target) (ActionDecision, MissingFact) {
	ifNextRunWaits := ChangeNextRun
	switch t.Verdict(in) {
	case Restart, Hurry:
	case Ignore:
		mayBeReusable := t.Rules == nil && record.CancelledEventsUpTo.In(t.Stored)
		if in != Terminate || !mayBeReusable {
			return ChangeNothing, Decided
		}
		ifNextRunWaits = TerminateAgain
	default:
		return ChangeStored, Decided
	}
	switch {
	case !t.NextRun.IsKnown:
		return "", LacksNextRun
	case t.NextRun.Value == nil:
		return ChangeNothing, Decided
	}
	return ifNextRunWaits, Decided
}

// TerminationCancelsEvents reports whether Terminate has to cancel the waiting events, so that they do not restart x.
// Before the first step, the execution does not show whether its id can be reused.
func TerminationCancelsEvents(x *store.Execution) bool {
	return !record.HasStarted(x) || record.IsReusable(x) || record.CancelledEventsUpTo.In(x)
}

// IsOver reports whether an execution has finished, and no event waits that begins its next run.
func IsOver(t *Target) (bool, MissingFact) {
	x := t.Stored
	// Before the first step, only the definition shows whether the id may be reused.
	mayLackMark := record.CancelledEventsUpTo.In(x) && (t.Rules == nil || t.Rules.Reuse)
	switch {
	case On(Delete, x) != Remove:
		return false, Decided
	case !record.IsReusable(x) && !mayLackMark:
		return true, Decided
	case !t.NextRun.IsKnown:
		return false, LacksNextRun
	}
	return t.NextRun.Value == nil, Decided
}

// IsReuseUnknown reports whether neither the execution nor a definition in this process shows whether the id can be
// reused.
func (t *Target) IsReuseUnknown() bool { return t.Rules == nil && record.IsReuseUnknown(t.Stored) }
