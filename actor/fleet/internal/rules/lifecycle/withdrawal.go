package lifecycle

import (
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// A run that is about to compensate withdraws its calls, so that none takes effect after the compensation. A call that
// has not begun is removed. The caller waits for the reply to any other. Package record has the format of the request.

// Withdrawal is what is known about a request that has got the verdict [Withdraw].
type Withdrawal struct {
	CallID string
	// Execution is the one that was called. It may hold steps that are not stored yet.
	Execution *store.Execution

	// Call is the call, if it waits or is parked: see [IsCallWithID].
	Call Found
	// OtherStart is a start that is going to join the run: see [IsOtherStart].
	OtherStart Found
}

// WithdrawalDecision is what a withdrawal does. The zero value means that the caller has to wait for the reply.
type WithdrawalDecision struct {
	// DropCall removes Call, and answers it as discarded.
	DropCall bool
	// ResumeRun gives the run a turn. The call may have had a turn that was cut short, and that nothing else would
	// repeat.
	ResumeRun bool
	// EndHalt resumes the execution, which the call has halted.
	EndHalt bool
	// CancelRun handles the withdrawal as a request to cancel.
	CancelRun bool
}

// DecideWithdrawal returns what a withdrawal does.
func (r *Rules) DecideWithdrawal(w *Withdrawal) (WithdrawalDecision, MissingFact) {
	x := w.Execution
	isOurs := r.Owns(x)
	isOpenRun := r.Workflow && isOurs && record.IsRun(x) && !x.Status.Finished()
	if isOpenRun {
		if awaitsEnd(x, w.CallID) {
			return withdrawStart(w)
		}
		if isCallInProgress(x, w.CallID) {
			return WithdrawalDecision{}, Decided
		}
	}
	if !w.Call.IsKnown {
		return WithdrawalDecision{}, LacksCall
	}
	// A call that is gone has had its reply, and one that has failed permanently gets it from OnFailure.
	drops := w.Call.Value != nil && !AwaitsOnFailure(w.Call.Value)
	if isOpenRun {
		return WithdrawalDecision{DropCall: drops, ResumeRun: drops}, Decided
	}
	return WithdrawalDecision{DropCall: drops, EndHalt: isOurs && record.IsHaltedByCall(x, w.CallID)}, Decided
}

// withdrawStart cancels a run that exists only for the withdrawn call. Any other run continues, and the caller waits
// for its end.
func withdrawStart(w *Withdrawal) (WithdrawalDecision, MissingFact) {
	x := w.Execution
	h, _, _ := runlog.HeaderOf(x)
	// A repeated withdrawal must not count as an operator's second request to cancel.
	isRepetition := h.Cancelled && x.Status == store.StatusSuspended
	switch {
	case !record.ServesOnly(x, w.CallID) || isRepetition:
		return WithdrawalDecision{}, Decided
	case !w.OtherStart.IsKnown:
		return WithdrawalDecision{}, LacksOtherStart
	}
	return WithdrawalDecision{CancelRun: w.OtherStart.Value == nil}, Decided
}

// awaitsEnd reports whether a call has started or joined a run, and gets its reply when that ends.
func awaitsEnd(run *store.Execution, callID string) bool {
	_, found := record.CallingRuns(run)[callID]
	return found
}

// isCallInProgress reports whether a run has accepted a call whose turn has not ended. The call's event then triggers
// the rest of that turn.
func isCallInProgress(run *store.Execution, callID string) bool {
	h, _, _ := runlog.HeaderOf(run)
	return h.EventInProgress == callID
}

// IsCallWithID reports whether an event is the call that a withdrawal names.
func IsCallWithID(e *store.InboxEntry, callID string) bool {
	return e.Event.ID == callID && record.IsCall(&e.Event)
}

// IsOtherStart reports whether an event is a start, but not the call that a withdrawal names.
func IsOtherStart(e *store.InboxEntry, callID string) bool {
	return e.Event.Kind == record.StartKind && e.Event.ID != callID
}

// Unserved is what is known about a run's call, or the start of its child, whose definition has no worker.
type Unserved struct {
	Event *store.InboxEntry
	// Rules are the rules of the event's definition, or nil if this process does not have the definition.
	Rules *Rules

	// Callee is the execution that the event is for, or nil if none of its definition is stored.
	Callee *store.Execution
}

// MayHaveBegun reports whether only a worker can take the event back. Otherwise the run may discard it.
func MayHaveBegun(u *Unserved) bool {
	e := u.Event
	// The handler of a delegated event may outlive its worker's lease.
	if e.Passed || AwaitsOnFailure(e) {
		return true
	}
	// OnCancel has to undo a failed attempt.
	mayHaveOnCancel := u.Rules == nil || !u.Rules.Job && !u.Rules.Workflow
	if record.StartsChild(e) && mayHaveOnCancel && e.Attempts+e.Crashes > 0 {
		return true
	}
	switch x := u.Callee; {
	case x == nil || x.Status.Finished():
		return false
	case record.StartsChild(e):
		return !record.ClaimsID(x, e) && record.HasStarted(x)
	default:
		return awaitsEnd(x, e.Event.ID) || isCallInProgress(x, e.Event.ID) || record.IsHaltedBy(x, e)
	}
}
