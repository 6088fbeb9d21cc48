package flow

import (
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
)

// An event normally waits in the inbox until the previous turn has ended, and a turn lasts as long as its steps
// execute. This file lets a function that is waiting for an event receive it during the turn.
//
// The scheduler signals each change of the mailbox. If the mailbox is in another process, the turn polls once per
// second. Before a step wins against an event, one read checks for events that the feed has not delivered yet. Behind a
// backlog that read would be slow, so the run sets its timer instead, which the inbox orders after those events. The
// run cannot use its timer while another step is executing.

// awaitsEvents reports whether a message, a question, a reply or the end of a child could end the wait for o. o may be nil.
func (o *operation) awaitsEvents() bool {
	return slices.ContainsFunc(o.choices(), func(c *operation) bool { return c.Open() && isEvent(c.Entry) })
}

// isEvent reports whether an event ends the entry: a message, a question's call, a reply or the end of a child.
func isEvent(e *runlog.Entry) bool {
	return e.Kind == runlog.Receive || e.Kind == runlog.Answer || isRequest(e)
}

// maxAwaited is how many children [runlog.Header.Awaits] may list.
const maxAwaited = 16

// awaitedChildren returns the ids for [runlog.Header.Awaits]. Unless the run is closing, it returns nil if something
// other than a child could end the wait, or if there are too many children.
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

// takeEventsAndCalls takes waiting events and decides calls. progressed is true if the function's wait may be over. It
// is false after a call was accepted, because the function has then already continued, and the run must store that
// first.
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
	// A message may be all that the function needs to reach an Answer, so check for messages before rejecting calls.
	if progressed, err = m.takeLaterEvents(); progressed || err != nil {
		m.markOwnCallOvertaken()
		return progressed, err
	}
	progressed, err = m.decideCalls()
	m.markOwnCallOvertaken()
	return progressed, err
}

// takeLaterEvents takes the events that wait behind the turn's own, and reports whether the function's wait may be
// over. A step or a deadline wins against an event only once it is certain that no event was stored earlier.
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
	case first.by == byEnd: // behind a backlog, the run waits for its timer instead, as it does for deadlines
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

// take applies events other than the turn's own to the journal, and adds questions' calls to m.waiting. An event that
// the run refuses stays in the inbox, and gets its own turn.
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
		if m.header.EventInProgress == e.Event.ID {
			m.header.EventInProgress = ""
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

// endChildren records the results of children in their entries. e is the event that has reported the ends.
func (m *machine) endChildren(ends []turn.ChildEnd, e turn.Event) {
	for _, end := range ends {
		if child := m.log.children[end.ID]; child != nil {
			delete(m.log.children, end.ID)
			if end.Error != nil {
				m.log.fail(child, end.Error)
			} else {
				child.Shape = end.Shape
				m.log.succeed(child, end.Value)
			}
			child.IsCancelledChild = end.IsCancelled
			child.Ended, child.Order = arrival(e), m.log.nextOrder()
		}
	}
}
