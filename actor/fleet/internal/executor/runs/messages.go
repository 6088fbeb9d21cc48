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
	seqs, err := t.executor.inbox.Lasting(t.executor.ctx, func(e *store.InboxEntry) bool {
		return e.Parked && record.ReasonIn(e.Error) == record.NotStarted && t.executor.causeOf(e) == turn.Messaged
	})
	for more := true; more && err == nil; {
		var rows []store.InboxEntry
		// The last argument selects parked events. readUnseen overwrites its slice, so it gets a clone.
		rows, more, err = t.readUnseen(slices.Clone(seqs), true)
		if events := t.eventsForFunction(rows); len(events) > 0 {
			return events, nil
		}
	}
	return nil, fault.Unreachable(err)
}

// Overtakes implements [turn.Inbox]. It reports whether receiving e would overtake an earlier message of the same name,
// which was parked because the run had no room for it.
func (t *runTurn) Overtakes(e turn.Event) (bool, error) {
	earlier, err := t.executor.inbox.FindLasting(t.executor.ctx, func(other *store.InboxEntry) bool {
		lackedRoom := other.Parked && other.Event.Kind == e.Event.Kind && record.ReasonIn(other.Error) == record.NoRoom
		// An event that was not replayed comes after all parked ones. For a replayed event, only the times of creation
		// show the order.
		isEarlier := !e.Replayed || other.Event.CreatedTime.Before(e.Event.CreatedTime)
		return lackedRoom && isEarlier
	})
	return earlier != nil, fault.Unreachable(err)
}

// Return implements [turn.Inbox]. It rebuilds the event from the message's journal entry, and adds it to the next
// commit.
func (t *runTurn) Return(message *runlog.Entry) {
	data, err := record.Pack(message.Value)
	t.pending.Check(fault.Permanent(err))
	// The event is urgent, so that it is handled before the start of another run with this id.
	send := store.Send{DefinitionID: t.executor.def.Name, ExecutionID: t.executor.id, At: inboxrow.UrgentAt}
	send.Event = store.Event{ID: message.Event, Kind: message.Name, Data: data, CreatedTime: time.UnixMicro(message.Began).UTC()}
	if t.executor.process.Questions.Has(t.executor.def.Name, message.Name) {
		record.MarkQuestion(&send.Event)
	}
	t.pending.Commit.Sends = append(t.pending.Commit.Sends, send)
}

// Stray implements [turn.Inbox]. With WithStraysParked, the message goes back to the inbox, where it is parked once the
// run has ended. Otherwise it is logged as dropped.
func (t *runTurn) Stray(message *runlog.Entry) (returned bool) {
	ex := t.executor
	if ex.def.ParkStrays {
		t.Return(message)
	} else {
		event := store.Event{ID: message.Event, Kind: message.Name}
		ex.task.Env.Drops.Add(ex.log, &store.InboxEntry{Send: store.Send{DefinitionID: ex.def.Name, ExecutionID: ex.id, Event: event}}, invoke.Stray)
	}
	return ex.def.ParkStrays
}

// reportUnreadMessages treats the messages that a terminated run had stored but not received as strays. A run normally
// does that in its last turn, but Terminate ends it without one.
func (ex *executor) reportUnreadMessages(wake *store.InboxEntry) error {
	h, begun, _ := runlog.HeaderOf(ex.handlers.PendingCommit().Execution)
	if !begun || h.Mail == runlog.MailNone || ex.handlers.PendingCommit().Execution.Outcome != record.Terminated {
		return nil
	}
	s := ex.handlers.NewStep(wake)
	current := &runTurn{executor: ex, pending: s}
	entries, err := current.Read(h.Entries)
	// Other errors are ignored, because an unreadable journal must not keep callers and children from being told of the
	// end.
	if fault.IsUnreachable(err) {
		return err
	}
	entries = slices.DeleteFunc(entries, func(e *runlog.Entry) bool { return e.Kind != runlog.Message || !e.Open() })
	if len(entries) == 0 {
		return nil
	}
	for _, e := range entries {
		current.Stray(e)
	}
	h.Mail = runlog.MailNone // Another wake event must not report them again.
	s.Check(record.SetRunHeader(s.Commit.Execution, h))
	return ex.handlers.AddStep(s)
}
