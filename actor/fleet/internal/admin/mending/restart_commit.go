package mending

import (
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// commitRestart builds and stores the commit that restarts the failed run s.
func (m Mender) commitRestart(ctx context.Context, s *Subject) error {
	input, err := inputOf(s.run.Entries[0])
	if err != nil {
		return err
	}
	step := effects.New(ctx, m.Store.Sync(), record.Requeued(s.x))
	record.KeepTenant(step.Commit.Execution, record.TenantOf(s.x))
	record.SetValues(&step.Event, record.CarriedBy(s.x).Values)
	step.Priority = record.CarriedBy(s.x).Priority
	step.SendAt(time.Time{}, s.DefinitionID, s.ID, record.StartKind, input)
	step.RemoveFailureReplies(s.x)
	if s.hasContinued() {
		record.MarkContinued(step.Commit.Execution)
	}
	removeLabels(step, s)
	step.Check(m.clearStream(ctx, step, s))
	unread := sendUnreadAgain(step, s)

	// The keys of messages cannot be freed individually. They all stay if any of them prevents a message from arriving
	// twice, or a repeated start from beginning another run. What an earlier round has received is already in the
	// input.
	if unread == 0 && s.find(isFromApplication) == nil && !s.hasEarlierWork() {
		step.Check(m.freeKeys(ctx, step))
	} else {
		revokeAnswers(step, s)
	}
	if step.Err != nil {
		return step.Err
	}
	return m.Commit(ctx, &step.Commit)
}

// inputOf returns the payload with which a run began, from the first entry of its journal.
func inputOf(e *runlog.Entry) (record.Payload, error) {
	data, err := record.Pack(e.Value)
	if e.Declared != nil { // The shape is the reader's, and the value has other fields.
		return record.Payload{Data: data}, err
	}
	return record.Payload{Data: data, Shape: e.Shape}, err
}

// hasEarlierWork reports whether successful work preceded the failed run at its id: earlier runs, or earlier rounds of
// the same run. A restart does not repeat that work, so everything that the work has stored must stay.
func (s *Subject) hasEarlierWork() bool { return record.IsReusable(s.x) || s.hasContinued() }

func (s *Subject) hasContinued() bool {
	return runlog.HasContinued(s.run.Entries[0]) || record.IsMarkedContinued(s.x)
}

func isFromApplication(e *store.InboxEntry) bool {
	return !record.IsOwn(e) && !strings.HasPrefix(e.Event.Kind, record.OwnPrefix)
}

// removeLabels removes the labels that the failed run has set.
func removeLabels(step *effects.Step, s *Subject) {
	if !s.hasEarlierWork() {
		tables.RemoveLabels(&step.Commit, s.ID)
		return
	}
	h, _, _ := runlog.HeaderOf(s.x)
	for _, name := range slices.Sorted(maps.Keys(h.Labels)) {
		step.Label(name, "")
	}
}

// sendUnreadAgain resends the messages that the failed run has not received, and returns their number.
func sendUnreadAgain(step *effects.Step, s *Subject) (n int) {
	send := func(e store.Event) {
		step.Commit.Sends = append(step.Commit.Sends, store.Send{DefinitionID: s.DefinitionID, ExecutionID: s.ID, Event: e})
	}
	isInJournal := make(map[string]bool)
	for _, e := range s.run.Entries {
		if e.Kind == runlog.Message && e.Open() {
			isInJournal[e.Event] = true
			data, err := record.Pack(e.Value)
			step.Check(err)
			message := store.Event{ID: e.Event, Kind: e.Name, CreatedTime: time.UnixMicro(e.Began).UTC()}
			record.Payload{Data: data, Shape: e.Shape}.PutInto(&message)
			send(message)
			n++
		}
	}
	for _, e := range lifecycle.MissedByRun(s.x, s.run.Entries, s.events) {
		step.Commit.Take(e)
		if !isInJournal[e.Event.ID] { // Release 0.12 has left parked messages open in the journal too.
			send(e.Event)
			n++
		}
	}
	if n == 0 {
		return 0
	}
	for _, e := range s.dueEvents() { // these were sent later, and must not overtake the unread messages
		step.Commit.Take(e)
		send(e.Event)
	}
	return n
}

// dueEvents returns the application's events that wait for their turn, in their order.
func (s *Subject) dueEvents() []*store.InboxEntry {
	now := time.Now()
	var due []store.InboxEntry
	for _, e := range s.events {
		isDue := !e.Parked && !e.At.After(now) && !lifecycle.IsUrgent(e)
		if isDue && e.Err == nil && isFromApplication(e) {
			due = append(due, *e)
		}
	}
	inboxrow.Sort(due, now, record.RowOf)
	events := make([]*store.InboxEntry, len(due))
	for i := range due {
		events[i] = &due[i]
	}
	return events
}

// revokeAnswers replaces the replies to the calls that the failed run has accepted with temporary rejections: see
// [replies.Passing]. If such a call is repeated with its key, the restarted run decides it again.
func revokeAnswers(step *effects.Step, s *Subject) {
	rejection := process.Rejection{Code: replies.TooLate, Message: "the run was restarted, and has forgotten this call"}
	for _, e := range s.run.Entries {
		if e.Kind != runlog.Answer || len(e.Event) < record.CallIDLength {
			continue
		}
		data, err := replies.PassingRejection(e.Event, rejection)
		step.Check(err)
		tables.ChangeReplies(&step.Commit, s.ID, e.Event[:record.CallIDLength], data)
	}
}

// freeKeys removes the Once keys and replies of the failed run, so that the restarted run can receive messages and
// calls with the same keys.
func (m Mender) freeKeys(ctx context.Context, step *effects.Step) error {
	tokens, err := tables.KeyTokens(ctx, m.Store.Sync(), step.ID)
	if len(tokens) == 0 {
		return err
	}
	tables.RemoveTokens(m.Store.Sync(), &step.Commit, tokens)
	tables.RemoveReplies(&step.Commit, step.ID)
	return nil
}
