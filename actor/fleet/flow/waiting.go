package flow

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// A call that finds its run busy waits until the function next waits for something else than a step. It is never in the journal.
//
// While a turn lasts, such calls are in its list. When it ends, they are still in the inbox and get turns of their own. Only the
// turn's own event has to go, so that call is held: it is sent again, due with the run's timer. If the run then goes on
// earlier, it recalls the held calls, which gives them back the places that they had when they were sent.

// questions is what a turn knows of the calls to its run.
type questions struct {
	waiting []turn.Event // not decided yet, in order; the turn's own comes first
	ownCall ownCall
	// answering tells that a call was accepted, and its reply is not stored yet.
	answering bool
	// callToPark is the turn's own call in the state ownCallToPark.
	callToPark turn.Event
}

// ownCall is how it stands with a turn's own event, if that is a question.
type ownCall uint8

const (
	ownCallFresh     ownCall = iota // the run has done nothing since it came
	ownCallOvertaken                // the run has gone on while it waited
	ownCallToPark                   // it was outrun and is to be parked, which takes another turn
)

// isBusy reports whether the function waits for a step, only sleeps beside one, or is about to begin again.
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

// hasCallsToDecide reports whether calls wait, and the function is where they are decided.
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

// mayHaveCall reports whether a call that came before the timeout of an answer may still have to be decided.
func (m *machine) mayHaveCall(answer *operation) bool {
	firstIsInTime := len(m.waiting) > 0 && arrival(m.waiting[0]) <= answer.Due
	return firstIsInTime || m.header.HeldUntil != 0 || len(m.log.unread[answer.to.Kind]) > 0
}

// recallDeferredQuestions makes the held calls due.
func (m *machine) recallDeferredQuestions() error {
	until := m.header.HeldUntil
	if until == 0 {
		return nil
	}
	// If the inbox has come to their time, they are before later calls, and before any deadline that this turn sets.
	if until > m.eventDue.UnixMicro() {
		after := time.UnixMicro(min(m.began.UnixMicro(), until-1))
		if err := m.turn.Questions.Held(after, m.recall); err != nil {
			return err
		}
	}
	m.header.HeldUntil = 0
	m.deliveredUpTo = 0 // they are still to be delivered
	return nil
}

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

// recallMistaken puts the calls of an answer's question back into the inbox that code without the question has kept
// as messages.
func (m *machine) recallMistaken(answer *operation) error {
	mistaken := m.log.unread[answer.to.Kind]
	if len(mistaken) == 0 {
		return nil
	}
	delete(m.log.unread, answer.to.Kind)
	m.deliveredUpTo = 0 // they are still to be delivered
	for _, message := range mistaken {
		m.log.fail(message, runlog.NewError(errWasQuestion))
		m.turn.Inbox.Return(message)
		if err := m.saveIfLarge(); err != nil {
			return err
		}
	}
	return m.save()
}

// isOwnCallWaiting reports whether the turn's own event is a call that is not decided.
func (m *machine) isOwnCallWaiting() bool {
	return len(m.waiting) > 0 && m.waiting[0].Event.ID == m.eventID
}

// markOwnCallOvertaken is called before the run goes on without having decided its calls.
func (m *machine) markOwnCallOvertaken() {
	if m.isOwnCallWaiting() {
		m.ownCall = ownCallOvertaken
	}
}

// deferOwnCall lets the commit that takes the turn's own call send it again, unless it has its reply. If until is 0, it keeps its place.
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

// deferQuestionsUntil returns until when a run that stops now holds calls. It is 0 if a step is due, which any turn would execute.
func (m *machine) deferQuestionsUntil(wake int64) int64 {
	if step := m.nextAttempt(); step != 0 && step <= time.Now().UnixMicro() {
		return 0
	}
	const precision = 1000 // of the inbox, which rounds up as well
	return (wake + precision - 1) / precision * precision
}
