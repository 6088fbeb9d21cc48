package tables

import (
	"context"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/outboxrow"
	"github.com/quorate/quorate/internal/sql/polling"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Outbox is the table outbox, as an operator sees it.
type Outbox struct{ Store *store.Store }

// OutboxQuery selects waiting messages. An empty Target or Execution selects all.
type OutboxQuery struct {
	Target, Execution string
	After             int64
	Limit             int
}

// OutboxMessage is a waiting message. Its JSON is what the CLI prints.
type OutboxMessage struct {
	Seq    int64
	Target string
	// Execution has emitted the message. It is empty if the row does not say.
	Execution string
	ID, Kind  string
	CreatedAt time.Time `json:",omitzero"`
	// Data is empty if the event is large or invalid.
	Data store.Object `json:",omitzero"`
	// Error is set if the latest failure of its target was this message's.
	Error string `json:",omitempty"`

	// Definition is that of Execution, unless that has been deleted.
	Definition string `json:"-"`
	// Mark tells the message from a later one with the same number.
	Mark string `json:"-"`
}

// largestListedEvent is the size above which a list leaves out a message's data.
const largestListedEvent = 16 << 10

// List returns the first messages that q selects among the next [polling.ScanWindow] rows. next is the value of After
// for the rest, or 0 if there is none.
func (t Outbox) List(ctx context.Context, q OutboxQuery) (messages []OutboxMessage, next int64, _ error) {
	endOfWindow := engine.Statement{
		Name: "list outbox",
		SQL:  fmt.Sprintf(`SELECT seq FROM outbox WHERE seq>? ORDER BY seq LIMIT 1 OFFSET %d`, polling.ScanWindow-1),
		Args: []engine.Value{engine.Int(q.After)},
	}
	results, err := query.All(ctx, t.Store, t.listing(q), endOfWindow, polling.ReadReports())
	if err != nil {
		return nil, 0, err
	}
	messages = each(query.RowsOf(results[0]), outboxMessageIn)
	next = query.FirstOf(results[1]).Int(0)
	if len(messages) > q.Limit { // The window has further messages.
		messages = messages[:q.Limit]
		next = messages[q.Limit-1].Seq
	}
	errorOf := make(map[int64]string)
	for _, report := range polling.ReportsIn(results[2]) {
		errorOf[report.Failure.Seq] = report.Failure.Error
	}
	for i := range messages {
		messages[i].Error = errorOf[messages[i].Seq]
	}
	return messages, next, nil
}

// listing returns the statement for up to q.Limit+1 messages, so that List can tell whether more follow. It picks the
// sequence numbers first, and looks up the other columns only for those rows. [outboxMessageIn] decodes the result.
func (t Outbox) listing(q OutboxQuery) engine.Statement {
	d := t.Store.Traits().Dialect
	sender := outboxrow.SQLSender(d, "event")
	isSelected := `(?1='' OR target_id=?1) AND (?2='' OR ` + sender + `=?2)`
	window := fmt.Sprintf(`SELECT seq,CASE WHEN %s THEN 1 ELSE 0 END AS is_selected FROM outbox WHERE seq>?3 ORDER BY seq LIMIT %d`, isSelected, polling.ScanWindow)
	selected := `SELECT seq FROM (` + window + `) w WHERE is_selected=1 ORDER BY seq LIMIT ?4`
	lookUp := func(value string) string { return `(SELECT ` + value + ` FROM outbox o WHERE o.seq=s.seq)` }
	return engine.Statement{
		Name: "list outbox",
		SQL: `SELECT seq,` +
			lookUp(`target_id`) + ` AS target,` +
			lookUp(sender) + ` AS sender,` +
			lookUp(outboxrow.SQLField(d, "event", "id")) + ` AS id,` +
			lookUp(outboxrow.SQLField(d, "event", "kind")) + ` AS kind,` +
			lookUp(outboxrow.SQLField(d, "event", "created_time")) + ` AS created,` +
			lookUp(outboxrow.SQLMark(d)) + ` AS mark,` +
			lookUp(fmt.Sprintf(`CASE WHEN octet_length(CAST(event AS TEXT))<=%d THEN CAST(event AS TEXT) END`, largestListedEvent)) + ` AS event,` +
			lookUp(`(SELECT definition_id FROM executions e WHERE e.id=`+sender+`)`) + ` AS definition` +
			` FROM (` + selected + `) s ORDER BY seq`,
		Args: []engine.Value{engine.Text(q.Target), engine.Text(outboxrow.Escaped(q.Execution)), engine.Int(q.After), engine.Int(int64(q.Limit) + 1)},
	}
}

// outboxMessageIn decodes a row of [Outbox.listing].
func outboxMessageIn(row query.Row) OutboxMessage {
	m := OutboxMessage{
		Seq:       row.Int(0),
		Target:    row.Text(1),
		Execution: outboxrow.SenderID(row.Text(2)),
		ID:        row.Text(3),
		Kind:      row.Text(4),
		CreatedAt: createdTime(row.Text(5)),
		Mark:      row.Text(6),
	}
	var event store.Event
	if err := event.UnmarshalJSON([]byte(outboxrow.WithoutSender(row.Text(7)))); err == nil {
		m.Data = event.Data
	}
	// The query finds the definition by the escaped id. If escaping has changed the id, it may have found another record.
	if escapedID := row.Text(2); m.Execution == escapedID {
		m.Definition = row.Text(8)
	}
	return m
}

// Find returns the message with a number, or nil.
func (t Outbox) Find(ctx context.Context, seq int64) (*OutboxMessage, error) {
	messages, _, err := t.List(ctx, OutboxQuery{After: seq - 1, Limit: 1})
	if len(messages) == 0 || messages[0].Seq != seq {
		return nil, err
	}
	return &messages[0], nil
}

// Discard deletes a message, and returns 1, or 0 if it was gone. It compares m.Mark too, because a failover or a restore
// may have given the sequence number to another message.
func (t Outbox) Discard(ctx context.Context, m *OutboxMessage) (int, error) {
	ctx, cancel := context.WithTimeout(enginectx.ByIndex.Mark(ctx), t.Store.TimeLimit())
	defer cancel()
	results, err := t.Store.Engine().Exec(ctx, []engine.Statement{{
		Name: "discard message",
		SQL:  `DELETE FROM outbox WHERE seq=? AND ` + outboxrow.SQLMark(t.Store.Traits().Dialect) + `=?`,
		Args: []engine.Value{engine.Int(m.Seq), engine.Text(m.Mark)},
	}})
	if err != nil {
		return 0, err
	}
	return int(results[0].RowsAffected), nil
}

// Describe names the message for a question and for the audit log.
func (m *OutboxMessage) Describe() string {
	text := fmt.Sprintf("message %d (%q)", m.Seq, m.Kind)
	if m.Target != "" {
		text += fmt.Sprintf(" to %q", m.Target)
	}
	return text
}

// Executions returns the message's record, if that is known.
func (m *OutboxMessage) Executions() []string {
	if m.Execution == "" {
		return nil
	}
	return []string{m.Execution}
}
