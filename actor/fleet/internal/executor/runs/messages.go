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

// This file has the messages that a run cannot take at once, or never.

var errNotBegun = fmt.Errorf("%w; it gets the message after %q was sent", record.ErrNotStarted, record.StartKind)

func (t *runTurn) Early() ([]turn.Event, error) {
	seqs, err := t.executor.inbox.Lasting(t.executor.ctx, func(e *store.InboxEntry) bool {
		return e.Parked && record.ReasonIn(e.Error) == record.NotStarted && t.executor.causeOf(e) == turn.Messaged
	})
	for more := true; more && err == nil; {
		var rows []store.InboxEntry
		rows, more, err = t.readUnseen(slices.Clone(seqs), true)
		if events := t.eventsForFunction(rows); len(events) > 0 {
			return events, nil
		}
	}
	return nil, fault.Unreachable(err)
}

func (t *runTurn) Overtakes(e turn.Event) (bool, error) {
	earlier, err := t.executor.inbox.FindLasting(t.executor.ctx, func(other *store.InboxEntry) bool {
		lackedRoom := other.Parked && other.Event.Kind == e.Event.Kind && record.ReasonIn(other.Error) == record.NoRoom
		// A replay gives an event a new number, so only the times tell then.
		isEarlier := !e.Replayed || other.Event.CreatedTime.Before(e.Event.CreatedTime)
		return lackedRoom && isEarlier
	})
	return earlier != nil, fault.Unreachable(err)
}

func (t *runTurn) Return(message *runlog.Entry) {
	data, err := record.Pack(message.Value)
	t.step.Check(fault.Permanent(err))
	// Urgent, so that it does not come after the start of another run with this id.
	send := store.Send{DefinitionID: t.executor.def.Name, ExecutionID: t.executor.id, At: inboxrow.UrgentAt}
	send.Event = store.Event{ID: message.Event, Kind: message.Name, Data: data, CreatedTime: time.UnixMicro(message.Began).UTC()}
	if t.executor.process.Questions.Has(t.executor.def.Name, message.Name) {
		record.MarkQuestion(&send.Event)
	}
	t.step.Commit.Sends = append(t.step.Commit.Sends, send)
}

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

// strayUnread reports the messages that a run had not received when it was terminated, which takes no turn.
func (ex *executor) reportUnreadMessages(wake *store.InboxEntry) error {
	h, begun, _ := runlog.HeaderOf(ex.handlers.PendingCommit().Execution)
	if !begun || h.Mail == runlog.MailNone || ex.handlers.PendingCommit().Execution.Outcome != record.Terminated {
		return nil
	}
	s := ex.handlers.NewStep(wake)
	current := &runTurn{executor: ex, step: s}
	entries, err := current.Read(h.Entries)
	if fault.IsUnreachable(err) { // a broken journal must not keep callers and children from hearing of the end
		return err
	}
	entries = slices.DeleteFunc(entries, func(e *runlog.Entry) bool { return e.Kind != runlog.Message || !e.Open() })
	if len(entries) == 0 {
		return nil
	}
	for _, e := range entries {
		current.Stray(e)
	}
	h.Mail = runlog.MailNone // so that another wake event does not report them again
	s.Check(record.SetRunHeader(s.Commit.Execution, h))
	return ex.handlers.AddStep(s)
}
