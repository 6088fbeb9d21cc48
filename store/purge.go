package store

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// Purge deletes the finished executions that q selects, oldest first, and returns how many it
// deleted. q.FinishedBefore is required. One call deletes at most q.Limit executions, 100 by
// default, so repeat it until it returns 0:
//
//	old := store.ListQuery{DefinitionID: "order", Status: []store.Status{store.StatusDone}, FinishedBefore: time.Now().AddDate(0, 0, -30)}
//	for {
//		if n, err := st.Purge(ctx, old, 0); n == 0 {
//			return err
//		}
//	}
//
// To avoid delaying commits, Purge uses small transactions and pauses after each. share is the
// fraction of time for which it may keep the database busy, at most 1. Zero means 0.1. Each call
// scans the due events of the affected definitions, so use a large Limit if they have a large
// backlog.
//
// Purge deletes the same data as [Store.Delete], but keeps:
//
//   - executions whose finish time is unknown;
//   - executions with a cancellation request that is parked (has become a dead letter);
//   - executions with a waiting event that may restart them, for example under fleet.WithReuse;
//   - parked events, because they await an operator's decision (parked timers are deleted);
//   - unexpired replies (see [Reply]) and deduplication keys (see [Store.PrepareSendOnce]), because
//     senders may still retry;
//   - the records of failed jobs that ran earlier under the same id, unless q also selects
//     [StatusFailed].
//
// If the database refuses to delete one execution, Purge still deletes and counts the others, and
// the error names that execution. Other errors are those of any write.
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
		page, err := s.list(ctx, q)
		if err != nil {
			return 0, errors.Join(append(refused, err)...)
		}
		now := clock.Now(s.eng)
		victims := make([]*cleanup.Victim, len(page.Items))
		for i, it := range page.Items {
			victims[i] = &cleanup.Victim{ID: it.ID, Definition: it.DefinitionID, Version: it.Version, Token: &page.tokens[i], SparesFailedJobs: sparesFailedJobs}
			if created := it.CreatedAt.UnixMicro(); plan.IsYoung(created, now) {
				victims[i].Receipt = plan.DeletionToken(it.ID, created, now)
			}
		}
		n, err := s.purger.Purge(ctx, s.tables(), victims, share, func(_ *cleanup.Victim, err error) { refused = append(refused, err) })
		if n > 0 || err != nil || page.Next == "" {
			return n, errors.Join(append(refused, err)...)
		}
		q.Cursor = page.Next // all were refused: what comes behind them?
	}
}

// tables lets package cleanup send requests as the store does.
func (s *Store) tables() cleanup.DB {
	return cleanup.DB{Engine: s.eng, SweptUpTo: &s.sweptUpTo, Exec: s.exec, Query: func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		return s.query(ctx, Linearizable, stmts)
	}}
}

func (s *Store) choreFailed(err error) {
	if !errors.Is(err, ErrClosed) {
		s.log.Warn("quorate: failed to delete expired send tokens and keys; a later cleanup will delete them", "error", err)
	}
}

// exec runs statements in one transaction, for as long as a call may take.
func (s *Store) exec(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, s.timeLimit, failure.ErrTimeout)
	defer cancel()
	results, err := s.observe(true, func() ([]engine.Result, error) { return s.eng.Exec(enginectx.ByIndex.Mark(ctx), stmts) })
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

// ForgetEvents deletes the event ids that [Commit.ProcessedEvent] recorded before the given time,
// across all executions. A forgotten event takes effect again if it is redelivered, so keep ids for
// longer than any delivery can take.
//
// One call deletes up to 200 ids in a transaction, pauses for nine times as long as that took, and
// returns the number of rows that it changed. Repeat it until it returns 0. It is safe to retry
// after any error.
//
// Ids that other services recorded have no timestamp. ForgetEvents gives them the current time when
// it first finds them, and includes them in its count.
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
