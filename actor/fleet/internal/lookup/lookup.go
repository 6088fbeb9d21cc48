// Package lookup holds the queries that a fleet needs on its rare paths, and that are no part of
// the store's API. They only read.
package lookup

import (
	"context"
	"errors"
	"time"

	"github.com/quorate/quorate/internal/inboxrow"
	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/internal/query"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

const plain, lasting = inboxrow.SQLPlain, inboxrow.SQLLasting

// Events selects the events that wait for one execution. The entries that it finds say nothing
// about attempts, but for ExhaustedAfter.
type Events struct {
	Store *store.Store
	// Definition is "" for all definitions.
	Definition, ID string
}

// Find returns an event that matches, or nil. Plain events have no index by execution, so it may
// go through the whole backlog of the definition.
func (q Events) Find(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	condition, order := plain, "seq+0" // the primary key would lead through all timers
	if q.Definition != "" {
		condition, order = plain, byDefinition
	}
	if e, err := q.find(ctx, condition, order, 1, match); e != nil || err != nil {
		return e, err
	}
	// In this order, an event that is parked or replayed meanwhile is not missed.
	return q.FindLasting(ctx, match)
}

// FindLasting is Find among the events that are parked, delayed or urgent, which an index finds.
func (q Events) FindLasting(ctx context.Context, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	condition := lasting
	if q.Definition != "" {
		condition += " AND definition_id=?4"
	}
	return q.find(ctx, condition, "seq+0", page, match)
}

// Lasting returns the numbers of all that FindLasting could find.
func (q Events) Lasting(ctx context.Context, match func(*store.InboxEntry) bool) (seqs []int64, err error) {
	_, err = q.FindLasting(ctx, func(e *store.InboxEntry) bool {
		if match(e) {
			seqs = append(seqs, e.Seq)
		}
		return false
	})
	return seqs, err
}

const (
	byDefinition = "definition_id,seq"

	page   = 32
	passed = 2 // the due time of an event that is for any process
)

func (q Events) find(ctx context.Context, condition, order string, limit int, match func(*store.InboxEntry) bool) (*store.InboxEntry, error) {
	behind := order + ">?2"
	if order == byDefinition {
		behind = plan.BehindInDefinition(q.Store.Traits().Dialect, "?4", "?2")
	}
	sql := `SELECT seq,definition_id,due,name,parked,event,replayed,exhausted_after FROM quorate_inbox WHERE execution_id=?1 AND ` + condition +
		` AND ` + behind + ` ORDER BY ` + order + ` LIMIT ?3`
	for after := int64(0); ; {
		args := []engine.Value{engine.Text(q.ID), engine.Int(after), engine.Int(int64(limit))}
		if q.Definition != "" {
			args = append(args, engine.Text(q.Definition))
		}
		rows, err := query.Rows(ctx, q.Store, "find event", sql, args...)
		if errors.Is(err, store.ErrTooLarge) && limit > 1 {
			limit = 1
			continue
		}
		if err != nil {
			return nil, err
		}
		for _, row := range rows {
			e := q.entry(row)
			if match(e) {
				return e, nil
			}
			after = e.Seq
		}
		if len(rows) < limit {
			return nil, nil
		}
		limit = min(2*limit, page)
	}
}

func (q Events) entry(row query.Row) *store.InboxEntry {
	e := &store.InboxEntry{Seq: row.Int(0), Send: store.Send{DefinitionID: row.Text(1), ExecutionID: q.ID, Name: row.Text(3)},
		Passed: row.Int(2) == passed, Parked: row.Int(4) == 1, Replayed: row.Int(6) == 1, ExhaustedAfter: int(row.Int(7))}
	if due := row.Int(2); due > 0 && !e.Passed {
		e.At = time.UnixMilli(due)
	}
	e.Err = e.Event.UnmarshalJSON([]byte(row.Text(5)))
	return e
}

// MayBeDue reports whether a plain event waits for any execution of the definition, or another one
// that is not parked for this execution.
func (q Events) MayBeDue(ctx context.Context) (bool, error) {
	found, err := query.First(ctx, q.Store, "any event", `SELECT 1 AS found WHERE EXISTS(SELECT 1 FROM quorate_inbox WHERE definition_id=?1 AND `+plain+`)`+
		` OR EXISTS(SELECT 1 FROM quorate_inbox WHERE execution_id=?2 AND `+lasting+` AND definition_id=?1 AND parked+0=0)`, engine.Text(q.Definition), engine.Text(q.ID))
	return found != nil, err
}

// LastSeq returns the highest number in the inbox, or 0.
func LastSeq(ctx context.Context, s *store.Store) (int64, error) {
	row, err := query.First(ctx, s, "last event", `SELECT coalesce(max(seq),0) AS seq FROM quorate_inbox`)
	return row.Int(0), err
}

// Row is an execution as it is stored, whether or not its JSON is valid.
type Row struct {
	Definition string
	Version    int64
	Data       string
}

// Execution returns the row of an execution. Its Version is 0 if there is none, or if that column
// is not a number.
func Execution(ctx context.Context, s *store.Store, id string) (Row, error) {
	row, err := query.First(ctx, s, "raw execution", `SELECT definition_id,version,data FROM executions WHERE id=?`, engine.Text(id))
	return Row{Definition: row.Text(0), Version: row.Int(1), Data: row.Text(2)}, err
}
