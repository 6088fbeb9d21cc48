package handlers

import (
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// handleWithdrawal handles a workflow run's request to take back a call that it has made to this execution. A call that
// has not begun is removed, and a run that exists only for the call is cancelled. Any other call continues, and the
// caller waits for its reply.
//
// The call's handler cannot start meanwhile, because an execution has only one task at a time. withdraw.go in package
// runs has the caller's side.
func (ex *Executor) handleWithdrawal(request *store.InboxEntry) error {
	w := lifecycle.Withdrawal{CallID: record.WithdrawnCall(&request.Event), Execution: ex.batch.commit.Execution}
	decision, err := ex.decideWithdrawal(&w)
	if err != nil {
		return fault.Unreachable(err)
	}
	if decision.CancelRun {
		return ex.handleCancelRequest(record.AsCancelRequest(request))
	}
	call := w.Call.Value
	if decision.DropCall {
		discarded := replies.CallDiscarded.To(&call.Event)
		if err := ex.dropWaiting([]*store.InboxEntry{call}, []store.Reply{discarded}); err != nil {
			return fault.Unreachable(err)
		}
	}
	// This execution is a run, and a turn for the removed call may have been cut short. Only the call's event would
	// have repeated that turn, so a resume event takes its place.
	if decision.ResumeRun {
		const noOnceKey = ""
		wake := record.Wake{Discarded: []int64{call.Seq}}
		resume := ex.process.Send(ex.ctx, dueAtOnce, noOnceKey, ex.def.Name, ex.id, record.ResumeKind, wake)
		if _, err := resume.Await(ex.ctx); err != nil {
			return fault.Unreachable(err)
		}
	}
	// The call was parked and had halted the execution, which may now continue.
	if decision.EndHalt {
		ex.endHalt()
	}
	return nil
}

// decideWithdrawal calls [lifecycle.Rules.DecideWithdrawal], and reads each fact that it asks for, until there is a
// decision.
func (ex *Executor) decideWithdrawal(w *lifecycle.Withdrawal) (lifecycle.WithdrawalDecision, error) {
	for {
		decision, missingFact := ex.def.DecideWithdrawal(w)
		switch missingFact {
		case lifecycle.Decided:
			return decision, nil
		case lifecycle.LacksCall:
			call, err := ex.inbox.Find(ex.ctx, func(e *store.InboxEntry) bool { return lifecycle.IsCallWithID(e, w.CallID) })
			if err != nil {
				return decision, err
			}
			w.Call = lifecycle.Known(call)
		case lifecycle.LacksOtherStart:
			start, err := ex.inbox.Find(ex.ctx, func(e *store.InboxEntry) bool { return lifecycle.IsOtherStart(e, w.CallID) })
			if err != nil {
				return decision, err
			}
			w.OtherStart = lifecycle.Known(start)
		default:
			return decision, missingFact.Unexpected()
		}
	}
}
