package flow

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/fault"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/hidden"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/internal/runlog"
)

// A question is decided in its own turn, by where the function waits then, so no question is stored for later. An
// acceptance goes with the next commit. A rejection goes only with the commit that takes the event, since another
// attempt of the turn might accept the question.

// Question declares a method of a workflow that its runs serve with [Answer]. Call it before [fleet.Fleet.Run] in each
// process that defines the workflow; others may use [fleet.NewMethod]. It panics if a name is empty, or reserved as for a [Message].
func Question[In, Out any](f *fleet.Fleet, workflow, name string) *fleet.Method[In, Out] {
	if err := Message[In](name).check(); err != nil {
		panic(fmt.Sprintf("flow: the question %q of %q: %v", name, workflow, err))
	}
	hidden.Of(f).Process().Questions.Declare(workflow, name)
	return fleet.NewMethod[In, Out](f, workflow, name)
}

// Answer waits for a call of a [Question] that decide accepts, and returns its input. The caller gets the reply with
// the run's next commit. The error matches [ErrTimeout] if no call is accepted within timeout, or [ErrCancelled].
//
// If decide returns [fleet.Reject], the caller gets that, the journal gets nothing, and the run goes on waiting. So it does
// after any other error or a panic, which park the call. Replays skip decide, so it must not use r nor change
// variables; and it may run again for the same call, so it should only compute.
//
// Unlike a message, a call is not kept. One that finds the run waiting for something else is rejected with the code
// "too_early" if the run has yet to come to its first Answer, and otherwise with "too_late".
//
// A call to an id without a run is "too_early".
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
		o.Due = dueAfter(timeout)
	}
	o.to.Kind = name
	o.decide = func(input json.RawMessage) (json.RawMessage, error) {
		in, err := decode[In](string(input))
		if err = cmp.Or(checkSize(len(input)), err); err != nil {
			return nil, err
		}
		out, err := decide(in)
		if err != nil {
			return nil, err
		}
		return encode(out)
	}
	return (&Future[In]{o}).Await()
}

// errParking leaves a question in the inbox, since the run cannot tell what it would say.
var errParking = fmt.Errorf("%w: the run is about to be parked", turn.ErrRefused)

// answer replies to a question, unless the journal has it.
func (m *machine) answer(e turn.Event) error {
	if m.log.answered[e.Event.ID] {
		return nil
	}
	m.heard = max(m.heard, arrival(e)-1) // events come in order
	if err := m.advance(); err != nil {
		return err
	} else if m.parking != nil {
		return errParking
	}
	o, name := m.run.awaited, e.Event.Kind
	if o == nil || o.Kind != runlog.Answer || o.to.Kind != name {
		if m.log.named[runlog.Name(runlog.Answer, name, 1)] == nil && o != nil && !m.isClosing() {
			return m.turn.Reject(e, fleet.Reject(turn.TooEarly, "the run does not take this call yet"))
		}
		return m.turn.Reject(e, fleet.Reject(turn.TooLate, "the run has stopped waiting for this call"))
	}
	input := json.RawMessage(record.Unpack(e.Event.Data))
	var reply json.RawMessage
	err := fault.Safely(func() (err error) {
		reply, err = o.decide(input)
		return err
	})
	if m.misused.Load() {
		m.parking = fleet.Permanent(fmt.Errorf("answer %q: its function uses the Run", o.Name))
		return errParking
	} else if err != nil {
		return m.turn.Reject(e, err)
	} else if err := m.turn.Answer(e, reply); err != nil {
		return m.turn.Reject(e, err)
	}
	o.Event, o.Order = e.Event.ID, m.log.nextOrder()
	m.log.succeed(o.Entry, input)
	m.log.answered[o.Event], m.unsaved = true, true
	return nil
}
