package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/sql/query"
	"github.com/quorate/quorate/store/engine"
)

// Consistency is how fresh a scan must be. Loads are always linearizable, since
// commits build on them.
type Consistency = engine.Consistency

// The levels of consistency. Linearizable is the zero value.
const (
	Linearizable = engine.Linearizable
	Weak         = engine.Weak
	Stale        = engine.Stale
)

// OutboxEntry is an event that waits for delivery.
type OutboxEntry struct {
	// Seq identifies the entry; acknowledge it with [Store.AckOutbox].
	Seq int64
	// Target is the execution the event is for, empty if none.
	Target string
	// Event is the event.
	Event Event
}

// SpawnEntry is a child that waits to be created.
type SpawnEntry struct {
	// Seq identifies the entry; acknowledge it with [Store.AckSpawn].
	Seq int64
	// ParentID is the execution that spawned the child.
	ParentID string
	Spawn
}

// TraceStep is one step of an execution's trace.
type TraceStep struct {
	// Index grows by one with each step, also when old steps are removed.
	Index int64
	// Entry is the step.
	Entry Object
}

// OutboxQuery selects entries of the outbox.
type OutboxQuery struct {
	// Target keeps the entries for one target; empty keeps all. There is no index by
	// target, so entries for others are skipped one by one: give After too. If millions of
	// them stay, create an index on outbox(target_id,seq); it costs every commit that emits.
	Target string
	// After leaves out the entries up to this sequence number. Give it the last number that
	// you saw, so that entries which cannot be delivered hold up no others.
	After int64
	// Limit is the largest number of entries, 100 if it is 0.
	Limit int
}

// PendingOutbox returns entries of the outbox, oldest first. An entry stays, with the
// same event id, until it is acknowledged, so delivery is at least once; two readers
// at the same time get the same entries. Sequence numbers are never given twice and
// become visible in their order (on PostgreSQL only within one execution; a lower
// one may appear after a higher one, so begin again at 0 now and then). Errors:
// [ErrInvalid], [ErrUnavailable], [ErrClosed], the context's. Entries that are not
// valid are left out, each with an [*InvalidDataError] in the error, and the valid
// ones are returned beside it; if there are none in a whole page, the next one is read.
func (s *Store) PendingOutbox(ctx context.Context, q OutboxQuery) ([]OutboxEntry, error) {
	sql, args := `SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE seq>? ORDER BY seq LIMIT ?`, []engine.Value{engine.Int(q.After)}
	if q.Target != "" {
		if err := s.limits.text("Target", q.Target); err != nil {
			return nil, err
		}
		sql = `SELECT seq AS seq,target_id AS target,event AS event FROM outbox WHERE target_id=? AND seq>? ORDER BY seq LIMIT ?`
		args = []engine.Value{engine.Text(q.Target), engine.Int(q.After)}
	}
	rows, err := s.scanRows(ctx, outboxEvents, "pending outbox", q.Limit, sql, args, "seq", "target", "event")
	if err != nil {
		return nil, err
	}
	out := make([]OutboxEntry, 0, len(rows))
	var invalid []error
	for _, row := range rows {
		e := OutboxEntry{Seq: row.Int(0), Target: row.Text(1)}
		if err := e.Event.UnmarshalJSON([]byte(row.Text(2))); err != nil {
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

// SpawnQuery selects children to create.
type SpawnQuery struct {
	// After leaves out the entries up to this sequence number, as in [OutboxQuery].
	After int64
	// Limit is the largest number of entries, 100 if it is 0.
	Limit int
}

// PendingSpawns returns children to create, oldest first. An entry stays until it is
// acknowledged. If the child is there already, whoever created it and whether or not it
// has finished, committing it at version 0 is a conflict that changes nothing, neither
// of the child nor of the parent: acknowledge the entry then. Errors as for
// [Store.PendingOutbox].
func (s *Store) PendingSpawns(ctx context.Context, q SpawnQuery) ([]SpawnEntry, error) {
	const sql = `SELECT seq AS seq,parent_id AS parent,child_id AS child,root_path AS root_path,context AS context FROM spawns WHERE seq>? ORDER BY seq LIMIT ?`
	rows, err := s.scanRows(ctx, spawnContexts, "pending spawns", q.Limit, sql, []engine.Value{engine.Int(q.After)}, "seq", "parent", "child", "root_path", "context")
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

// TimerQuery selects timers.
type TimerQuery struct {
	// Due keeps the timers that are due at this time; the zero time stands for now.
	Due time.Time
	// After leaves out the timers up to this one, in the order of [Store.DueTimers]. Give
	// it the last one that you saw, so that timers which cannot be handled hold up no
	// others. The zero Timer begins at the first.
	After Timer
	// Limit is the largest number of timers, 100 if it is 0.
	Limit int
}

// DueTimers returns timers that are due: earliest first, ties by execution and path. A
// commit that handles one says so by [Commit.Fires]. Errors as for
// [Store.PendingOutbox].
func (s *Store) DueTimers(ctx context.Context, q TimerQuery) ([]Timer, error) {
	due := toSeconds(q.Due)
	if q.Due.IsZero() {
		due = toSeconds(clock.Now(s.eng))
	}
	sql, args := `SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? ORDER BY fire_at,execution_id,path LIMIT ?`, []engine.Value{engine.Float(due)}
	if q.After != (Timer{}) {
		after, err := s.limits.checkTimer(q.After.Path, q.After.at())
		if err != nil {
			return nil, within("After", err)
		}
		if err := s.limits.text("After.ExecutionID", q.After.ExecutionID); err != nil {
			return nil, err
		}
		sql = `SELECT execution_id AS id,path AS path,fire_at AS fire_at FROM timers WHERE fire_at<=? AND (fire_at,execution_id,path)>(?,?,?) ORDER BY fire_at,execution_id,path LIMIT ?`
		args = append(args, engine.Float(after.At), engine.Text(q.After.ExecutionID), engine.Text(after.Path))
	}
	rows, err := s.scanRows(ctx, nil, "due timers", q.Limit, sql, args, "id", "path", "fire_at")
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

// ReadTrace returns the steps of an execution's trace that are kept, oldest
// first. It is empty if there are none. Errors as for [Store.PendingOutbox].
func (s *Store) ReadTrace(ctx context.Context, id string) ([]TraceStep, error) {
	if err := s.limits.name("id", id); err != nil {
		return nil, err
	}
	results, err := s.queryInParts(ctx, traceEntries(id), cmp.Or(s.traceMax, 1000), []engine.Statement{{Name: "read trace", SQL: `SELECT idx AS idx,entry AS entry FROM trace WHERE execution_id=? ORDER BY idx`, Args: []engine.Value{engine.Text(id)}}})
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
