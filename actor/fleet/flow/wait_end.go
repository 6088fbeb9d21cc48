package flow

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/json/jsontext"
)

// This file decides when the function's wait is over.

// choices returns the operations of which one has to end for o to end. o may be nil.
func (o *operation) choices() []*operation {
	switch {
	case o == nil:
		return nil
	case o.pending != nil:
		return o.pending.choices()
	case o.Kind == runlog.First:
		return o.candidates
	}
	o.soleChoice[0] = o
	return o.soleChoice[:]
}

// endTime is when and how an operation has ended, or will unless something comes before.
type endTime struct {
	at    int64
	by    endCause
	order int // of an event, or 0
}

type endCause uint8

const (
	byNothing endCause = iota
	byEvent            // a message, or the end of a child
	byEnd              // of a step or sleep
	byDeadline
)

// before goes by the inbox between events, since senders' clocks differ. At the same time an event comes
// first: a step may have sent it.
func (a endTime) before(b endTime) bool {
	switch {
	case a.order > 0 && b.order > 0:
		return a.order < b.order
	case a.at != b.at:
		return a.at < b.at
	}
	return a.by == byEvent && b.by != byEvent
}

func (m *machine) endTimeOf(o *operation) endTime {
	switch message := m.messageFor(o); {
	case message != nil:
		return endTime{message.Began, byEvent, message.Order}
	case o.Open() && (runsCode(o.Entry) || o.Due == 0):
		return endTime{}
	case o.Open():
		return endTime{at: o.Due, by: byDeadline}
	case isEvent(o.Entry):
		return endTime{o.Ended, byEvent, o.Order}
	case o.Kind == runlog.Sleep:
		return endTime{at: min(o.Due, o.Ended), by: byEnd}
	}
	return endTime{at: o.Ended, by: byEnd}
}

// firstChoice returns the choice of o that ends first as far as the run knows, or nil, and whether that is
// certain. It is not while an earlier event may be in the inbox.
func (m *machine) firstChoice(o *operation) (winner *operation, first endTime, certain bool) {
	known, listens := time.Now().UnixMicro(), o.awaitsEvents()
	if listens {
		known = m.deliveredUpTo
	}
	for _, choice := range o.choices() {
		end := m.endTimeOf(choice)
		if end.by == byEvent || end.by == byEnd && !listens { // it shows that time has come this far
			known = max(known, end.at)
		}
		if end.by != byNothing && (winner == nil || end.before(first)) {
			winner, first = choice, end
		}
	}
	return winner, first, winner != nil && first.at <= known
}

// tryEndWait ends an operation if that takes no more waiting, and reports whether it has ended.
func (m *machine) tryEndWait(o *operation) bool {
	if !o.Open() {
		return true
	}
	winner, _, certain := m.firstChoice(o)
	if !certain || o.Kind == runlog.Answer && m.mayHaveCall(o) {
		return false
	}
	if winner.Open() {
		m.complete(winner)
	}
	if winner != o {
		m.log.succeed(o.Entry, jsontext.AppendQuoted(nil, winner.Name))
	}
	return true
}

// complete ends a sleep or receive that is ready.
func (m *machine) complete(o *operation) {
	switch message := m.messageFor(o); {
	case o.Kind == runlog.Sleep:
		m.log.end(o.Entry, runlog.Done)
	case message == nil:
		m.log.fail(o.Entry, runlog.NewError(ErrTimeout))
	default:
		m.log.unread[o.message] = m.log.unread[o.message][1:]
		o.Order, o.Fitted = message.Order, message.Fitted
		m.log.succeed(o.Entry, message.Value)
		m.log.succeed(message, nil)
	}
}

// nextWake returns when a run without executing steps has something to do, or 0.
func (m *machine) nextWake() int64 {
	if m.hasReturnedMessage && m.run.awaited == nil {
		return time.Now().UnixMicro()
	}
	return earlier(earlier(m.nextDeadline(), m.nextAttempt()), m.nextPoll())
}

// nextAlarm is nextWake while steps execute.
func (m *machine) nextAlarm() (at int64) {
	if m.parkErr == nil {
		at = m.nextDeadline()
	}
	if m.mayStart() && len(m.executing) < maxParallel {
		at = earlier(at, m.nextAttempt())
	}
	return at
}

// nextDeadline returns when the function's wait ends unless an event comes before, or 0. That may have passed:
// the run's timer is delivered behind such events.
func (m *machine) nextDeadline() int64 {
	_, first, _ := m.firstChoice(m.run.awaited)
	return first.at
}

func (m *machine) nextAttempt() (at int64) {
	for _, o := range m.run.queue {
		if !m.isExecuting(o) {
			at = earlier(at, max(o.Due, time.Now().UnixMicro()))
		}
	}
	return at
}

// earlier returns the earlier of two times, where 0 is never.
func earlier(a, b int64) int64 {
	if a == 0 || b != 0 && b < a {
		return b
	}
	return a
}
