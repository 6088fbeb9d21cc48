package flow

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A question's call that finds its run busy waits until the function next waits for something other than a step. A
// waiting call is never in the journal.
//
// During a turn, such calls are in questions.waiting. When the turn ends, they are still in the inbox, and get their
// own turns. Only the turn's own event must be removed, so that call is deferred ("held" in the documentation of
// [Answer]): it is sent again, due at the same time as the run's timer. If the run continues earlier, it recalls the
// deferred questions, which restores their original positions in the inbox.

// questions is a turn's state for the calls of its run's questions.
type questions struct {
	waiting []turn.Event // the undecided calls, in order; the turn's own comes first
	ownCall ownCall
	// answering is true if a call was accepted, and its reply is not stored yet.
	answering bool
	// callToPark is the turn's own call, if ownCall is ownCallToPark.
	callToPark turn.Event
}

// ownCall is the state of a turn's own event, if that event is a question's call.
type ownCall uint8

const (
	ownCallFresh     ownCall = iota // the run has done nothing since the call arrived
	ownCallOvertaken                // the run has continued while the call waited
	ownCallToPark                   // the call was overtaken and must be parked, which takes another turn
)

// isBusy reports whether calls must wait. They must if the function is waiting for a step, only sleeps while a step is
// open, or is about to continue as new.
func (m *machine) isBusy() bool {
	switch {
	case m.isClosing():
		return false
	case m.run.awaited == nil:
		return m.run.next != nil
	case !m.run.awaited.awaitsEvents() && m.hasOpenSteps(): // a step that executes would keep the call waiting too
		return true
	}
	return slices.ContainsFunc(m.run.awaited.choices(), func(o *operation) bool { return o.Kind == runlog.Step })
}

func (m *machine) hasOpenSteps() bool {
	return slices.ContainsFunc(m.run.queue, func(o *operation) bool { return o.Open() && runsCode(o.Entry) })
}

// awaitedAnswer returns the [Answer] in which the function waits, or nil.
func (m *machine) awaitedAnswer() *operation {
	if o := m.run.awaited; o != nil && o.Kind == runlog.Answer {
		return o
	}
	return nil
}

// hasCallsToDecide reports whether calls are waiting, and the run can decide the first one now.
func (m *machine) hasCallsToDecide() bool {
	if len(m.waiting) == 0 {
		return false
	}
	if m.parkErr != nil || m.answering {
		return false
	}
	if !m.isBusy() {
		return true
	}
	return m.isLenient() && m.cannotBeAnsweredSoon(m.waiting[0])
}

// mayHaveCall reports whether a call that was sent before an answer's timeout may still have to be decided.
func (m *machine) mayHaveCall(answer *operation) bool {
	firstIsInTime := len(m.waiting) > 0 && arrival(m.waiting[0]) <= answer.Due
	return firstIsInTime || m.header.DeferredUntil != 0 || len(m.log.unread[answer.to.Kind]) > 0
}

// recallDeferredQuestions makes the deferred calls of questions due again.
func (m *machine) recallDeferredQuestions() error {
	until := m.header.DeferredUntil
	if until == 0 {
		return nil
	}
	// If the turn's event was due no earlier than the deferred calls, nothing has to move. They already precede later
	// calls, and any deadline that this turn sets.
	if until > m.eventDue.UnixMicro() {
		after := time.UnixMicro(min(m.began.UnixMicro(), until-1))
		if err := m.turn.Questions.Held(after, m.recall); err != nil {
			return err
		}
	}
	m.header.DeferredUntil = 0
	m.deliveredUpTo = 0 // the recalled calls are not delivered yet
	return nil
}

// recall moves deferred calls back to the times at which they were first due.
func (m *machine) recall(calls []turn.Event) error {
	for _, e := range calls {
		m.turn.Inbox.Take(e)
		m.turn.Questions.Hold(e, record.FirstDue(e.InboxEntry))
		m.unsaved = true
		m.log.changedBytes += len(e.Event.Data.Raw())
		if err := m.saveIfLarge(); err != nil {
			return err
		}
	}
	return m.saveOutcomes()
}

var errWasQuestion = errors.New("it is the call of a question")

// recallMistaken puts calls of the answer's question back into the inbox, if code that lacked the question has stored
// them as messages.
func (m *machine) recallMistaken(answer *operation) error {
	mistaken := m.log.unread[answer.to.Kind]
	if len(mistaken) == 0 {
		return nil
	}
	delete(m.log.unread, answer.to.Kind)
	m.deliveredUpTo = 0 // the recalled calls are not delivered yet
	for _, message := range mistaken {
		m.log.fail(message, runlog.NewError(errWasQuestion))
		m.turn.Inbox.Return(message)
		if err := m.saveIfLarge(); err != nil {
			return err
		}
	}
	return m.save()
}

// isOwnCallWaiting reports whether the turn's own event is an undecided call.
func (m *machine) isOwnCallWaiting() bool {
	return len(m.waiting) > 0 && m.waiting[0].Event.ID == m.eventID
}

// markOwnCallOvertaken is called before the run continues without having decided its calls.
func (m *machine) markOwnCallOvertaken() {
	if m.isOwnCallWaiting() {
		m.ownCall = ownCallOvertaken
	}
}

// deferOwnCall makes the turn's last commit send the turn's own call again, unless the call has its reply. The call is
// then due at until, or keeps its position in the inbox if until is 0.
func (m *machine) deferOwnCall(until int64) {
	switch {
	case m.ownCall == ownCallToPark:
		m.turn.Questions.Hold(m.callToPark, record.FirstDue(m.callToPark.InboxEntry))
	case m.isOwnCallWaiting() && until == 0:
		m.turn.Questions.Hold(m.waiting[0], record.FirstDue(m.waiting[0].InboxEntry))
	case m.isOwnCallWaiting():
		m.turn.Questions.Hold(m.waiting[0], time.UnixMicro(until))
	}
}

// deferQuestionsUntil returns the time to which calls are deferred if the turn ends now, with the timer set to wake. It
// returns 0 if a step is due, because any turn would execute that step.
func (m *machine) deferQuestionsUntil(wake int64) int64 {
	if step := m.nextAttempt(); step != 0 && step <= time.Now().UnixMicro() {
		return 0
	}
	const precision = 1000 // the inbox's precision in microseconds; the inbox also rounds up
	return (wake + precision - 1) / precision * precision
}
