package workspace

import (
	"context"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/enginectx"
	"github.com/quorate/quorate/internal/base/failure"
	"github.com/quorate/quorate/internal/base/heldup"
	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/store/engine"
)

// A transaction is a buffer of writes, laid over what it reads. Where the engine is an engine.Transactor, the
// workspace's row is locked before the function runs. Elsewhere the commit is refused if the function's snapshot has
// changed. A commit whose answer was lost is first looked up by its token.
//
// The workspace's row has two counters. Transactions move its revision, and depend on it. Everything that appends
// moves the end of the log, but a transaction depends on that only if its function has seen it. Positions and times
// are given when a write lands, so a transaction can append behind whatever was appended meanwhile.

// Transact runs fn in a transaction on one workspace, and commits if fn returns nil. The writes are
// atomic, and nothing that fn has read changes before the commit. If fn returns an error or panics,
// the transaction is rolled back. Its error is returned unchanged. Do not act on fn's results until
// Transact has returned nil.
//
// The transactions of one workspace run one at a time and, within a process, in the order in which
// they started. On SQLite, only one transaction runs across all workspaces.
//
// Inside fn, use only tx. Writing through the store with fn's context fails with [ErrNested]. Do
// not wait for other reads or writes on the same engine either, because the transaction holds a
// connection on PostgreSQL, and the write lock on SQLite.
//
// If ctx ends before the commit is sent, nothing is applied. Transact can fail with [ErrInvalid],
// [ErrConflict], [ErrErased], [ErrUnavailable], [ErrClosed], an [engine.StatementError], the
// context's error, or an [*UnknownError] for [Store.Resolve].
//
// # On rqlite
//
// rqlite has no interactive transactions, so fn runs on a snapshot, and runs again after a
// conflicting write. It must therefore read its inputs through tx, have no external side effects,
// and reassign any outer variables in each run.
//
// An append conflicts only with a transaction that has observed the end of the log: through
// [Tx.HeadSeq], a [Tx.Read] that returned fewer events than its limit, or a lookup of a missing
// event. A consumer that reads only events that it knows to exist never conflicts with publishers.
// After two conflicts, a transaction blocks other writers while it runs, so it makes progress
// however long fn takes. They go on 5 s after its process has died or ctx has ended.
//
// # On PostgreSQL
//
// Appends to the workspace wait while fn runs. The server aborts the transaction if the process is
// frozen for 10 to 15 s, and its writes then fail. A transaction without writes returns what it read
// before the freeze.
func (s *Store) Transact(ctx context.Context, ref Ref, fn func(ctx context.Context, tx *Tx) error) error {
	if err := ref.check(); err != nil {
		return err
	}
	if fn == nil {
		return invalid("function", "is nil")
	}
	if err := s.Outside(ctx); err != nil {
		return err
	}
	next, err := s.queues.Enter(ctx, ref)
	if err != nil {
		return &engine.Error{Op: "transact", Outcome: engine.NotApplied, Err: failure.WithTrouble(s.eng, err)}
	}
	defer next()
	if s.tr != nil {
		return s.locked(ctx, ref, fn)
	}
	return s.optimistic(ctx, ref, fn)
}

// call runs fn once on t and returns the error that ends the transaction.
func (s *Store) call(ctx context.Context, t *Tx, fn func(context.Context, *Tx) error) error {
	defer func() { t.done = true }()
	err := fn(context.WithValue(ctx, within{s}, true), t)
	if err == nil && t.failed != nil {
		err = wrap(t.ref, t.failed)
	}
	return err
}

func wrap(ref Ref, err error) error { return fmt.Errorf("transact on workspace %v: %w", ref, err) }

// locked runs a transaction where the engine has interactive ones: the workspace's row is
// locked from before the first read to the end.
func (s *Store) locked(ctx context.Context, ref Ref, fn func(context.Context, *Tx) error) error {
	tx, base, err := s.lockUnheld(ctx, ref)
	if err != nil {
		return wrap(ref, err)
	}
	defer tx.Rollback()
	t := newTx(s, ref, base)
	t.fetch = tx.Exec
	if err := s.call(ctx, t, fn); err != nil || !t.dirty() {
		return err
	}
	c := t.commit(true)
	s.statistics.Wrote(len(c.stmts) + c.events)
	results, err := tx.Exec(enginectx.ByIndex.Mark(ctx), c.stmts)
	if err == nil && len(results) != len(c.stmts) {
		err = errResults("exec", engine.NotApplied)
	}
	if err != nil {
		return wrap(ref, err)
	}
	err = tx.Commit(ctx)
	if err != nil && engine.OutcomeOf(err) == engine.Unknown {
		s.stats.unknown.Add(1)
		err = s.settle(ctx, c, err)
	}
	if err != nil && engine.OutcomeOf(err) != engine.Applied {
		return wrap(ref, err)
	}
	s.announce(c, results)
	return nil
}

// lockUnheld locks the workspace's row once no consumer or erasure has a hold on it.
func (s *Store) lockUnheld(ctx context.Context, ref Ref) (engine.Tx, snapshot, error) {
	for {
		tx, results, err := s.lock(ctx, ref)
		if err != nil {
			return nil, snapshot{}, err
		}
		row, err := rowOf(results[1:])
		if err == nil && !row.isErasing() && !s.holds.isHeld(row) {
			return tx, row, nil
		}
		tx.Rollback()
		if err == nil {
			_, _, err = s.begin(ctx, ref, &holder{}, 0)
		}
		if err != nil {
			return nil, snapshot{}, err
		}
	}
}

// lock begins a transaction that holds the workspace's row, and reads that. It does not keep a
// connection for as long as another transaction has the row.
func (s *Store) lock(ctx context.Context, ref Ref) (engine.Tx, []engine.Result, error) {
	for stage := (heldup.Stage{State: heldup.First}); ; {
		tx, err := s.tr.Begin(heldup.With(ctx, stage, nil))
		if err != nil {
			return nil, nil, err
		}
		results, err := tx.Exec(enginectx.ByIndex.Mark(ctx), []engine.Statement{{SQL: sqlLock, Args: args(ref)}, {SQL: sqlRow, Args: args(ref)}})
		if err == nil {
			return tx, results, nil
		}
		tx.Rollback()
		if !errors.Is(err, engine.ErrLocked) {
			return nil, nil, err
		}
		stage = stage.AfterIsolation(err)
	}
}

// optimistic runs a transaction where the engine has no interactive ones.
func (s *Store) optimistic(ctx context.Context, ref Ref, fn func(context.Context, *Tx) error) error {
	var h holder
	defer s.release(ctx, ref, &h)
	pause := retry.Pauses()
	for run := 1; ; run++ {
		base, _, err := s.begin(ctx, ref, &h, run-1)
		if err != nil {
			return wrap(ref, err)
		}
		done, err := s.attempt(ctx, ref, base, &h, fn)
		if done || err != nil {
			return err
		}
		s.stats.reruns.Add(1)
		if run >= s.attempts {
			s.stats.conflicts.Add(1)
			return &ConflictError{Ref: ref, Attempts: run}
		}
		if run > conflictsBeforeHold { // others were held back, so fn takes long or a node lags
			s.release(ctx, ref, &h)
			retry.Sleep(ctx, pause.NextBackOff())
		}
	}
}

// attempt runs fn on a snapshot and commits. It returns false and no error if another write
// came first.
//
// The workspace's row was read linearizably, and every later read is checked to be of the
// same revision. So what fn has seen was true at one moment after Transact began, which is
// enough for a transaction that writes nothing.
func (s *Store) attempt(ctx context.Context, ref Ref, base snapshot, h *holder, fn func(context.Context, *Tx) error) (done bool, err error) {
	defer s.keep(ctx, ref, h.own)()
	moved := false
	t := newTx(s, ref, base)
	t.fetch = func(ctx context.Context, stmts []engine.Statement) ([]engine.Result, error) {
		results, err := s.queryAny(ctx, engine.Weak, append([]engine.Statement{{SQL: sqlRow, Args: args(ref)}}, stmts...)...)
		if err != nil {
			return nil, err
		}
		now, err := rowOf(results)
		if err != nil {
			return nil, err
		}
		lags := now.seq < base.seq // a node that lags may show less of the log
		endMoved := t.sawEnd && now.seq != base.seq
		moved = now.revision != base.revision || lags || endMoved
		if moved {
			return nil, errMoved
		}
		return results[1:], nil
	}
	err = s.call(ctx, t, fn)
	h.sparesAppends = h.sparesAppends && !t.sawEnd
	switch {
	case moved:
		return false, nil
	case err != nil:
		return false, err
	case !t.dirty():
		return true, nil
	}
	won, err := s.land(ctx, t.commit(false))
	if err != nil {
		return false, wrap(ref, err)
	}
	if won {
		h.own = "" // the commit has removed it
	}
	return won, nil
}

// errMoved ends a run whose snapshot is gone. fn sees it, the caller never does.
var errMoved = &engine.Error{Op: "read", Outcome: engine.NotApplied, Err: fmt.Errorf("the workspace has moved on: %w", ErrConflict)}
