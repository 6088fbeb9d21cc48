package flow

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// Events wait in the inbox until the turn before theirs has ended, which takes as long as steps execute. This
// file lets a function that waits for one get it meanwhile.
//
// The scheduler signals each change of the mailbox, and a turn whose mailbox is in another process asks each
// second. Before a step wins against an event, one read looks for events that the feed has not delivered yet.
// Behind a backlog that read would be long, so the run sets its timer instead, which the inbox orders behind those
// events. It cannot do that while another step executes.

// awaitsEvents reports whether a message, a question, a reply or the end of a child could end the wait for o. o may be nil.
func (o *operation) awaitsEvents() bool {
	return slices.ContainsFunc(o.choices(), func(c *operation) bool { return c.Open() && isEvent(c.Entry) })
}

func isEvent(e *runlog.Entry) bool {
	return e.Kind == runlog.Receive || e.Kind == runlog.Answer || isRequest(e)
}

// maxAwaited is how many children [runlog.Header.Awaits] may list.
const maxAwaited = 16

// awaitedChildren returns [runlog.Header.Awaits].
func (m *machine) awaitedChildren() (ids []string) {
	if m.isClosing() {
		return m.closingChildren(maxAwaited)
	}
	for _, o := range m.run.awaited.choices() {
		isOpenChild := o.Child != "" && o.Kind == runlog.Child && o.Open()
		if !isOpenChild || len(ids) == maxAwaited {
			return nil
		}
		ids = append(ids, o.Child)
	}
	return ids
}

// takeEventsAndCalls takes events and decides calls, and reports whether the function's wait may be over. It reports false after it has
// accepted a call, since the function has gone on then, and the run has to store that first.
func (m *machine) takeEventsAndCalls() (progressed bool, err error) {
	if m.parkErr != nil || m.answering {
		return false, nil
	}
	if !m.isBusy() {
		if err := m.recallDeferredQuestions(); err != nil {
			return false, err
		}
	}
	if answer := m.awaitedAnswer(); answer != nil {
		if err := m.recallMistaken(answer); err != nil {
			return false, err
		}
		progressed, err := m.decideCalls()
		if progressed || err != nil {
			return progressed, err
		}
		if m.answering || !m.hasOpenSteps() { // Without open steps this turn ends, and each call gets a turn of its own.
			return false, nil
		}
	}
	// A message may be all that keeps the function from an answer, so calls are rejected only after a look for messages.
	if progressed, err = m.takeLaterEvents(); progressed || err != nil {
		m.markOwnCallOvertaken()
		return progressed, err
	}
	progressed, err = m.decideCalls()
	m.markOwnCallOvertaken()
	return progressed, err
}

// takeLaterEvents takes the events that wait behind the turn's own, and reports whether the function's wait may be
// over. A step or a deadline wins against an event only when none can have been stored before it.
func (m *machine) takeLaterEvents() (progressed bool, err error) {
	if m.parkErr != nil || !m.run.awaited.awaitsEvents() {
		return false, nil
	}
	now, busy, mode := time.Now().UnixMicro(), len(m.executing) > 0, turn.Glance
	_, first, _ := m.firstChoice(m.run.awaited)
	hasEnded := first.by == byEnd || first.by == byDeadline && first.at <= now
	switch {
	case busy && hasEnded:
		mode, now = turn.Search, max(now, first.at)
	case first.by == byEnd: // behind a backlog the run's timer does that, as for deadlines
		mode, now = turn.Ask, max(now, first.at)
	case !busy && len(m.run.queue) == 0:
		return false, nil
	}
	events, all, err := m.turn.Inbox.Later(mode)
	if err != nil {
		return false, err
	}
	err = m.take(events)
	if all {
		m.deliveredUpTo = max(m.deliveredUpTo, now)
	}
	return all || len(events) > 0, err
}

// take stores events that are not the turn's own, and lets calls wait. One that the run refuses stays for a turn of its own.
func (m *machine) take(events []turn.Event) error {
	for _, e := range events {
		var err error
		switch e.Cause {
		case turn.Asked:
			if !m.isAlreadyTaken(e) && m.takeCall(e) {
				continue
			}
		case turn.Messaged:
			err = m.takeMessage(e)
		case turn.Replied:
			m.takeReply(e)
		default:
			ends, failure := m.turn.Children.EndedChild(e)
			if failure != nil {
				return failure
			}
			m.endChildren(ends, e)
		}
		if errors.Is(err, record.ErrRefused) {
			continue
		} else if err != nil {
			return err
		}
		m.turn.Inbox.Take(e)
		if m.header.Holding == e.Event.ID {
			m.header.Holding = ""
		}
		m.unsaved = true
		if err := m.saveIfLarge(); err != nil {
			return err
		}
	}
	if len(events) == 0 || m.answering {
		return nil
	}
	return m.saveOutcomes()
}

func (m *machine) endChildren(ends []turn.ChildEnd, e turn.Event) {
	for _, end := range ends {
		if child := m.log.children[end.ID]; child != nil {
			delete(m.log.children, end.ID)
			if end.Error != nil {
				m.log.fail(child, end.Error)
			} else {
				m.log.succeed(child, end.Value)
			}
			child.IsCancelledChild = end.IsCancelled
			child.Ended, child.Order = arrival(e), m.log.nextOrder()
		}
	}
}
