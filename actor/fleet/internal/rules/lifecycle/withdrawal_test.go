package lifecycle

import (
	"testing"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/store"
)

// byRun lets the run of a workflow make a call.
func byRun(e *store.InboxEntry) {
	_ = record.AskForReplyTo(&e.Event, record.CallingRun{Definition: "p", ID: "caller"})
}

// startedBy lets calls start a run, in order.
func startedBy(calls ...*store.InboxEntry) func(*store.Execution) {
	return func(x *store.Execution) {
		for i, e := range calls {
			record.NoteStart(x, &e.Event, i > 0)
			_, _ = record.AddCaller(x, &e.Event)
		}
	}
}

func TestDecideWithdrawal(t *testing.T) {
	e := start(1, byRun)
	waits := Known(e)
	run := runWith(runlog.Header{})
	onlyForIt := stored(run, startedBy(e))
	for _, c := range []struct {
		name  string
		rules *Rules
		facts Withdrawal
		want  WithdrawalDecision
		lack  MissingFact
	}{
		{"a handler's call", plain, Withdrawal{Execution: stored()}, WithdrawalDecision{}, LacksCall},
		{"that waits", plain, Withdrawal{Execution: stored(), Call: waits}, WithdrawalDecision{DropCall: true}, Decided},
		{"that has had its reply", plain, Withdrawal{Execution: stored(), Call: none}, WithdrawalDecision{}, Decided},
		{"that awaits OnFailure", plain, Withdrawal{Execution: stored(), Call: Known(start(1, byRun, exhausted))}, WithdrawalDecision{}, Decided},
		{"that has halted its execution", plain, Withdrawal{Execution: stored(haltedBy(e)), Call: waits}, WithdrawalDecision{DropCall: true, EndHalt: true}, Decided},
		{"that has halted it, and is gone", plain, Withdrawal{Execution: stored(haltedBy(e)), Call: none}, WithdrawalDecision{EndHalt: true}, Decided},
		{"to another definition's id", plain, Withdrawal{Execution: stored(haltedBy(e), foreign), Call: waits}, WithdrawalDecision{DropCall: true}, Decided},

		{"a run that has not begun", workflow, Withdrawal{Execution: unstored(), Call: waits}, WithdrawalDecision{DropCall: true}, Decided},
		{"a run that has ended", workflow, Withdrawal{Execution: stored(run, done), Call: waits}, WithdrawalDecision{DropCall: true}, Decided},
		{"a run that has not taken the call", workflow, Withdrawal{Execution: stored(run), Call: waits}, WithdrawalDecision{DropCall: true, ResumeRun: true}, Decided},
		{"a run that holds the call", workflow, Withdrawal{Execution: stored(runWith(runlog.Header{EventInProgress: e.Event.ID}))}, WithdrawalDecision{}, Decided},

		{"a run that the call has started", workflow, Withdrawal{Execution: onlyForIt}, WithdrawalDecision{}, LacksOtherStart},
		{"and nobody else wants", workflow, Withdrawal{Execution: onlyForIt, OtherStart: none}, WithdrawalDecision{CancelRun: true}, Decided},
		{"and another start waits for", workflow, Withdrawal{Execution: onlyForIt, OtherStart: Known(start(2))}, WithdrawalDecision{}, Decided},
		{"and another call has joined", workflow, Withdrawal{Execution: stored(run, startedBy(e, start(2, call)))}, WithdrawalDecision{}, Decided},
		{"and that is parked since its cancellation", workflow,
			Withdrawal{Execution: stored(runWith(runlog.Header{Cancelled: true}), startedBy(e), haltedBy(request(2)))}, WithdrawalDecision{}, Decided},
	} {
		c.facts.CallID = e.Event.ID
		got, lack := c.rules.DecideWithdrawal(&c.facts)
		if got != c.want || lack != c.lack {
			t.Errorf("%s: %+v lacking %q, want %+v lacking %q", c.name, got, lack, c.want, c.lack)
		}
	}
}

func TestMayHaveBegun(t *testing.T) {
	delegated := func(e *store.InboxEntry) { e.Passed = true }
	tried := func(e *store.InboxEntry) { e.Attempts = 1 }
	e, child := start(1, byRun), start(1, from(mother))
	for _, c := range []struct {
		name  string
		facts Unserved
		want  bool
	}{
		{"a delegated event", Unserved{Event: start(1, delegated)}, true},
		{"one that awaits OnFailure", Unserved{Event: start(1, exhausted)}, true},
		{"a failed child of an unknown definition", Unserved{Event: start(1, from(mother), tried)}, true},
		{"a failed child that may have OnCancel", Unserved{Event: start(1, from(mother), tried), Rules: plain}, true},
		{"a failed job", Unserved{Event: start(1, from(mother), tried), Rules: job}, false},
		{"one that is not stored", Unserved{Event: e}, false},
		{"one that has finished", Unserved{Event: e, Callee: stored(startedBy(e), done)}, false},
		{"one that has not taken the call", Unserved{Event: e, Callee: stored()}, false},
		{"one that the call has started", Unserved{Event: e, Callee: stored(startedBy(e))}, true},
		{"one that holds the call", Unserved{Event: e, Callee: stored(runWith(runlog.Header{EventInProgress: e.Event.ID}))}, true},
		{"one that the call has halted", Unserved{Event: e, Callee: stored(haltedBy(e))}, true},
		{"a child that has started", Unserved{Event: child, Callee: stored(childOf(mother))}, true},
		{"a child whose id is another's", Unserved{Event: child, Callee: stored(childOf(father))}, false},
	} {
		if got := MayHaveBegun(&c.facts); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
}
