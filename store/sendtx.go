package store

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/quorate/quorate/internal/base/clock"
	"github.com/quorate/quorate/internal/base/ids"
	"github.com/quorate/quorate/internal/base/nature"
	"github.com/quorate/quorate/internal/sql/plan"
	"github.com/quorate/quorate/store/engine"
)

// SendTx adds an event to the inbox within tx, your own transaction on the store's SQLite or
// PostgreSQL database. If key is not empty, and an event of the same kind with that key was sent to the same
// execution in the last 24 hours, SendTx succeeds without adding the event. Older keys are deleted
// when the store sends events in its own transactions.
//
// SendTx fails with [ErrInvalid] or an error from tx. A deadlock error also matches
// [engine.ErrNotApplied]: roll back and retry the transaction.
//
// The event is as durable as tx. The store logs one warning if a SQLite transaction is less durable
// than the store's transactions. Package sqlite shows the right settings.
//
// Passing a connection pool as tx fails with [ErrInvalid], even if the pool is wrapped. This check
// takes an extra statement, unless tx is a [*sql.Tx], embeds one, or comes from postgres.Pgx.
//
// On PostgreSQL, the store wakes a fleet's workers once it sees that tx has ended, or when it is closed.
// If that fails, it logs the failure, and the workers find the event with their next poll. On
// SQLite, this method does not wake workers, because doing so is a write that would have to wait
// for tx. The fleet's SendTx wakes them with an additional asynchronous write.
func (s *Store) SendTx(ctx context.Context, tx engine.Execer, key string, e Send) error {
	return s.sendTx(ctx, tx, key, []Send{e})
}

// SendAllTx is SendTx for any number of events of one definition, without names. It writes none unless all are valid.
func (b bridge) SendAllTx(ctx context.Context, tx engine.Execer, key string, sends []Send) error {
	return b.s.sendTx(ctx, tx, key, sends)
}

// checkTx refuses what cannot be a transaction on the store's database.
func (s *Store) checkTx(tx engine.Execer) error {
	_, isPool := tx.(*sql.DB)
	switch {
	case tx == nil, tx == (*sql.Tx)(nil):
		return &InvalidError{Field: "tx", Reason: "is nil"}
	case isPool:
		return &InvalidError{Field: "tx", Reason: "is a *sql.DB, not a transaction"}
	case nature.IsReplicated(s.traits):
		return &InvalidError{Field: "tx", Reason: "cannot be a transaction on rqlite: use SendStatements or EnqueueStatements"}
	}
	return nil
}

// txMark is what begins a parameter for the application's driver.
func (s *Store) txMark() string {
	if s.traits.Dialect == engine.PostgreSQL {
		return "$"
	}
	return "?"
}

func (s *Store) sendTx(ctx context.Context, tx engine.Execer, key string, sends []Send) error {
	if err := s.checkTx(tx); err != nil {
		return err
	}
	stmts, err := s.sendWithin(key, sends, s.txMark())
	if err != nil || len(sends) == 0 {
		return err
	}
	if err := s.requireTransaction(ctx, tx); err != nil {
		return err
	}
	for _, st := range stmts {
		if err := sendIn(ctx, tx, st); err != nil {
			if len(sends) > 1 {
				return fmt.Errorf("send %d events in a transaction: %w", len(sends), explainDeadlock(err))
			}
			return fmt.Errorf("send to %q in a transaction: %w", sends[0].ExecutionID, explainDeadlock(err))
		}
	}
	s.sentWithin(ctx, tx)
	return nil
}

// sendIn runs a statement that sends events, and runs it again if [plan.SendWithin] asks for that.
func sendIn(ctx context.Context, tx engine.Execer, st engine.Statement) error {
	result, err := tx.ExecContext(ctx, st.SQL, driverArgs(st)...)
	if err != nil || st.Rows == 0 {
		return err
	}
	if stored, err := result.RowsAffected(); err == nil && stored == int64(st.Rows) {
		return nil
	}
	_, err = tx.ExecContext(ctx, st.SQL, driverArgs(st)...)
	return err
}

// driverArgs returns the arguments of a statement for the application's driver.
func driverArgs(st engine.Statement) []any {
	args := make([]any, len(st.Args))
	for i, v := range st.Args {
		if n, ok := v.Int(); ok {
			args[i] = n
		} else if text, ok := v.Text(); ok {
			args[i] = text
		}
	}
	return args
}

// sentWithin follows the statements that have sent events in tx.
func (s *Store) sentWithin(ctx context.Context, tx engine.Execer) {
	if s.traits.Dialect == engine.SQLite {
		s.warnIfLessDurable(ctx, tx)
	} else if n, ok := s.eng.(engine.Notifier); ok {
		s.commitWatch.Sent(n, s.log)
	}
}

func explainDeadlock(err error) error {
	if isDeadlock(err) {
		return fmt.Errorf("%w: roll the transaction back and run it again: %w", engine.ErrNotApplied, err)
	}
	return err
}

// isDeadlock reports whether PostgreSQL has aborted a transaction to end a deadlock. That undoes the earlier statements of
// a send too. The errors of pgx and of lib/pq have this method.
func isDeadlock(err error) bool {
	var server interface{ SQLState() string }
	return errors.As(err, &server) && server.SQLState() == "40P01"
}

// SendStatements is like [Store.SendTx], but returns statements for you to run in a transaction of
// the store's engine. Running them again within 24 hours has no effect, even if key is empty.
func (s *Store) SendStatements(ctx context.Context, key string, e Send) ([]engine.Statement, error) {
	stmts, err := s.sendWithin(cmp.Or(key, ids.Random()), []Send{e}, "?")
	if err != nil {
		return nil, err
	}
	if key != "" && s.traits.Dialect == engine.PostgreSQL {
		stmts = append(stmts, stmts[0]) // The first may only wait for another sender of the key.
	}
	if n, ok := s.eng.(engine.Notifier); ok {
		stmts = append(stmts, n.Notification(InboxChannel))
	}
	return stmts, nil
}

func (s *Store) sendWithin(key string, sends []Send, mark string) (stmts []engine.Statement, _ error) {
	rows, _, err := s.limits.encodeSends(nil, sends)
	if err != nil {
		return nil, err
	}
	if len(rows) > 1 && key == "" {
		return plan.SendAllWithin(rows, s.traits.Dialect, s.sendTables), nil
	}
	now := clock.Now(s.eng)
	writes := make([]*plan.Write, len(rows))
	for i := range rows {
		w := &plan.Write{Kind: plan.KindSend, Plain: &plan.Plain{Sends: rows[i : i+1]}}
		if key != "" {
			w.SetKey(now, sends[i].Event.Kind, key)
		}
		writes[i] = w
	}
	// SQLite has one writer, so the order of the keys does not matter there.
	if len(writes) > 1 && s.traits.Dialect == engine.PostgreSQL {
		return plan.SendAllOnceWithin(writes, s.sendTables), nil
	}
	for _, w := range writes {
		stmts = append(stmts, plan.SendWithin(w, s.traits.Dialect, s.sendTables, mark)...)
	}
	return stmts, nil
}

// findSendTables runs when the store opens, since SendTx must need no connection but that of tx. Behind a pooler, the
// transactions that call it may hold all connections to the server.
func findSendTables(ctx context.Context, eng engine.Engine) (plan.SendTables, error) {
	if eng.Traits().Dialect != engine.PostgreSQL {
		return plan.Unqualified, nil
	}
	var tables plan.SendTables
	results, err := eng.Query(ctx, engine.Linearizable, []engine.Statement{{SQL: plan.FindSendTables}})
	if err != nil {
		return tables, err
	}
	row := results[0].Fields(0, 4)
	tables.Inbox, _ = row[0].Text()
	tables.Sent, _ = row[1].Text()
	tables.Executions, _ = row[2].Text()
	tables.JSON, _ = row[3].Text()
	return tables, nil
}
