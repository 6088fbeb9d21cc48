package flow

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/jsontext"
	"github.com/quorate/quorate/internal/runlog"
)

// This file decides when the function's wait is over.

// choices returns the operations of which one has to end for o to end. o may be nil.
func (o *operation) choices() []*operation {
	switch {
	case o == nil:
		return nil
	case o.Kind == runlog.First:
		return o.rivals
	}
	return []*operation{o}
}

// settle ends an operation if that takes no more waiting, and reports whether it has ended.
func (m *machine) settle(o *operation) bool {
	if !o.Open() {
		return true
	}
	now := time.Now().UnixMicro()
	if m.racesEvents(o) {
		now = m.heard
	}
	var winner *operation
	var earliest int64
	for _, choice := range o.choices() {
		if at, ready := m.readyAt(choice, now); ready && (winner == nil || at < earliest) {
			winner, earliest = choice, at
		}
	}
	if winner == nil {
		return false
	}
	for _, choice := range o.choices() { // the winner's event shows that time has come this far
		if choice.Kind == runlog.Sleep && choice.Due < earliest {
			winner, earliest = choice, choice.Due
		}
	}
	if winner.Open() {
		m.complete(winner)
	}
	if winner != o {
		m.log.succeed(o.Entry, jsontext.AppendQuoted(nil, winner.Name))
	}
	return true
}

// racesEvents reports whether an event may be in the inbox that ends a wait before its deadline. Then the
// clock does not decide, but the run's timer, which is delivered behind such events. A deadline for an
// executing step cannot wait for that.
func (m *machine) racesEvents(o *operation) bool {
	choices := o.choices()
	return slices.ContainsFunc(choices, func(c *operation) bool { return c.Kind == runlog.Receive || c.Kind == runlog.Child }) &&
		!slices.ContainsFunc(choices, m.isExecuting)
}

// readyAt returns since when an operation has an outcome.
func (m *machine) readyAt(o *operation, now int64) (at int64, ready bool) {
	if !o.Open() {
		return o.Ended, true
	}
	if message := m.messageFor(o); message != nil {
		return message.Began, true
	}
	return o.Due, !isCall(o.Entry) && o.Due != 0 && o.Due <= now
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
		m.log.succeed(o.Entry, message.Value)
		m.log.succeed(message, nil)
	}
}

// messageFor returns the message that a receive would take, or nil.
func (m *machine) messageFor(o *operation) *runlog.Entry {
	if o.Kind != runlog.Receive {
		return nil
	}
	for _, message := range m.log.unread[o.message] {
		if o.Due != 0 && message.Began > o.Due {
			break
		}
		err := o.accepts(message.Value)
		if err == nil {
			return message
		}
		m.log.unread[o.message] = m.log.unread[o.message][1:]
		m.log.fail(message, runlog.NewError(err))
		m.turn.Warn("a message is skipped", fmt.Errorf("message %q: %w", message.Name, err))
	}
	return nil
}

// awaits reports whether the function waits for such a message.
func (m *machine) awaits(name string, value json.RawMessage) bool {
	if m.run == nil {
		m.run = m.replay()
		m.parking = m.run.fault
	}
	return slices.ContainsFunc(m.run.awaited.choices(), func(o *operation) bool { return o.message == name && o.accepts(value) == nil })
}

// nextWake returns when a run without executing steps has something to do, or 0.
func (m *machine) nextWake() int64 { return earlier(m.nextDeadline(), m.nextAttempt()) }

// nextAlarm is nextWake while steps execute.
func (m *machine) nextAlarm() (at int64) {
	if m.parking == nil && !m.racesEvents(m.run.awaited) {
		at = m.nextDeadline()
	}
	if m.mayStart() && len(m.executing) < maxParallel {
		at = earlier(at, m.nextAttempt())
	}
	return at
}

func (m *machine) nextDeadline() (at int64) {
	for _, o := range m.run.awaited.choices() {
		if !isCall(o.Entry) {
			at = earlier(at, o.Due)
		}
	}
	return at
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
