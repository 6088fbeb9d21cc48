package flow

import (
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/internal/format/runlog"
)

// A compensation has to come after all that it compensates, also after a call that waits in another execution's inbox. So
// a run that is cancelled or fails withdraws its calls, and waits for their replies as it does for its children. Those
// stay open meanwhile, and the function gets the result of one that succeeds all the same.
//
// If nobody could compensate, the run only stops waiting, and its calls take effect.

// firstCheck is when a closing run first looks why its children and calls have not ended.
const firstCheck = 5 * time.Second

// withdrawWork asks the children and callees of a run that is cancelled or has failed to end. No step may be executing.
func (m *machine) withdrawWork() error {
	if m.header.Closed != 0 {
		return nil
	}
	m.header.AwaitsCalls = len(m.log.calls) > 0 && m.mayCompensate()
	if m.header.AwaitsCalls || m.turn.Children.RunningChildren() > 0 {
		m.header.Closed = time.Now().UnixMicro()
	}
	if !m.header.AwaitsCalls {
		return nil
	}
	for _, call := range m.awaitedCalls() {
		if err := m.turn.Calls.Withdraw(call); err != nil {
			return err
		}
	}
	return nil
}

// mayCompensate reports whether a compensation could follow the run's calls: one that it has registered, one that its
// function would register once it has their replies, or one of a run that waits for it.
func (m *machine) mayCompensate() bool {
	if m.log.undos > 0 || m.turn.Calls.ServesAnother() {
		return true
	}
	if m.run != nil && m.run.failure != nil { // the function has returned
		return false
	}
	ahead := m.dryRun(nil, &scout{inputs: make(map[string]bool)})
	_, astray := errors.AsType[*actor.PanicError](ahead.fault) // by a zero value in place of a reply
	return ahead.compensates || astray
}

// awaitedCalls returns the calls whose replies the run waits for, in the journal's order.
func (m *machine) awaitedCalls() []*runlog.Entry {
	calls := slices.SortedFunc(maps.Values(m.log.calls), func(a, b *runlog.Entry) int { return a.Place - b.Place })
	return slices.DeleteFunc(calls, func(call *runlog.Entry) bool { return !m.awaitsReply(call) })
}

// awaitsReply is for a call that has no reply yet. One whose future was cancelled matters only to compensations.
func (m *machine) awaitsReply(call *runlog.Entry) bool { return call.Open() || m.header.AwaitsCalls }

// outlastsClosing reports whether an open entry ends only by an event, also in a run that is cancelled or has failed.
func (m *machine) outlastsClosing(e *runlog.Entry) bool {
	return m.log.children[e.Child] == e || m.header.AwaitsCalls && m.log.calls[e.Event] == e
}

// hasWorkUnderWay reports whether compensations have to wait. The journal lacks the children of earlier rounds.
func (m *machine) hasWorkUnderWay() bool {
	awaitsCalls := m.header.AwaitsCalls && len(m.log.calls) > 0
	return len(m.log.children) > 0 || m.turn.Children.RunningChildren() > 0 || awaitsCalls
}

// nextCheck returns when a closing run looks after its children and calls, or 0.
func (m *machine) nextCheck() int64 {
	if m.header.Closed == 0 || !m.hasWorkUnderWay() {
		return 0
	}
	return max(m.header.Closed+firstCheck.Microseconds(), 2*m.header.Looked-m.header.Closed)
}

// closingChildren returns some of the children for which a closing run waits.
func (m *machine) closingChildren(most int) []string {
	ids := slices.Sorted(maps.Keys(m.log.children))
	return ids[:min(len(ids), most)]
}
