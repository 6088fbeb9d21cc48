package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/byindex"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store/engine"
)

// Delete removes an execution and all that is its own, in one transaction: its state,
// ledger, timers, trace and labels, the events that wait for it, and the children that it
// asked for and that nobody has created yet. An execution that is created under the same id
// later begins from nothing, and accepts events again that were accepted once.
// What it has sent stays, in the outbox and in the inboxes of
// others, and so do the messages that package fleet publishes for it, and children that exist.
//
// It goes only if it still is as e was loaded: otherwise nothing is removed, and the error is a
// [*ConflictError]. Of e, its ID and Version are enough for a row that cannot be loaded. A
// commit that was built on what is deleted loses in turn; one that creates the execution, and
// whose outcome is unknown, may create it again when it is settled.
//
// It is no error if there is no such execution, so after any other error Delete may be called
// again. Errors: [ErrInvalid], [ErrConflict], [ErrRolledBack], [ErrOutcomeUnknown],
// [ErrUnavailable], [ErrClosed], an engine's [engine.StatementError], the context's.
func (s *Store) Delete(ctx context.Context, e *Execution) error { return s.delete(ctx, e, false) }

func (s *Store) delete(ctx context.Context, e *Execution, sparesFailedJobs bool) error {
	if e == nil {
		return &InvalidError{Field: "Execution", Reason: "is nil"}
	}
	if err := s.limits.name("Execution.ID", e.ID); err != nil {
		return err
	}
	if e.Version < 1 {
		return &InvalidError{Field: "Execution.Version", Reason: "is less than 1"}
	}
	if gone, err := cleanup.Delete(ctx, s.tables(), victimOf(e, sparesFailedJobs)); gone || err != nil {
		return err
	}
	rows, err := s.look(ctx, []string{e.ID})
	if err != nil {
		return fmt.Errorf("delete execution %q: %w", e.ID, err)
	}
	row, there := rows[e.ID]
	switch {
	case !there:
		return nil
	case row.back != nil:
		return row.back
	}
	return &ConflictError{ID: e.ID, Expected: e.Version, Found: row.version, token: row.token}
}

// Purge removes finished executions, as [Store.Delete] does, and returns how many. It takes
// those that q selects, the oldest first, and no more than q.Limit, 100 by default. Call it
// again until it returns 0:
//
//	old := store.ListQuery{DefinitionID: "order", Status: []store.Status{store.StatusDone}, FinishedBefore: time.Now().AddDate(0, 0, -30)}
//	for {
//		if n, err := st.Purge(ctx, old, 0); n == 0 {
//			return err
//		}
//	}
//
// Such a loop hardly holds up commits: it works in small transactions, and rests after each.
// share is the part of the time that it may keep the database busy, 0.1 if it is 0, and 1 at
// most. Each call goes through the due events of the definitions concerned, so beside a large
// backlog give it a large Limit. FinishedBefore is required. An execution stays if nothing says when it finished.
// Parked events other than timers stay in the inbox, since nobody has decided about them yet, and the keys of
// [Store.PrepareSendOnce] last, since their senders may still repeat; so do replies, until they
// expire. An execution that a fleet may start again stays while an event waits for it, and so does
// one with a parked request to cancel. The earlier jobs of an id go with its execution, but those that have failed
// stay unless q selects [StatusFailed] too.
//
// If the database refuses to remove an execution, the others go all the same. The error names
// it, and the number is still right. Other errors are as for [Store.Delete].
func (s *Store) Purge(ctx context.Context, q ListQuery, share float64) (int, error) {
	if q.FinishedBefore.IsZero() {
		return 0, &InvalidError{Field: "FinishedBefore", Reason: "is the zero time"}
	}
	if !(share >= 0 && share <= 1) {
		return 0, &InvalidError{Field: "share", Reason: "is not within 0 to 1"}
	}
	share = cmp.Or(share, 0.1)
	sparesFailedJobs := q.Status != nil && !slices.Contains(q.Status, StatusFailed)
	var refused []error
	for {
		page, rows, err := s.list(ctx, q)
		if err != nil {
			return 0, errors.Join(append(refused, err)...)
		}
		victims := make([]*cleanup.Victim, len(page.Items))
		for i, it := range page.Items {
			victims[i] = &cleanup.Victim{ID: it.ID, Definition: it.DefinitionID, Version: it.Version, Token: &rows.tokens[i], SparesFailedJobs: sparesFailedJobs}
		}
		n, err := s.purger.Purge(ctx, s.tables(), victims, share, func(_ *cleanup.Victim, err error) { refused = append(refused, err) })
		if n > 0 || err != nil || page.Next == "" {
			return n, errors.Join(append(refused, err)...)
		}
		q.Cursor = page.Next // all were refused: what comes behind them?
	}
}

func victimOf(e *Execution, sparesFailedJobs bool) cleanup.Victim {
	v := cleanup.Victim{ID: e.ID, Version: e.Version, SparesFailedJobs: sparesFailedJobs}
	if e.base.known() {
		v.Token = &e.base.token
	}
	return v
}

// tables lets package cleanup send requests as the store does.
func (s *Store) tables() cleanup.DB {
	return cleanup.DB{Engine: s.eng, Exec: s.exec, Query: func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		return s.query(ctx, Linearizable, stmts)
	}}
}

func (s *Store) choreFailed(err error) {
	if !errors.Is(err, ErrClosed) {
		s.log.Warn("quorate: what earlier sends have left cannot be removed", "error", err)
	}
}

// exec runs statements in one transaction, for as long as a call may take.
func (s *Store) exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeLimit, failure.ErrTimeout)
	defer cancel()
	results, err := s.observe(true, func() ([]engine.Result, error) { return s.eng.Exec(byindex.Mark(ctx), stmts) })
	if err == nil && len(results) != len(stmts) {
		err = &engine.Error{Op: "exec", Outcome: engine.Applied, Reason: engine.ErrProtocol, Err: errors.New("number of results differs from number of statements")}
	}
	return results, err
}

// oldEvents selects the first rows of the ledgers that meet a condition on their time. It may have a parameter.
func (s *Store) oldEvents(condition string) string {
	first := ` FROM processed_events WHERE ` + condition + ` ORDER BY quorate_at LIMIT 200`
	if s.traits.Dialect == engine.PostgreSQL {
		// The condition is tested again, since each partition of a table has the same places.
		return `ctid=ANY(ARRAY(SELECT ctid` + first + `)) AND (` + condition + `) IS TRUE`
	}
	return `(execution_id,event_id) IN (SELECT execution_id,event_id` + first + `)`
}

// ForgetEvents removes events from the ledgers of all executions that were handled before a
// time, and returns how many. An event that is delivered once more after that takes effect
// again, so keep them for longer than any event may be under way. It removes up to 200 in one
// transaction, and rests nine times as long: call it again until it returns 0. After any
// error it may be called again.
//
// The ledger does not say when other services handled an event. Such an
// event counts as handled when ForgetEvents first finds it.
func (s *Store) ForgetEvents(ctx context.Context, before time.Time) (int, error) {
	began := time.Now()
	results, err := s.exec(ctx, []engine.Statement{
		{Name: "forget events", SQL: `DELETE FROM processed_events WHERE ` + s.oldEvents(`quorate_at>0 AND quorate_at<?1`), Args: []engine.Value{engine.Int(bounded(before).UnixMicro())}},
		{Name: "forget events", SQL: `UPDATE processed_events SET quorate_at=? WHERE ` + s.oldEvents(`quorate_at=0`), Args: []engine.Value{engine.Int(time.Now().UnixMicro())}},
	})
	if err != nil {
		return 0, fmt.Errorf("forget events: %w", err)
	}
	n := int(results[0].RowsAffected + results[1].RowsAffected)
	if n > 0 {
		retry.Sleep(ctx, 9*time.Since(began))
	}
	return n, nil
}
