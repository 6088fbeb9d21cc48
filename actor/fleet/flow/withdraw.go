package flow

import (
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A compensation must come after the work that it undoes, and that work includes a call that is still waiting in
// another execution's inbox. So a closing run, which is a run that is cancelled or has failed, withdraws its calls: it
// asks each callee to drop the call. The run then waits for the replies, as it waits for its children. The entries of
// those calls and children stay open meanwhile, so the function gets the result of any that succeeds anyway.

// firstCheck is how long a closing run waits before it first checks why its children and calls have not ended.
const firstCheck = 5 * time.Second

// withdrawCalls withdraws the calls of a closing run, and records when the run began to wait for its calls and
// children. The caller cancels the children. No step may be executing.
func (m *machine) withdrawCalls() error {
	if m.header.Closed != 0 {
		return nil
	}
	withdrawn := m.unansweredCalls()
	var left []*runlog.Entry
	if m.isLenient() {
		withdrawn, left = m.partitionCalls(withdrawn)
	}
	m.header.AwaitsCalls = len(withdrawn) > 0
	if m.header.AwaitsCalls || m.turn.Children.RunningChildren() > 0 {
		m.header.Closed = time.Now().UnixMicro()
	}
	if !m.header.AwaitsCalls {
		return nil
	}
	for _, call := range left { // AwaitsCalls covers every unanswered call, so end the ones that are not withdrawn
		if call.CancelledByFunction {
			m.log.markCallSettled(call)
		} else {
			m.log.end(call, runlog.Cancelled)
		}
	}
	for _, call := range withdrawn {
		if err := m.turn.Calls.Withdraw(call); err != nil {
			return err
		}
	}
	return nil
}

// unansweredCalls returns the calls that may yet take effect, in the journal's order.
func (m *machine) unansweredCalls() []*runlog.Entry {
	return slices.SortedFunc(maps.Values(m.log.calls), func(a, b *runlog.Entry) int { return a.Index - b.Index })
}

// awaitedCalls returns the calls whose replies the run waits for, in the journal's order.
func (m *machine) awaitedCalls() []*runlog.Entry {
	return slices.DeleteFunc(m.unansweredCalls(), func(call *runlog.Entry) bool { return !m.awaitsReply(call) })
}

// awaitsReply reports whether the run waits for a call that has no reply yet. After the call's future was cancelled,
// only compensations have to wait for the reply.
func (m *machine) awaitsReply(call *runlog.Entry) bool { return call.Open() || m.header.AwaitsCalls }

// outlastsClosing reports whether e is a child or call that stays open until its result arrives, even in a closing run.
func (m *machine) outlastsClosing(e *runlog.Entry) bool {
	return m.log.children[e.Child] == e || m.header.AwaitsCalls && m.log.calls[e.Event] == e
}

// hasWorkInProgress reports whether compensations have to wait for children or calls. It also asks the turn, since the
// journal lacks the children from before ContinueAsNew.
func (m *machine) hasWorkInProgress() bool {
	awaitsCalls := m.header.AwaitsCalls && len(m.log.calls) > 0
	return len(m.log.children) > 0 || m.turn.Children.RunningChildren() > 0 || awaitsCalls
}

// nextCheck returns when a closing run next checks on its children and calls, or 0. Each check comes twice as long
// after the closing as the check before.
func (m *machine) nextCheck() int64 {
	if m.header.Closed == 0 || !m.hasWorkInProgress() {
		return 0
	}
	return max(m.header.Closed+firstCheck.Microseconds(), 2*m.header.Looked-m.header.Closed)
}

// closingChildren returns some of the children for which a closing run waits.
func (m *machine) closingChildren(most int) []string {
	ids := slices.Sorted(maps.Keys(m.log.children))
	return ids[:min(len(ids), most)]
}
