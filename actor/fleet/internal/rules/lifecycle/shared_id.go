package lifecycle

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// A child at a chosen id may wait among the jobs or runs that others have sent to that id. Its parent's request to
// cancel must reach the child there, and none of the others.
//
// Each such child therefore has a token, which its parent stores. The child's start, its end and a request to cancel it
// carry the token, and each of these applies only where the tokens agree. The request removes only the start with its
// token. A job that overtakes that start has no parent.

// IsStartFor reports whether an event starts the child that a parent asks to cancel.
func IsStartFor(request, e *store.InboxEntry) bool {
	parent, startsChild := record.ParentIn(&e.Event)
	return startsChild && record.Cancels(&request.Event, parent)
}

// cancelWaitingChild decides about a request to cancel a child whose id currently belongs to other work.
func (r *Rules) cancelWaitingChild(c *Cancellation) (CancelDecision, MissingFact) {
	// Before the first step the id may yet fall free. Otherwise the start is going to be declined anyway.
	mayGetTheID := r.Reuse || c.First
	switch start := c.Start.Value; {
	case !mayGetTheID:
		return CancelNothing, Decided
	case !c.Start.IsKnown:
		return "", LacksStart
	case start == nil || AwaitsOnFailure(start):
		return CancelNothing, Decided
	}
	return CancelWaitingChild, Decided
}

// cancelChildJob decides about a parent's request to cancel the job that has the id now.
func cancelChildJob(c *Cancellation) (CancelDecision, MissingFact) {
	switch start := c.Start.Value; {
	case !c.Start.IsKnown:
		return "", LacksStart
	case start != nil && AwaitsOnFailure(start):
		return CancelNothing, Decided
	}
	return CancelChildJob, Decided
}

// StartsOtherJob reports whether an event starts another job than the child for which x was stored. That job has no
// parent.
func (r *Rules) StartsOtherJob(x *store.Execution, e *store.InboxEntry) bool {
	return r.Job && r.Owns(x) && record.StartsOtherJob(x, e)
}

// DeclinedAs returns the outcome that a parent receives after the verdict [Decline]: the id is taken, or the child was
// cancelled with all jobs of that id. x may hold steps that are not stored yet.
func (r *Rules) DeclinedAs(stored, x *store.Execution, start *store.InboxEntry) string {
	if r.Job && r.Owns(stored) && record.IsCancelledEvent(x, start) {
		return record.Cancelled
	}
	return record.Taken
}

// IsCancelledParkedChild reports whether an event is the parked start of a child that was cancelled with all jobs of
// its id. Nothing would handle that start, so its parent has to be notified.
func IsCancelledParkedChild(x *store.Execution, e *store.InboxEntry) bool {
	return e.Parked && record.ClaimsID(x, e) && record.IsCancelledEvent(x, e)
}

// DiscardDecision is how a parent is notified when an operator discards the start of its child.
type DiscardDecision string

// The decisions of [DecideDiscardedStart].
const (
	DeclineChild DiscardDecision = "decline"      // the id belongs to other work, which is left unchanged
	AbortChild   DiscardDecision = "abort"        // the child ends, which notifies the parent
	ReportEnd    DiscardDecision = "report end"   // the child has ended before it knew its parent
	ParentKnows  DiscardDecision = "parent knows" // the child has already notified the parent
)

// DecideDiscardedStart returns how a parent is notified that the start of its child is discarded. The caller has
// already called [record.SetParentFromStart] for x and start. hadParent is true if x had a parent before that.
func DecideDiscardedStart(x *store.Execution, hadParent bool, start *store.InboxEntry) DiscardDecision {
	switch {
	case record.ClaimsID(x, start):
		return DeclineChild
	case !x.Status.Finished():
		return AbortChild
	case hadParent:
		return ParentKnows
	}
	return ReportEnd
}

// MayBeUnstarted reports whether a child that its parent considers running may still be waiting for its start. stored
// is the execution under its id, or nil. At a chosen id, a finished execution may belong to other work.
func MayBeUnstarted(child *store.Child, stored *store.Execution) bool {
	isChosen := child.Key != ""
	return stored == nil || isChosen && stored.Status.Finished()
}

// EndOfChild returns the end that a parent has to receive, if its child has ended or is gone. The child's start must
// not be waiting. stored is the execution under its id, or nil.
func EndOfChild(row *store.ChildRow, stored *store.Execution) (end record.Child, ended bool) {
	deleted := record.Child{ID: row.ID, Definition: row.Child.RootPath, Finished: true, Outcome: record.Deleted, Status: store.StatusCancelled}
	isChosen := row.Child.Key != ""
	switch {
	case stored == nil:
		return deleted, true
	case !stored.Status.Finished():
		return record.Child{}, false
	case isChosen && !record.HasChildToken(stored, row.Child.Key):
		return deleted, true
	}
	return record.EndOf(stored), true
}
