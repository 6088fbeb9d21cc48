package handlers

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// withdraw handles a run's withdrawal of its call. No handler runs for that call meanwhile, since this task has the execution.
func (t *Executor) withdraw(request *store.InboxEntry) error {
	w := lifecycle.Withdrawal{CallID: record.WithdrawnCall(&request.Event), Execution: t.batch.commit.Execution}
	decision, err := t.decideWithdrawal(&w)
	if err != nil {
		return fault.Unreachable(err)
	}
	if decision.CancelRun {
		return t.cancel(record.AsCancelRequest(request))
	}
	call := w.Call.Value
	if decision.DropCall {
		discarded := replies.CallDiscarded.To(&call.Event)
		if err := t.dropWaiting([]*store.InboxEntry{call}, []store.Reply{discarded}); err != nil {
			return fault.Unreachable(err)
		}
	}
	if decision.ResumeRun {
		news := record.Wake{Discarded: []int64{call.Seq}}
		if _, err := t.process.Send(t.ctx, time.Time{}, "", t.def.Name, t.id, record.ResumeKind, news).Await(t.ctx); err != nil {
			return fault.Unreachable(err)
		}
	}
	if decision.EndHalt {
		t.endHalt()
	}
	return nil
}

// decideWithdrawal reads what the rule lacks, until that decides.
func (t *Executor) decideWithdrawal(w *lifecycle.Withdrawal) (lifecycle.WithdrawalDecision, error) {
	for {
		decision, lack := t.def.DecideWithdrawal(w)
		switch lack {
		case lifecycle.Decided:
			return decision, nil
		case lifecycle.LacksCall:
			call, err := t.inbox.Find(t.ctx, func(e *store.InboxEntry) bool { return lifecycle.IsCallWithID(e, w.CallID) })
			if err != nil {
				return decision, err
			}
			w.Call = lifecycle.Known(call)
		case lifecycle.LacksOtherStart:
			start, err := t.inbox.Find(t.ctx, func(e *store.InboxEntry) bool { return lifecycle.IsOtherStart(e, w.CallID) })
			if err != nil {
				return decision, err
			}
			w.OtherStart = lifecycle.Known(start)
		default:
			return decision, lack.Unexpected()
		}
	}
}
