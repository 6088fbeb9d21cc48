package store

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// The inbox holds the events that wait for executions. A commit that handles one names it
// in [Commit.Takes]: the event is removed with the commit, which loses if it is gone. So an
// event between executions costs one insert and one delete, and its removal is the proof
// that it took effect. Package actor/fleet is built on it.

// InboxQuery selects the events that [Store.Inbox] returns.
type InboxQuery struct {
	// Slots selects events whose execution is in one of these slots: see [Slot]. Nil selects all
	// slots.
	Slots []int64
	// After selects only entries with a greater sequence number.
	After int64
	// Seqs selects entries by their sequence numbers; nil selects all.
	Seqs []int64
	// Until, if set, excludes events that are due after this time.
	Until time.Time
	// Delayed selects only events that were scheduled for later, and orders them by due time.
	Delayed bool
	// Behind continues a Delayed query after this entry. Set it to the last entry of the previous
	// page.
	Behind *InboxEntry
	// Executions restricts a Delayed query to these execution ids. Nil selects all executions.
	Executions []string
	// Parked selects parked events (dead letters) instead of waiting events.
	Parked bool
	// Limit is the maximum number of entries. The default is 100.
	Limit int
}

// Slots is the number of inbox partitions, called slots, that each definition has. It is 64.
// Executions are hashed to slots so that processes can divide the events among themselves: see
// [Slot].
const Slots = plan.Slots

// Slot returns the number of the inbox partition, or slot, that holds an execution's events. Use it
// in [InboxQuery.Slots]. The number is h<<8 | i, where h is a hash of definitionID, and i is a hash
// of executionID from 0 to [Slots] - 1.
func Slot(definitionID, executionID string) int64 { return plan.Slot(definitionID, executionID) }

// Inbox returns the unhandled events that q selects, without removing them. They are sorted by
// arrival, or by due time if q.Delayed is set. An event that cannot be decoded is returned with
// [InboxEntry.Err] set. Inbox can fail with [ErrInvalid], [ErrUnavailable], [ErrClosed] or the
// context's error.
func (s *Store) Inbox(ctx context.Context, q InboxQuery) ([]InboxEntry, error) {
	sql, args := s.inboxSQL(q, inboxrow.SQLEntryColumns, "")
	if sql == "" {
		return nil, nil
	}
	if q.Seqs != nil {
		ctx = s.briefIfFew(ctx, len(q.Seqs))
	}
	if len(q.Executions) == 1 || q.Parked {
		ctx = enginectx.Lookup.Mark(ctx)
	}
	res, err := s.scan(ctx, inboxEvents, "inbox", q.Limit, sql, args)
	if err != nil {
		return nil, err
	}
	return entriesIn(res, q.Parked)
}

// inboxSQL returns the text of a query, or "" if it selects nothing. Its last parameter is the limit, which args lack.
// more is a further column behind a comma, in which {id} stands for the id of the row's execution.
func (s *Store) inboxSQL(q InboxQuery, selected, more string) (string, []engine.Value) {
	sql := ` FROM quorate_inbox WHERE parked=0`
	var args []engine.Value
	order := "seq"
	if q.Parked { // the index by execution has these too
		sql = ` FROM quorate_inbox` + query.NoSortOn(s.traits.Dialect) + ` WHERE parked=1`
	}
	if q.Executions != nil {
		if len(q.Executions) == 0 {
			return "", nil
		}
		// Those of an execution are few, so no other index than theirs may be used.
		sql += " AND " + isLasting + " AND execution_id IN (" + query.Marks(len(q.Executions)) + ") AND due+0>0"
		order = "due+0,seq"
		args = query.Args(engine.Text, q.Executions...)
	} else if q.Delayed {
		sql += " AND due>0"
		order = "due,seq"
	}
	if q.Behind != nil {
		due := int64(passed)
		if !q.Behind.Passed {
			due = millis(q.Behind.At)
		}
		sql += " AND (due,seq)>(?,?)"
		args = append(args, engine.Int(due), engine.Int(q.Behind.Seq))
	}
	inArrivalOrder := order == "seq" && !q.Parked && q.Seqs == nil
	hasFewSlots := len(q.Slots) > 0 && len(q.Slots) <= fewSlots
	bySlot := s.traits.Dialect == engine.PostgreSQL && inArrivalOrder && hasFewSlots
	if q.After > 0 && !bySlot {
		sql += " AND seq>?"
		args = append(args, engine.Int(q.After))
	}
	if !q.Until.IsZero() {
		sql += " AND due<=?"
		args = append(args, engine.Int(bounded(q.Until).UnixMilli()))
	}
	if q.Seqs != nil {
		if len(q.Seqs) == 0 {
			return "", nil
		}
		sql += " AND seq IN (" + query.Marks(len(q.Seqs)) + ")"
		args = append(args, query.Args(engine.Int, q.Seqs...)...)
	}
	orderAndLimit := " ORDER BY " + order + " LIMIT ?"
	if s.traits.Dialect == engine.SQLite {
		orderAndLimit += "+0" // SQLite compiles a statement again each time that a plain LIMIT parameter is bound.
	}
	if bySlot {
		sql, args = slotBySlot("SELECT "+selected+sql, args, &q)
		return "SELECT e.*" + strings.ReplaceAll(more, "{id}", "e.id") + sql + orderAndLimit, args
	}
	if q.Slots != nil {
		if len(q.Slots) == 0 {
			return "", nil
		}
		condition, masks := inSlots(q.Slots)
		sql += " AND " + condition
		args = append(args, masks...)
	}
	return "SELECT " + selected + strings.ReplaceAll(more, "{id}", "quorate_inbox.execution_id") + sql + orderAndLimit, args
}

const selectEntries = `SELECT ` + inboxrow.SQLEntryColumns + ` FROM quorate_inbox`

// entriesIn returns the rows of selectEntries.
func entriesIn(res *engine.Result, parked bool) ([]InboxEntry, error) {
	sent, err := columns(res, "seq", "definition", "id", "due", "name", "event", "arrived", "was_due")
	if err != nil {
		return nil, err
	}
	tried, err := columns(res, "attempts", "crashes", "retry_at", "error", "replayed", "exhausted_after", "exhausted_by", "max_attempts", "earlier_errors")
	if err != nil {
		return nil, err
	}
	out := make([]InboxEntry, res.Len())
	for i := range out {
		row, e := res.Row(i), &out[i]
		e.Seq, _ = row[sent[0]].Int()
		e.DefinitionID, _ = row[sent[1]].Bytes()
		e.ExecutionID, _ = row[sent[2]].Bytes()
		if due, _ := row[sent[3]].Int(); due == passed {
			e.Passed, e.At = true, inboxrow.Time(row[sent[7]])
		} else {
			e.At = inboxrow.Time(row[sent[3]])
		}
		e.wasDue, _ = row[sent[7]].Int()
		e.Name, _ = row[sent[4]].Bytes()
		e.Attempts, e.Crashes = counterOf(row[tried[0]]), counterOf(row[tried[1]])
		e.RetryAt = inboxrow.Time(row[tried[2]])
		e.Error, _ = row[tried[3]].Bytes()
		e.Parked, e.Replayed = parked, counterOf(row[tried[4]]) > 0
		e.ExhaustedAfter = counterOf(row[tried[5]])
		if e.ExhaustedAfter > 0 { // Otherwise the column may hold labels: see [inboxrow.EncodeLabels].
			e.ExhaustedBy, _ = row[tried[6]].Bytes()
		}
		e.MaxAttempts = counterOf(row[tried[7]])
		e.EarlierErrors, _ = row[tried[8]].Bytes()
		event, _ := row[sent[5]].Bytes()
		e.fingerprint = fingerprint(event)
		if e.Event, err = parseEvent(event); err != nil {
			e.Err = &InvalidDataError{ID: fmt.Sprintf("inbox/%d", e.Seq), Reason: "not an event: " + reason(err)}
		} else if arrived := row[sent[6]]; !arrived.IsNull() {
			e.readForeign(arrived)
		}
	}
	return out, nil
}

// counterOf reads a count, in whose place others may have written anything.
func counterOf(v engine.Value) int {
	n, ok := v.Int()
	if !ok {
		return 0
	}
	return int(min(max(n, 0), 1<<30))
}

// passed is when events are due that are for any process: long ago, so that they are among the
// few that an index finds. The column was_due keeps the time for which such an event was sent, unless release 0.5 has passed it.
const passed = 2

// fewSlots is up to how many slots are read one by one: 8 of a definition, and the one for any process.
// In a backlog that fetches a page for each slot, which for more of them costs more than skipping the
// rows of other slots.
const fewSlots = 9

// slotBySlot has PostgreSQL run a query for each slot, so that it fetches no rows of other slots.
// It returns the clause FROM, whose rows are named e.
func slotBySlot(sql string, args []engine.Value, q *InboxQuery) (string, []engine.Value) {
	slots := query.Args(engine.Int, slices.Compact(slices.Sorted(slices.Values(q.Slots)))...)
	sql = " FROM unnest(ARRAY[" + query.Marks(len(slots)) + "]) s(n),LATERAL (" +
		sql + " AND slot=s.n AND seq+0>? ORDER BY seq+0 LIMIT ?) e"
	return sql, append(append(slots, args...), engine.Int(q.After), engine.Int(int64(cmp.Or(q.Limit, 100))))
}

// inSlots returns a condition that has one bit mask for each definition. So its text stays short, and
// its prepared statement the same, whichever slots a process has.
func inSlots(slots []int64) (condition string, args []engine.Value) {
	masks := make(map[int64]int64)
	// A definition's slots mostly follow each other, and then share one update of the map.
	for len(slots) > 0 {
		definition, mask := slots[0]>>6, int64(0)
		for ; len(slots) > 0 && slots[0]>>6 == definition; slots = slots[1:] {
			mask |= 1 << (slots[0] & 63)
		}
		masks[definition] |= mask
	}
	args = make([]engine.Value, 0, 2*len(masks))
	for _, definition := range slices.Sorted(maps.Keys(masks)) {
		args = append(args, engine.Int(definition), engine.Int(masks[definition]))
	}
	return "((CASE slot>>6" + strings.Repeat(" WHEN ? THEN ?", len(masks)) + " ELSE 0 END>>CAST(slot&63 AS INTEGER))&1)<>0", args
}

// PrepareSend prepares a write for [Store.Apply] that adds events to the inbox. It does not block.
// Any error is an [*InvalidError].
func (s *Store) PrepareSend(sends ...Send) (*Write, error) {
	if len(sends) > s.limits.MaxRows {
		return nil, tooLarge("number of events", len(sends), s.limits.MaxRows)
	}
	// One allocation for all of it, since most often it is one event.
	all := &struct {
		w       Write
		plain   plan.Plain
		entries []InboxEntry
		row     [1]plan.Send
		entry   [1]InboxEntry
	}{}
	rows, size, err := s.limits.encodeSends(all.row[:0], sends)
	if err != nil {
		return nil, err
	}
	token := s.newSendToken()
	all.plain.Sends = rows
	all.entries = appendEntries(all.entry[:0], sends, rows)
	all.w = Write{encoded: plan.Write{Kind: plan.KindSend, Token: token, Plain: &all.plain}, size: int32(size), sends: &all.entries}
	return &all.w, nil
}

// PrepareSendOnce is like [Store.PrepareSend], with a deduplication key. If an event of the same kind
// and with the same key was sent to the same execution within the last 24 hours, the write succeeds
// without effect. [Store.Delete] clears an execution's keys.
func (s *Store) PrepareSendOnce(key string, e Send) (*Write, error) {
	var request []string
	if _, err := e.Event.Meta.Get(plan.RequestKey, &request); err != nil {
		return nil, &InvalidError{Field: "Event.Meta", Reason: "has the reserved key " + plan.RequestKey}
	}
	e.Event.Meta.Delete(plan.RequestKey)
	w, err := s.PrepareSend(e)
	if err != nil {
		return nil, err
	}
	w.encoded.Request = request
	w.encoded.ID = "~" + w.encoded.SetKey(clock.Now(s.eng), e.Event.Kind, key) // two of them never share a transaction
	return w, nil
}

// Sent returns the events that w added to the inbox. Call it after [Store.Apply] has reported
// success. An entry's Seq is 0 if its sequence number is unknown.
func (w *Write) Sent() []InboxEntry {
	isDuplicate := w.encoded.IsClaim() && !w.encoded.Won
	if w.sends == nil || isDuplicate {
		return nil
	}
	sent := *w.sends
	var seqs plan.SeqRange
	if w.IsCommit() {
		seqs = w.encoded.SideEffects.SendSeqs
	} else {
		seqs = w.encoded.Plain.SendSeqs
	}
	if seqs.Len == len(sent) {
		for i := range sent {
			sent[i].Seq = seqs.First + int64(i)
		}
	}
	return sent
}

// noteUnstored tells the receiver of [Write.Sent] that the execution of the only event was not stored.
func (w *Write) noteUnstored(began time.Time) {
	event := &(*w.sends)[0]
	*hidden.Of(&event.unstoredAt) = &began
}

// PrepareDrop prepares a write that removes events from the inbox without handling them. It keeps another event that
// has taken the sequence number of one since a restore or failover.
//
// A reply is for a single event, and is not stored if that event is already gone. The wakes are sent in the same
// transaction, and may be stored more than once.
func (b bridge) PrepareDrop(entries []*InboxEntry, reply *Reply, wakes ...Send) (*Write, error) {
	limits := &b.s.limits
	if len(entries) > limits.MaxRows {
		return nil, tooLarge("number of events", len(entries), limits.MaxRows)
	}
	drop, size := &plan.Plain{Drops: make([]plan.Drop, len(entries))}, 64
	for i, e := range entries {
		row := e.row()
		drop.Drops[i] = plan.Drop{InboxRow: row, Basis: e.basis}
		size += 64 + len(row.Execution) + len(row.Fingerprint)
	}
	if reply != nil {
		rows, replySize, err := limits.encodeReplies(nil, []Reply{*reply})
		if err = cmp.Or(err, limits.name("ExecutionID", entries[0].ExecutionID)); err != nil {
			return nil, err
		}
		drop.Reply, size = &rows[0], 2*size+replySize
	}
	w := &Write{encoded: plan.Write{Kind: plan.KindDrop, Plain: drop}, size: int32(size)}
	if len(wakes) > 0 {
		rows, wakesSize, err := limits.encodeSends(nil, wakes)
		if err != nil {
			return nil, err
		}
		drop.Sends, w.sends = rows, new(appendEntries(nil, wakes, rows))
		w.size += int32(wakesSize)
	}
	return w, nil
}

// PrepareDefer prepares a write for [Store.Apply] that records a failed attempt to handle the inbox
// event e. The write has no effect if the event is gone, or is already parked as a dead letter.
//
// It stores these fields of e: Attempts, Crashes, Error, RetryAt, Parked, Passed, ExhaustedAfter,
// ExhaustedBy, MaxAttempts and EarlierErrors.
func (b bridge) PrepareDefer(e InboxEntry) *Write {
	storable := func(text string) string {
		return strings.ReplaceAll(strings.ToValidUTF8(text, "\uFFFD"), "\x00", "\uFFFD") // PostgreSQL cannot hold a NUL
	}
	d := plan.Deferral{InboxRow: e.row(), Attempts: e.Attempts, Crashes: e.Crashes, Parked: e.Parked, Passed: e.Passed, Error: storable(e.Error)}
	d.ExhaustedAfter, d.ExhaustedBy = e.ExhaustedAfter, storable(e.ExhaustedBy)
	d.MaxAttempts, d.EarlierErrors = e.MaxAttempts, storable(e.EarlierErrors)
	// Only a start or a parked event stores this time, for the lists of jobs and for retention.
	if e.Parked || e.Event.Kind == inboxrow.StartKind {
		d.Noted = clock.Now(b.s.eng).UnixMilli()
	}
	if !e.RetryAt.IsZero() {
		d.RetryAt = max(1, millis(e.RetryAt))
	}
	size := 128 + len(d.Error) + len(d.ExhaustedBy) + len(d.EarlierErrors) + len(d.Execution) + len(d.Fingerprint)
	return &Write{encoded: plan.Write{Kind: plan.KindDefer, Plain: &plan.Plain{Defer: &d}}, size: int32(size)}
}
