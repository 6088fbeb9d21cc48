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

// endTime describes when and how an operation has ended, or when it will end unless an event arrives first.
type endTime struct {
	at    int64
	by    endCause
	order int // the Entry.Order of an event, or 0
}

type endCause uint8

const (
	byNothing  endCause = iota // the end is not known yet
	byEvent                    // a message, call, reply or child's end has arrived
	byEnd                      // a step or sleep has ended
	byDeadline                 // the operation is open, and ends at its deadline
)

// before reports whether a comes before b. Two events are compared by their order in the inbox, because their senders'
// clocks may differ. If the times are equal, an event comes first, because the step may have sent it.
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

// firstChoice returns the choice of o that ends first as far as the run knows, or nil. certain is false if that end is
// still in the future, or if an earlier event may be in the inbox.
func (m *machine) firstChoice(o *operation) (winner *operation, first endTime, certain bool) {
	known, listens := time.Now().UnixMicro(), o.awaitsEvents()
	if listens {
		known = m.deliveredUpTo
	}
	for _, choice := range o.choices() {
		end := m.endTimeOf(choice)
		if end.by == byEvent || end.by == byEnd && !listens { // this end proves that time has advanced this far
			known = max(known, end.at)
		}
		if end.by != byNothing && (winner == nil || end.before(first)) {
			winner, first = choice, end
		}
	}
	return winner, first, winner != nil && first.at <= known
}

// tryEndWait ends an operation if that takes no more waiting, and reports whether the operation has ended.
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

// complete ends a sleep that is due, or a receive or answer that has a message or has timed out.
func (m *machine) complete(o *operation) {
	switch message := m.messageFor(o); {
	case o.Kind == runlog.Sleep:
		m.log.end(o.Entry, runlog.Done)
	case message == nil:
		m.log.fail(o.Entry, runlog.NewError(ErrTimeout))
	default:
		m.log.unread[o.message] = m.log.unread[o.message][1:]
		o.Order, o.Shape = message.Order, message.Shape
		m.log.succeed(o.Entry, message.Value)
		m.log.succeed(message, nil)
	}
}

// nextWake returns when a run without executing steps next needs a turn, or 0.
func (m *machine) nextWake() int64 {
	if m.hasReturnedMessage && m.run.awaited == nil {
		return time.Now().UnixMicro()
	}
	return earlier(earlier(m.nextDeadline(), m.nextAttempt()), m.nextPoll())
}

// nextAlarm returns when a run with executing steps next has a deadline or an attempt to handle, or 0.
func (m *machine) nextAlarm() (at int64) {
	if m.parkErr == nil {
		at = m.nextDeadline()
	}
	if m.mayStart() && len(m.executing) < maxParallel {
		at = earlier(at, m.nextAttempt())
	}
	return at
}

// nextDeadline returns when the function's wait ends unless an event arrives first, or 0. The time may be in the past.
// The run's timer is then delivered after any earlier events.
func (m *machine) nextDeadline() int64 {
	_, first, _ := m.firstChoice(m.run.awaited)
	return first.at
}

// nextAttempt returns when the next queued step may start, or 0 if all queued steps are executing.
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
