// Package lookup holds the queries that a fleet needs on its rare paths, and that are no part of
// the store's API. They only read.
package lookup

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/quorate/quorate/internal/lease"
	"github.com/quorate/quorate/internal/plan"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// The conditions of the inbox's indexes by definition and by execution.
const (
	plain   = `due=0 AND parked=0`
	lasting = `(name IS NOT NULL OR due>0 OR parked=1)`
)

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
		res, err := query(ctx, q.Store, "find event", sql, args...)
		if errors.Is(err, store.ErrTooLarge) && limit > 1 {
			limit = 1
			continue
		}
		if err != nil {
			return nil, err
		}
		for i := range res.Len() {
			e := q.entry(res.Fields(i, 8))
			if match(e) {
				return e, nil
			}
			after = e.Seq
		}
		if res.Len() < limit {
			return nil, nil
		}
		limit = min(2*limit, page)
	}
}

func (q Events) entry(row []engine.Value) *store.InboxEntry {
	e := &store.InboxEntry{Send: store.Send{ExecutionID: q.ID}}
	e.Seq, _ = row[0].Int()
	e.DefinitionID, _ = row[1].Bytes()
	if due, _ := row[2].Int(); due == passed {
		e.Passed = true
	} else if due > 0 {
		e.At = time.UnixMilli(due)
	}
	e.Name, _ = row[3].Bytes()
	parked, _ := row[4].Int()
	e.Parked = parked == 1
	replayed, _ := row[6].Int()
	e.Replayed = replayed == 1
	exhausted, _ := row[7].Int()
	e.ExhaustedAfter = int(exhausted)
	text, _ := row[5].Bytes()
	e.Err = e.Event.UnmarshalJSON([]byte(text))
	return e
}

// MayBeDue reports whether a plain event waits for any execution of the definition, or another one
// that is not parked for this execution.
func (q Events) MayBeDue(ctx context.Context) (bool, error) {
	res, err := query(ctx, q.Store, "any event", `SELECT 1 AS found WHERE EXISTS(SELECT 1 FROM quorate_inbox WHERE definition_id=?1 AND `+plain+`)`+
		` OR EXISTS(SELECT 1 FROM quorate_inbox WHERE execution_id=?2 AND `+lasting+` AND definition_id=?1 AND parked+0=0)`, engine.Text(q.Definition), engine.Text(q.ID))
	return err == nil && res.Len() > 0, err
}

// LastSeq returns the highest number in the inbox, or 0.
func LastSeq(ctx context.Context, s *store.Store) (int64, error) {
	res, err := query(ctx, s, "last event", `SELECT coalesce(max(seq),0) AS seq FROM quorate_inbox`)
	if err != nil {
		return 0, err
	}
	seq, _ := res.Fields(0, 1)[0].Int()
	return seq, nil
}

// Row is an execution as it is stored, whether or not its JSON is valid.
type Row struct {
	Definition string
	Version    int64
	Data       string
}

// Execution returns the row of an execution. Its Version is 0 if there is none, or if that column
// is not a number.
func Execution(ctx context.Context, s *store.Store, id string) (row Row, err error) {
	res, err := query(ctx, s, "raw execution", `SELECT definition_id,version,data FROM executions WHERE id=?`, engine.Text(id))
	if err != nil || res.Len() == 0 {
		return row, err
	}
	values := res.Fields(0, 3)
	row.Definition, _ = values[0].Bytes()
	if version, ok := values[1].Int(); ok {
		row.Version = version
	}
	row.Data, _ = values[2].Bytes()
	return row, nil
}

// HasOldMember reports whether a process of a release before store schema 4 takes part in the slots
// of that name.
func HasOldMember(ctx context.Context, s *store.Store, slots string) (bool, error) {
	// A member whose lease has just ended may be about to come back.
	res, err := query(ctx, s, "members", `SELECT token FROM quorate_rwlock_holders WHERE name=? AND kind='r' AND deadline_us>?`,
		engine.Text("~"+slots), engine.Now(-time.Minute))
	if err != nil {
		return false, err
	}
	for i := range res.Len() {
		if token, _ := res.Fields(i, 1)[0].Text(); !strings.HasPrefix(token, lease.TokenPrefix) {
			return true, nil
		}
	}
	return false, nil
}

func query(ctx context.Context, s *store.Store, name, sql string, args ...engine.Value) (*engine.Result, error) {
	results, err := queryAll(ctx, s, engine.Statement{Name: name, SQL: sql, Args: args})
	if err != nil {
		return nil, err
	}
	return &results[0], nil
}

// queryAll runs statements on one state.
func queryAll(ctx context.Context, s *store.Store, stmts ...engine.Statement) ([]engine.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, s.TimeLimit())
	defer cancel()
	results, err := s.Engine().Query(ctx, engine.Linearizable, stmts)
	if err == nil && len(results) != len(stmts) {
		err = engine.ErrProtocol
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", stmts[0].Name, err)
	}
	return results, nil
}
