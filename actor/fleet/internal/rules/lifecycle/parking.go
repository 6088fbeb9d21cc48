package lifecycle

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// This file decides about events that cannot be handled, and about what they leave of an execution that has not begun.

// StrayEvent is what is known about an event that has got the verdict [Stray].
type StrayEvent struct {
	Execution *store.Execution
	Event     *store.Event

	// ParkedCreator is an event that holds up the beginning of the execution: see [Rules.HoldsUpBeginning].
	ParkedCreator Found
}

// StrayDecision is what becomes of a stray.
type StrayDecision string

// The decisions of [Rules.DecideStray].
const (
	DropStray       StrayDecision = "drop"
	ParkStray       StrayDecision = "park"
	ParkBehindFirst StrayDecision = "park behind the first" // it is no stray once the parked creator is replayed
)

// DecideStray returns what becomes of an event whose execution has finished or is not there.
func (r *Rules) DecideStray(s *StrayEvent) (StrayDecision, MissingFact) {
	mayYetBegin := !s.Execution.Status.Finished() || r.Reuse
	// A caller gets a reply that reports the stray, and a start only repeats the one that has begun the execution.
	needsNoOperator := record.IsCall(s.Event) || s.Event.Kind == record.StartKind
	switch {
	case mayYetBegin && !s.ParkedCreator.IsKnown:
		return "", LacksParkedCreator
	case mayYetBegin && s.ParkedCreator.Value != nil:
		return ParkBehindFirst, Decided
	case r.DropStrays || needsNoOperator:
		return DropStray, Decided
	}
	return ParkStray, Decided
}

// HoldsUpBeginning reports whether an event would create x, and is parked or has just been replayed.
func (r *Rules) HoldsUpBeginning(x *store.Execution, e *store.InboxEntry) bool {
	wasParked := e.Parked || IsUrgent(e)
	return wasParked && r.MayCreate(e) && !record.IsCancelledEvent(x, e)
}

// ParkingDecision is what has to be stored before an event is parked.
type ParkingDecision string

// The decisions of [Rules.DecideParking].
const (
	JustPark    ParkingDecision = "just park"
	HaltStored  ParkingDecision = "halt"
	HaltNextRun ParkingDecision = "halt the next run"
	// NoteNextRun records that the event is later than the finished run, where their times do not show it: the event
	// has waited behind that run, or was sent just as it began.
	NoteNextRun ParkingDecision = "note the next run"
	// KeepParent stores the child that the event would start, so that it knows its parent if other events let it run.
	KeepParent ParkingDecision = "keep the parent"
)

// ParkingCause is why an event is parked.
type ParkingCause uint8

// The causes.
const (
	Unwanted      ParkingCause = iota // it is a stray or was refused, so the execution can continue without it
	Hopeless                          // it has failed permanently
	OutOfAttempts                     // it may succeed when it is retried, and would then undo later events
)

// halts reports whether later events must wait for one that is parked.
func (r *Rules) halts(e *store.InboxEntry, cause ParkingCause) bool {
	// Jobs are independent of each other, a schedule continues, and the next payload replaces a debounced one.
	standsAlone := r.Job || record.IsTick(&e.Event) || record.IsReplaceable(&e.Event)
	return r.Halt || cause == OutOfAttempts && !standsAlone
}

// DecideParking returns what has to be stored before an event is parked.
func (r *Rules) DecideParking(stored *store.Execution, e *store.InboxEntry, cause ParkingCause) ParkingDecision {
	if !r.Owns(stored) {
		return JustPark
	}
	restarts := r.Restarts(stored, e)
	if r.halts(e, cause) {
		switch {
		case cause == Unwanted:
			return JustPark
		case restarts:
			return HaltNextRun
		case On(Parking, stored) == Halt || record.IsHaltedBy(stored, e):
			return HaltStored
		}
		return JustPark
	}
	if restarts {
		// The margin is wider than the readers' margin, since each reader rounds the times in its own way.
		maySeemEarlier := e.Event.CreatedTime.Before(stored.CreatedAt.Add(2 * sameInstant))
		if maySeemEarlier && !record.ParkedFrom.In(stored) {
			return NoteNextRun
		}
		return JustPark
	}
	if record.StartsChild(e) && stored.ParentID == "" && !stored.Status.Finished() {
		return KeepParent
	}
	return JustPark
}

// Placeholder is what is known about an execution that may have been stored only to be suspended or halted.
type Placeholder struct {
	// Stored is the execution as it is stored, and Execution is what the events of a commit have made of it.
	Stored, Execution *store.Execution

	// Creator is an event that may create the execution, and that the commit does not take.
	Creator Found
}

// PlaceholderDecision is what becomes of a [Placeholder].
type PlaceholderDecision string

// The decisions of [Rules.DecidePlaceholder].
const (
	KeepExecution     PlaceholderDecision = "keep"
	RemovePlaceholder PlaceholderDecision = "remove"
	EndPlaceholder    PlaceholderDecision = "end" // it has replaced an earlier run, whose labels and trace stay
)

// DecidePlaceholder clears a placeholder away once it is resumed, and no event is left that could start it.
func (r *Rules) DecidePlaceholder(p *Placeholder) (PlaceholderDecision, MissingFact) {
	x := p.Execution
	// An event that does not start a placeholder changes nothing but its status, so its mark is still there.
	isPlaceholder := p.Stored.Version > 0 && !record.HasStarted(p.Stored) && record.IsPlaceholder(x)
	// Handlers continue after their first event has halted them, but a job has nothing to do without its start.
	isEmptyJob := r.Job && record.IsResumedEmpty(p.Stored)
	needsFirstEvent := isPlaceholder || isEmptyJob
	isResumed := x.Status == store.StatusRunning
	isOursAlone := x.DefinitionID == r.Name && x.ParentID == ""
	switch {
	case !needsFirstEvent || !isResumed || !isOursAlone:
		return KeepExecution, Decided
	case !p.Creator.IsKnown:
		return "", LacksCreator
	case p.Creator.Value != nil:
		return KeepExecution, Decided
	case record.IsReusable(p.Stored):
		return EndPlaceholder, Decided
	}
	return RemovePlaceholder, Decided
}
