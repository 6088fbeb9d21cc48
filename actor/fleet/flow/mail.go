package flow

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/internal/base/names"
)

// This file ensures that each message is received in order, parked, or reported as a stray.

// spareMessages is how many more messages than steps a journal may have.
const spareMessages = 1000

// addMessage adds a message to the journal, unless the journal already has it.
func (m *machine) addMessage(e turn.Event) error {
	name, value := e.Event.Kind, json.RawMessage(record.Unpack(e.Event.Data))
	switch known, err := m.log.arrived[[2]string{name, e.Event.ID}], cmp.Or(names.Check("kind", name, maxName), checkSize(len(value))); {
	case known != nil && known.State != runlog.Failed:
		return nil
	case known != nil && !e.Replayed: // messageFor has put it back into the inbox to be parked
		return refuse(known.Error)
	case err != nil:
		return refuse(err)
	}
	if !e.Replayed {
		if err := m.takeEarly(); err != nil {
			return err
		}
	}
	if err := m.checkRoom(e, value); err != nil {
		return err
	}
	m.log.add(&runlog.Entry{Kind: runlog.Message, Name: name, Event: e.Event.ID, Value: value, Began: arrival(e), Order: m.log.nextOrder(), Shape: record.PayloadOf(&e.Event).Shape})
	m.header.Mail = runlog.MailKept
	return nil
}

// checkRoom refuses a message for which the journal has no room. To preserve their order, it also refuses later
// messages of the same name.
func (m *machine) checkRoom(e turn.Event, value json.RawMessage) error {
	name, tooMany := e.Event.Kind, len(m.log.arrived)-spareMessages >= m.MaxSteps
	if !tooMany && m.log.bytes+maxValue <= m.MaxBytes { // no message can have been refused for lack of room
		return nil
	}
	isFull := tooMany || m.log.bytes+len(value) > m.MaxBytes
	// A message that the function takes at once is not blocked by others that it never receives.
	refused := m.refusedForRoom[name] || isFull && !m.awaits(name, value)
	if !refused {
		var err error
		if refused, err = m.turn.Inbox.Overtakes(e); !refused || err != nil {
			return err
		}
	}
	if m.refusedForRoom == nil {
		m.refusedForRoom = make(map[string]bool)
	}
	m.refusedForRoom[name] = true
	return fleet.Permanent(fmt.Errorf("%w or for an earlier one of its name, with %d messages that were not received and %d bytes", record.ErrNoRoom, m.log.countUnread(), m.log.bytes))
}

// awaits reports whether the function is waiting for a message with this name, and can decode value. It replays the
// function if necessary.
func (m *machine) awaits(name string, value json.RawMessage) bool {
	if m.run == nil {
		m.run = m.replay()
		m.parkErr = m.run.fault
	}
	return slices.ContainsFunc(m.run.awaited.choices(), func(o *operation) bool { return o.message == name && o.accepts(value) == nil })
}

// takeEarly takes the messages that were parked because they arrived before the run's start. That costs a read, so it
// is called only once the run is known to use messages.
func (m *machine) takeEarly() error {
	if m.header.Mail != runlog.MailUnknown {
		return nil
	}
	if len(m.log.arrived) > 0 { // an earlier release has added these, so the early messages would be out of order
		m.header.Mail = runlog.MailKept
		return nil
	}
	for m.header.Mail = runlog.MailNone; ; {
		events, err := m.turn.Inbox.Early()
		if len(events) == 0 {
			return err
		}
		if err := m.take(events); err != nil {
			return err
		}
	}
}

// takeMissed takes the messages that were parked while the run was failed. It is called in the retry's turn, so that
// later messages cannot overtake them.
func (m *machine) takeMissed() error {
	missed, err := m.turn.Inbox.Missed(m.log.entries)
	if len(missed) == 0 {
		return err
	}
	if err := m.takeEarly(); err != nil {
		return err
	}
	const perCommit = 100
	for events := range slices.Chunk(missed, perCommit) {
		if err := m.take(events); err != nil {
			return err
		}
	}
	return nil
}

// messageFor returns the message that a receive would take, or nil. It puts messages that do not decode back into the
// inbox, where they are parked.
func (m *machine) messageFor(o *operation) *runlog.Entry {
	if o.Kind != runlog.Receive || !o.Open() {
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
		m.turn.Inbox.Return(message)
		m.hasReturnedMessage = true
	}
	return nil
}

var errNotReceived = errors.New("the run has ended without receiving the message, which is parked")

// strayUnread disposes of the messages that a run has not received by its end. Each is either parked, or stays open in
// the journal, so that a retry of the run receives it exactly once.
func (m *machine) strayUnread() error {
	if m.log.countUnread() == 0 {
		return nil
	}
	for _, e := range m.log.entries {
		if e.Kind == runlog.Message && e.Open() && m.turn.Inbox.Stray(e) {
			m.log.fail(e, runlog.NewError(errNotReceived))
			if err := m.saveIfLarge(); err != nil {
				return err
			}
		}
	}
	return nil
}
