package flow

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/base/hidden"
)

// This file decides the calls of a run's questions. Once the run is not busy (see waiting.go), a call is offered to the
// Answer in which the function waits, or else is rejected. After accepting a call, the run takes no other event until
// it has stored the reply, together with everything that the function does up to its next step or wait.
//
// A failure before that commit drops the reply too. Unless steps are executing, each accepted call has its own turn, so
// such a failure parks the call's event.

// Question declares a method of a workflow. A run replies to calls of that method with [Answer]. Call Question before
// [fleet.Fleet.Run] in each process that defines the workflow. Other processes may use [fleet.NewMethod]. Question
// panics if a name is empty or reserved: see [Message].
//
// During a rollout, a call waits for a process that has declared its question. Until there is one, the call is
// tried again about every 13 seconds, and each try delays the run's other events by about 3 seconds.
//
// If a question's reply type is struct{}, declare the question with Question in the calling process too, not with
// NewMethod. Otherwise a worker with old code mistakes the call for a one-way message, stores it, and reports success
// to the caller. The run's Answer still gets the call later. If Answer then rejects it, the call is parked, because
// its caller is no longer waiting.
func Question[In, Out any](f *fleet.Fleet, workflow, name string) *fleet.Method[In, Out] {
	if err := Message[In](name).check(); err != nil {
		panic(fmt.Sprintf("flow: the question %q of %q: %v", name, workflow, err))
	}
	hidden.Of(f).Process().Questions.Declare(workflow, name)
	return fleet.NewMethod[In, Out](f, workflow, name)
}

// Answer waits for a call of a [Question] that your decide function accepts, and returns the call's input. The error
// matches [ErrTimeout] if no call is accepted within timeout, or [ErrCancelled] if the run is cancelled. A call that
// was sent before the timeout counts, even if it is handled later.
//
// If your decide function returns [fleet.Reject], the caller gets the rejection, and nothing is added to the
// journal. Any other error, or a panic, parks the call. In both cases the run keeps waiting. decide must have no
// side effects and must not use r, because replays skip it, and it may run twice for one call.
//
// The reply to an accepted call is stored in one commit with everything that the workflow function does from Answer
// up to its next step or wait. That covers SQL, labels, the status, published messages, children, calls and the run's
// end.
//
// If the workflow function panics before the reply is committed, the run is parked at once. If the database rejects
// the commit, the caller waits while the commit is retried, by default for about an hour, and then the run is parked.
// So do not rely on a constraint in your tables to reject a call. When the run is parked, the caller gets
// [fleet.ErrParked], but if another step was executing, the caller may keep waiting instead. When the run is retried,
// decide receives the call again.
//
// If a call arrives while the run is not in Answer, the outcome depends on what the run is doing:
//
//   - If the run is waiting for a step, the call is held until the run has moved on. The call is also held if the
//     run sleeps while a step is executing or retrying, or if the run is about to continue as new.
//   - If the run has not started, or is waiting for something other than a step, the call is rejected with the code
//     "too_early". If the run has reached an Answer for that question before, the code is "too_late".
//   - If the run is compensating or has ended, the call is rejected with the code "too_late".
//
// A workflow that calls [Do] and Answer in a loop serves any number of callers, one per iteration, usually in the
// order of their calls.
//
// If your decide function rejects a call, a repeated call with the same [fleet.Once] key gets the same rejection.
// After "too_early" or "too_late", a repeated call is treated as new, with its own payload.
//
// A call that is held while the run retries a step is listed as a delayed event. It does not delay messages, timers
// or a cancellation. It wakes the run once for each failed attempt of the step.
//
// A call that arrives while a step is being retried normally waits for that step. In a lenient run (see [Check]), the call is
// instead rejected as "too_late" if the step's next attempt is more than 3 seconds away and the workflow function
// cannot reach an Answer for that question again.
//
// To predict whether a lenient run can reach an Answer again, the worker calls the workflow function with
// placeholder results and errors, without executing steps. The prediction misses an Answer that is reached only when
// a step returns a particular value, unless an earlier iteration of a loop has already taken that path.
func Answer[In, Out any](r *Run, question *fleet.Method[In, Out], timeout time.Duration, decide func(in In) (Out, error)) (In, error) {
	name := ""
	if question != nil {
		name = hidden.Of(question).Kind
	}
	if question == nil || decide == nil {
		r.require("answer", name, errors.New("the question or the function is nil"))
	} else if hidden.Of(question).Definition != r.m.name || !r.m.process.Questions.Has(r.m.name, name) {
		r.require("answer", name, fmt.Errorf("flow.Question has not declared it for %q in this process", r.m.name))
	}
	o, isNew := r.declare(runlog.Answer, name)
	if isNew {
		o.Due = r.dueAfter(timeout)
	}
	o.to.Kind = name
	o.decide = func(e turn.Event) (reply turn.Input, _ error) {
		input := record.Unpack(e.Event.Data)
		in, err := decode[In](input)
		if err = cmp.Or(checkSize(len(input)), err, checkNames(e, reflect.TypeFor[In]())); err != nil {
			return reply, err
		}
		out, err := decide(in)
		if err != nil {
			return reply, err
		}
		text, err := encode(out)
		return turn.Input{JSON: text, Shape: record.ShapeOf(out)}, err
	}
	return (&Future[In]{o}).Await()
}

// takeCall adds a question's call to m.waiting, unless the journal already has its answer. It reports whether it added
// the call.
func (m *machine) takeCall(e turn.Event) (waits bool) {
	if m.log.answered[e.Event.ID] {
		return false
	}
	m.waiting = append(m.waiting, e)
	return true
}

// maxRejections is how many rejected calls may share a commit.
const maxRejections = 100

// decideCalls decides the waiting calls in order, until it has accepted one. progressed is true if it has rejected
// calls or the function has moved on, so that drive must examine the run again. It is false while the reply to an
// accepted call is not stored.
func (m *machine) decideCalls() (progressed bool, err error) {
	for decided := 0; m.hasCallsToDecide(); decided++ {
		if decided == maxRejections {
			return true, m.saveOutcomes()
		}
		e, awaited := m.waiting[0], m.run.awaited
		m.deliveredUpTo = max(m.deliveredUpTo, arrival(e)-1) // events are delivered in order
		if err := m.advance(); err != nil {
			return false, err
		}
		if m.run.awaited != awaited || m.parkErr != nil {
			return true, nil
		}
		answer := m.awaitedAnswer()
		isWanted := answer != nil && answer.to.Kind == e.Event.Kind
		if isWanted && !m.isOwnCallWaiting() && len(m.executing) == 0 {
			break // give the call its own turn, so that a failure after the answer parks this call's event
		}
		m.waiting = m.waiting[1:]
		if isWanted {
			err = m.offer(answer, e)
		} else {
			err = m.reject(e, m.timingRejection(e.Event.Kind))
		}
		if errors.Is(err, record.ErrRefused) {
			err = m.parkUnanswerable(e, err)
		}
		if err != nil {
			return false, err
		}
		progressed = true
	}
	return progressed && !m.answering, nil
}

// timingRejection returns the rejection, too early or too late, for a question that the function is not waiting for.
func (m *machine) timingRejection(question string) error {
	if m.hasAsked(question) || m.run.awaited == nil || m.isClosing() {
		return replies.Passing(fleet.Reject(replies.TooLate, "the run has stopped waiting for this call"))
	}
	return replies.Passing(fleet.Reject(replies.TooEarly, "the run does not take this call yet"))
}

// hasAsked reports whether the run has ever reached an [Answer] for the question.
func (m *machine) hasAsked(question string) bool {
	return m.log.named[runlog.Name(runlog.Answer, question, 1)] != nil
}

// offer passes a call to the decide function of an [Answer]. If decide accepts the call, the workflow function
// continues to its next wait.
func (m *machine) offer(answer *operation, e turn.Event) error {
	input := json.RawMessage(record.Unpack(e.Event.Data))
	var reply turn.Input
	err := fault.Safely(func() (err error) {
		reply, err = answer.decide(e)
		return err
	})
	if m.misused.Load() {
		m.parkErr = fleet.Permanent(fmt.Errorf("answer %q: its function uses the Run", answer.Name))
		return nil
	}
	if err != nil {
		return m.reject(e, err)
	}
	if err := m.saveOutcomes(); err != nil { // earlier outcomes must not be lost if the answer's commit fails
		return err
	}
	if err := m.turn.Questions.Answer(e, reply); err != nil {
		return m.reject(e, err)
	}
	m.noteDecided(e)
	answer.Event, answer.Order = e.Event.ID, m.log.nextOrder()
	m.log.succeed(answer.Entry, input)
	m.log.answered[answer.Event] = true
	m.answering = true
	return m.advance()
}

func (m *machine) reject(e turn.Event, why error) error {
	if err := m.turn.Questions.Reject(e, why); err != nil {
		return err
	}
	m.noteDecided(e)
	return nil
}

// noteDecided makes the commit that stores a call's reply also record that the call is decided. The commit removes the
// call's event or, if that is the turn's own event, names it in the header.
func (m *machine) noteDecided(e turn.Event) {
	if e.Event.ID != m.eventID {
		m.turn.Inbox.Take(e)
	} else if m.header.EventInProgress == "" {
		m.header.EventInProgress = m.eventID
	}
	m.unsaved = true
}

// parkUnanswerable handles a call that can get no reply, and must be parked. A turn can park only its own event, and
// only if it has done nothing else. In that case parkUnanswerable returns refusal. Otherwise it leaves the call for a
// later turn.
func (m *machine) parkUnanswerable(e turn.Event, refusal error) error {
	if e.Event.ID != m.eventID {
		return nil
	}
	if m.ownCall == ownCallFresh {
		return refusal
	}
	m.ownCall, m.callToPark = ownCallToPark, e
	return nil
}

// completeAnswer stages the display for a commit that contains a reply. If the run must be parked for something that
// followed the answer, it returns the reason, and the reply must not be stored.
func (m *machine) completeAnswer() error {
	if m.parkErr == nil && m.run != nil && !m.run.isDisplayStaged {
		m.parkErr, m.run.isDisplayStaged = m.stageDisplay(), true
	}
	return m.parkErr
}
