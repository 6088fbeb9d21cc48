package runs

import (
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/executor/turn"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// This file deals with messages that a run cannot receive when they arrive, or never receives.

var errNotBegun = fmt.Errorf("%w; it gets the message after %q was sent", record.ErrNotStarted, record.StartKind)

// Early implements [turn.Inbox]. It returns the next group of messages that were parked because they arrived before the
// run's start.
func (t *runTurn) Early() ([]turn.Event, error) {
	ex := t.executor
	seqs, err := ex.inbox.Lasting(ex.ctx, func(e *store.InboxEntry) bool {
		cameBeforeStart := e.Parked && record.ReasonIn(e.Error) == record.NotStarted
		return cameBeforeStart && ex.causeOf(e) == turn.Messaged
	})
	if err != nil {
		return nil, fault.Unreachable(err)
	}
	// A group may have no event for the function. Read on in that case, because an empty result means that none is
	// left.
	for more := true; more; {
		var rows []store.InboxEntry
		rows, more, err = t.readUnseen(slices.Clone(seqs), parkedEvents) // readUnseen overwrites its slice.
		if err != nil {
			return nil, fault.Unreachable(err)
		}
		if events := t.eventsForFunction(rows); len(events) > 0 {
			return events, nil
		}
	}
	return nil, nil
}

// Overtakes implements [turn.Inbox]. It reports whether receiving e would overtake an earlier message of the same name,
// which was parked because the run had no room for it.
func (t *runTurn) Overtakes(e turn.Event) (bool, error) {
	earlier, err := t.executor.inbox.FindLasting(t.executor.ctx, func(other *store.InboxEntry) bool {
		lackedRoom := other.Parked && other.Event.Kind == e.Event.Kind && record.ReasonIn(other.Error) == record.NoRoom
		// An event that was not replayed comes after all parked ones. A replay gives an event a new sequence number, so
		// only the times of creation then show the order.
		isEarlier := !e.Replayed || other.Event.CreatedTime.Before(e.Event.CreatedTime)
		return lackedRoom && isEarlier
	})
	return earlier != nil, fault.Unreachable(err)
}

// Return implements [turn.Inbox]. It puts a message that the run has stored, but will not receive, back into the inbox.
// It rebuilds the event from the message's journal entry, and adds it to the next commit.
func (t *runTurn) Return(message *runlog.Entry) {
	data, err := record.Pack(message.Value)
	t.pending.Check(fault.Permanent(err))
	// The event is urgent, so that it is handled before the start of another run with this id.
	send := store.Send{DefinitionID: t.executor.def.Name, ExecutionID: t.executor.id, At: inboxrow.UrgentAt}
	arrived := time.UnixMicro(message.Began).UTC()
	send.Event = store.Event{ID: message.Event, Kind: message.Name, CreatedTime: arrived}
	record.Payload{Data: data, Shape: message.Shape}.PutInto(&send.Event)
	// If this program knows the event's kind as a question, which is a call that the run answers, then a program
	// without that declaration has mistaken it for a message. The mark keeps such a program from doing so again.
	if t.executor.process.Questions.Has(t.executor.def.Name, message.Name) {
		record.MarkQuestion(&send.Event)
	}
	t.pending.Commit.Sends = append(t.pending.Commit.Sends, send)
}

// Stray implements [turn.Inbox]. The message goes back to the inbox, where it is parked once the run has ended. With
// WithStraysDropped, it is logged as dropped instead.
func (t *runTurn) Stray(message *runlog.Entry) (returned bool) {
	ex := t.executor
	if !ex.def.DropStrays {
		t.Return(message)
		return true
	}
	event := store.Event{ID: message.Event, Kind: message.Name}
	dropped := &store.InboxEntry{Send: store.Send{DefinitionID: ex.def.Name, ExecutionID: ex.id, Event: event}}
	ex.task.Env.Drops.Add(ex.log, dropped, invoke.Stray)
	return false
}

// reportUnreadMessages passes the messages that a terminated run had stored but not received to [runTurn.Stray]. A run
// normally does that in its last turn, but Terminate ends it without one. wake is the event that reports the run's end.
// Nothing happens for a run that has ended in another way.
func (ex *executor) reportUnreadMessages(wake *store.InboxEntry) error {
	x := ex.handlers.PendingCommit().Execution
	h, begun, _ := runlog.HeaderOf(x)
	mayHaveMessages := begun && h.Mail != runlog.MailNone
	if !mayHaveMessages || x.Outcome != record.Terminated {
		return nil
	}
	s := ex.handlers.NewStep(wake)
	t := &runTurn{executor: ex, pending: s} // No turn is taken. Only the methods Read and Stray are needed.
	entries, err := t.Read(h.Entries)
	// Only an unreachable database makes the event wait. An unreadable journal is ignored, because it must not keep the
	// run's callers and children from being told of the end.
	if fault.IsUnreachable(err) {
		return err
	}
	unread := slices.DeleteFunc(entries, func(e *runlog.Entry) bool {
		isUnreadMessage := e.Kind == runlog.Message && e.Open()
		return !isUnreadMessage
	})
	if len(unread) == 0 {
		return nil
	}
	for _, message := range unread {
		t.Stray(message)
	}
	h.Mail = runlog.MailNone // Another wake event must not report them again.
	s.Check(record.SetRunHeader(s.Commit.Execution, h))
	return ex.handlers.AddStep(s)
}
