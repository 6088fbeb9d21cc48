package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/sql/outboxrow"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Consistency specifies how fresh the results of a list or count must be. Loads always use
// [Linearizable], because commits are based on them.
type Consistency = engine.Consistency

// These are the consistency levels, which [engine.Consistency] describes. Linearizable is the zero
// value.
const (
	Linearizable = engine.Linearizable
	Weak         = engine.Weak
	Stale        = engine.Stale
)

// OutboxEntry is an event from [Commit.Emits] that awaits delivery, as returned by
// [Store.PendingOutbox].
type OutboxEntry struct {
	// Seq identifies the entry; acknowledge it with [Store.AckOutbox].
	Seq int64
	// Target is the execution the event is for, empty if none.
	Target string
	// Event is the message to deliver.
	Event Event
}

// SpawnEntry is a pending request to create a child execution, as returned by
// [Store.PendingSpawns].
type SpawnEntry struct {
	// Seq identifies the entry; acknowledge it with [Store.AckSpawn].
	Seq int64
	// ParentID is the execution that spawned the child.
	ParentID string
	Spawn
}

// TraceStep is one entry in an execution's trace, the log that [Commit.Trace] and
// [Store.AppendTrace] write.
type TraceStep struct {
	// Index increases by one with each step. Removing old steps does not renumber the others.
	Index int64
	// Entry is the recorded data.
	Entry Object
}

// OutboxQuery selects the entries that [Store.PendingOutbox] returns.
type OutboxQuery struct {
	// Target, if set, selects the entries for one recipient. The outbox has no index on the target,
	// so also set After to avoid rescanning other entries. If millions of those accumulate, create
	// an index on outbox(target_id,seq), which adds a cost to every commit that emits.
	Target string
	// After selects only entries with a greater sequence number. Set it to the last number that you
	// saw, so that undeliverable entries do not block the others.
	After int64
	// Limit is the maximum number of entries. The default is 100.
	Limit int
}

// PendingOutbox returns the events from [Commit.Emits] that have not been acknowledged yet, oldest
// first. Delivery is at least once: an entry remains, with the same event id, until you call
// [Store.AckOutbox]. Concurrent readers get the same entries.
//
// Sequence numbers are never reused, and become visible in order. On PostgreSQL, that order holds
// only within one execution, so reset q.After to 0 periodically to find entries that appeared late.
//
// If some entries are invalid, PendingOutbox returns the valid ones together with an error that
// wraps an [*InvalidDataError] for each invalid one. If a whole page is invalid, it reads the next
// page. It can also fail with [ErrInvalid], [ErrUnavailable], [ErrClosed] or the context's error.
func (s *Store) PendingOutbox(ctx context.Context, q OutboxQuery) ([]OutboxEntry, error) {
	sql, args := `SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE seq>? ORDER BY seq LIMIT ?`, []engine.Value{engine.Int(q.After)}
	if q.Target != "" {
		if err := s.limits.text("Target", q.Target); err != nil {
			return nil, err
		}
		sql = `SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE target_id=? AND seq>? ORDER BY seq LIMIT ?`
		args = []engine.Value{engine.Text(q.Target), engine.Int(q.After)}
	} else {
		ctx = enginectx.Lookup.Mark(ctx) // No index leads to a target.
	}
	rows, err := s.scanRows(ctx, outboxEvents, "pending outbox", q.Limit, sql, args, "seq", "target", "event")
	if err != nil {
		return nil, err
	}
	out := make([]OutboxEntry, 0, len(rows))
	var invalid []error
	for _, row := range rows {
		e := OutboxEntry{Seq: row.Int(0), Target: row.Text(1)}
		if err := e.Event.UnmarshalJSON([]byte(outboxrow.WithoutSender(row.Text(2)))); err != nil {
			invalid = append(invalid, &InvalidDataError{ID: fmt.Sprintf("outbox/%d", e.Seq), Reason: "not an event: " + reason(err)})
			continue
		}
		out = append(out, e)
	}
	if len(out) == 0 && len(rows) == cmp.Or(q.Limit, 100) {
		q.After = rows[len(rows)-1].Int(0)
		next, err := s.PendingOutbox(ctx, q)
		return next, errors.Join(append(invalid, err)...)
	}
	return out, errors.Join(invalid...)
}

// SpawnQuery selects entries for [Store.PendingSpawns].
type SpawnQuery struct {
	// After selects only entries with a greater sequence number, as in [OutboxQuery].
	After int64
	// Limit is the maximum number of entries. The default is 100.
	Limit int
}

// PendingSpawns returns unacknowledged requests to create children, oldest first. Create each child
// by committing it at version 0, and then call [Store.AckSpawn]. If the child already exists,
// finished or not, that commit fails with a conflict and changes nothing. Acknowledge the entry in
// that case too. PendingSpawns returns the same errors as [Store.PendingOutbox].
func (s *Store) PendingSpawns(ctx context.Context, q SpawnQuery) ([]SpawnEntry, error) {
	const sql = `SELECT seq AS seq,parent_id AS parent,child_id AS child,root_path AS root_path,context AS context FROM spawns WHERE seq>? ORDER BY seq LIMIT ?`
	rows, err := s.scanRows(enginectx.Lookup.Mark(ctx), spawnContexts, "pending spawns", q.Limit, sql, []engine.Value{engine.Int(q.After)}, "seq", "parent", "child", "root_path", "context")
	if err != nil {
		return nil, err
	}
	out := make([]SpawnEntry, 0, len(rows))
	var invalid []error
	for _, row := range rows {
		e := SpawnEntry{Seq: row.Int(0), ParentID: row.Text(1), Spawn: Spawn{ChildID: row.Text(2), RootPath: row.Text(3)}}
		if e.Context, err = ParseObject(row.Text(4)); err != nil {
			invalid = append(invalid, &InvalidDataError{ID: fmt.Sprintf("spawns/%d", e.Seq), Reason: "context: " + reason(err)})
			continue
		}
		out = append(out, e)
	}
	if len(out) == 0 && len(rows) == cmp.Or(q.Limit, 100) {
		q.After = rows[len(rows)-1].Int(0)
		next, err := s.PendingSpawns(ctx, q)
		return next, errors.Join(append(invalid, err)...)
	}
	return out, errors.Join(invalid...)
}

// TimerQuery selects the timers that [Store.DueTimers] returns.
type TimerQuery struct {
	// Due selects the timers that are due at or before this time. The zero time means now.
	Due time.Time
	// After, if set, continues the list after this timer. Set it to the last timer that you saw, so
	// that timers which cannot be handled do not block the others.
	After Timer
	// Limit is the maximum number of timers. The default is 100.
	Limit int
}

// DueTimers returns the timers that are due, ordered by due time, execution id and name
// ([Timer.Path]). To handle and remove a timer, add it to [Commit.Fires]. DueTimers returns the
// same errors as [Store.PendingOutbox].
func (s *Store) DueTimers(ctx context.Context, q TimerQuery) ([]Timer, error) {
	due := toSeconds(q.Due)
	if q.Due.IsZero() {
		due = toSeconds(clock.Now(s.eng))
	}
	sql, args := `SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? ORDER BY fire_at,execution_id,path LIMIT ?`, []engine.Value{engine.Float(due)}
	if q.After != (Timer{}) {
		after, err := s.limits.checkTimer(q.After.Path, q.After.at())
		if err != nil {
			return nil, inField("After", err)
		}
		if err := s.limits.text("After.ExecutionID", q.After.ExecutionID); err != nil {
			return nil, err
		}
		sql = `SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? AND (fire_at,execution_id,path)>(?,?,?) ORDER BY fire_at,execution_id,path LIMIT ?`
		args = append(args, engine.Float(after.At), engine.Text(q.After.ExecutionID), engine.Text(after.Path))
	}
	rows, err := s.scanRows(enginectx.Lookup.Mark(ctx), nil, "due timers", q.Limit, sql, args, "id", "path", "fire_at")
	if err != nil {
		return nil, err
	}
	out := make([]Timer, 0, len(rows))
	var invalid []error
	for _, row := range rows {
		t := Timer{ExecutionID: row.Text(0), Path: row.Text(1)}
		var ok bool
		if t.seconds, ok = row.At(2).Float(); !ok {
			invalid = append(invalid, &InvalidDataError{ID: t.ExecutionID, Reason: fmt.Sprintf("timer %q: fire_at is not a number", t.Path)})
			continue
		}
		t.FireAt = fromSeconds(t.seconds)
		out = append(out, t)
	}
	return out, errors.Join(invalid...)
}

// ReadTrace returns the trace of the execution with the given id, oldest step first. The trace is
// the log that [Commit.Trace] and [Store.AppendTrace] write, and [WithTraceMax] limits its length.
// The result is empty if the trace has no steps. ReadTrace returns the same errors as
// [Store.PendingOutbox].
func (s *Store) ReadTrace(ctx context.Context, id string) ([]TraceStep, error) {
	if err := s.limits.name("id", id); err != nil {
		return nil, err
	}
	results, err := s.queryInParts(enginectx.Lookup.Mark(ctx), traceEntries(id), cmp.Or(s.traceMax, 1000), []engine.Statement{{Name: "read trace", SQL: `SELECT idx AS idx,entry AS entry FROM trace WHERE execution_id=? ORDER BY idx`, Args: []engine.Value{engine.Text(id)}}})
	if err != nil {
		return nil, fmt.Errorf("read trace of execution %q: %w", id, err)
	}
	rows, err := checkedRows(results[0], "idx", "entry")
	if err != nil {
		return nil, err
	}
	out := make([]TraceStep, 0, len(rows))
	var invalid []error
	for _, row := range rows {
		step := TraceStep{Index: row.Int(0)}
		if step.Entry, err = ParseObject(row.Text(1)); err != nil {
			invalid = append(invalid, &InvalidDataError{ID: id, Reason: fmt.Sprintf("trace step %d: %s", step.Index, reason(err))})
			continue
		}
		out = append(out, step)
	}
	return out, errors.Join(invalid...)
}

// reason is what is wrong with invalid data, without saying again that it is
// invalid.
func reason(err error) string {
	if invalid, ok := errors.AsType[*InvalidDataError](err); ok {
		return invalid.Reason
	}
	return err.Error()
}

// scan runs one bounded query whose last parameter is the limit. Col is its column of large values, or nil.
func (s *Store) scan(ctx context.Context, col *largeColumn, what string, limit int, sql string, args []engine.Value) (*engine.Result, error) {
	limit = cmp.Or(limit, 100)
	if limit < 0 {
		return nil, &InvalidError{Field: "Limit", Reason: "is negative"}
	}
	args = append(args, engine.Int(int64(limit)))
	results, err := s.queryInParts(ctx, col, limit, []engine.Statement{{Name: what, SQL: sql, Args: args}})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", what, err)
	}
	return &results[0], nil
}

// scanRows is scan for rows that must begin with these columns.
func (s *Store) scanRows(ctx context.Context, col *largeColumn, what string, limit int, sql string, args []engine.Value, names ...string) ([]query.Row, error) {
	res, err := s.scan(ctx, col, what, limit, sql, args)
	if err != nil {
		return nil, err
	}
	return checkedRows(*res, names...)
}
