package tables

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const plain, lasting = inboxrow.SQLPlain, inboxrow.SQLLasting

// Inbox is quorate_inbox, the events that wait.
type Inbox struct{ Store *store.Store }

// TryWrite changes nothing, but fails unless this process may write to the table.
func (t Inbox) TryWrite(ctx context.Context) error {
	_, err := t.Store.Engine().Exec(ctx, []engine.Statement{{SQL: "DELETE FROM quorate_inbox WHERE 1=0"}})
	return err
}

const selectLastSeq = `SELECT coalesce((SELECT seq FROM quorate_inbox ORDER BY seq DESC LIMIT 1),0) AS seq`

// LastSeq returns the highest number in the inbox, or 0.
func (t Inbox) LastSeq(ctx context.Context) (int64, error) {
	row, err := query.First(ctx, t.Store, "last event", selectLastSeq)
	return row.Int(0), err
}

// LastSeqAndSnapshot is LastSeq with the snapshot that tells which events below that number are not committed yet.
func (t Inbox) LastSeqAndSnapshot(ctx context.Context) (int64, record.Snapshot, error) {
	if t.Store.Traits().Dialect != engine.PostgreSQL {
		seq, err := t.LastSeq(ctx)
		return seq, "", err
	}
	row, err := query.First(ctx, t.Store, "last event", selectLastSeq+`,`+plan.SQLSnapshot+` AS snapshot`)
	return row.Int(0), record.Snapshot(row.Text(1)), err
}

// Receivers returns the executions that some events are for, sorted. There is at least one number.
func (t Inbox) Receivers(ctx context.Context, seqs []int64) ([]string, error) {
	rows, err := query.Rows(ctx, t.Store, onCall, `SELECT DISTINCT execution_id FROM quorate_inbox WHERE seq IN (`+query.Marks(len(seqs))+`) ORDER BY 1`, query.Args(engine.Int, seqs...)...)
	return each(rows, firstText), err
}

// Tick is a timer that may be the tick of a schedule.
type Tick struct {
	ExecutionID, DefinitionID, Timer, Event string

	due, seq engine.Value
}

// Ticks returns those behind one, or from the start, as they fall due. definition is "" for all.
func (t Inbox) Ticks(ctx context.Context, definition string, behind *Tick, limit int) ([]Tick, error) {
	if behind == nil {
		behind = &Tick{due: engine.Int(0), seq: engine.Int(0)}
	}
	sql := `SELECT due,seq,execution_id,definition_id,name,event FROM quorate_inbox WHERE ` + inboxrow.SQLTick(t.Store.Traits().Dialect) +
		` AND (due,seq)>(?,?) AND due+0>0 AND parked+0=0 AND ? IN ('',definition_id) ORDER BY due,seq LIMIT ?`
	rows, err := query.Rows(ctx, t.Store, onCall, sql, behind.due, behind.seq, engine.Text(definition), engine.Int(int64(limit)))
	return each(rows, func(row query.Row) Tick {
		return Tick{due: row.At(0), seq: row.At(1), ExecutionID: row.Text(2), DefinitionID: row.Text(3), Timer: row.Text(4), Event: row.Text(5)}
	}), err
}

// HasSendFunction reports whether the database has quorate_send.
func (t Inbox) HasSendFunction() bool { return t.Store.Traits().Dialect == engine.PostgreSQL }

// CallsOfSendFunction returns a counter that each call of quorate_send moves.
func (t Inbox) CallsOfSendFunction(ctx context.Context) (int64, error) {
	row, err := query.First(ctx, t.Store, "count calls", `SELECT coalesce(pg_sequence_last_value('`+plan.SendCalls+`'),0) AS calls`)
	return row.Int(0), err
}

// Recall gives a delegated event its slot and due time back, unless an attempt has begun since it was read. The row of
// another service stays without a slot, since only such a row's arrival is read.
func (t Inbox) Recall(ctx context.Context, e *store.InboxEntry) error {
	const sql = `UPDATE quorate_inbox SET slot=CASE WHEN arrived=0 THEN ? ELSE slot END,due=was_due` +
		` WHERE seq=? AND execution_id||''=? AND due+0=2 AND parked+0=0 AND crashes=0 AND attempts=?`
	args := []engine.Value{engine.Int(store.Slot(e.DefinitionID, e.ExecutionID)), engine.Int(e.Seq), engine.Text(e.ExecutionID), engine.Int(int64(e.Attempts))}
	_, err := write(ctx, t.Store, []engine.Statement{{Name: "recall", SQL: sql, Args: args}})
	return err
}

// RemoveEvent lets a commit remove an event of an execution, and win also if that is gone.
func RemoveEvent(c *store.Commit, id string, seq int64) {
	c.Exec("DELETE FROM quorate_inbox WHERE seq=? AND execution_id=?", seq, id)
}
