package fleet

import (
	"context"
	"fmt"
	"iter"
	"time"

	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

// Exec adds an SQL statement on your own tables to this step's commit, so that it takes effect exactly once.
// The statement runs after the handler returns, so the handler cannot see its effect, but the execution's
// next handler can. See [store.Commit.Exec] for the allowed statements and arguments.
//
// If the database rejects the statement, the attempt fails and is retried. A statement that is not allowed is
// a [Permanent] error. If the commit has to be repeated because a row is locked or the statement was too slow
// for its batch, no attempt is used up.
func (s step) Exec(sql string, args ...any) { s.to.Exec(sql, args...) }

// WithOwnTransaction gives each job, handler or workflow step a separate database transaction if its commit includes
// SQL statements. That is the default on PostgreSQL, unless you use postgres.WithSharedTransactions. Otherwise the
// commits of many executions are batched into one transaction, which is several times faster.
//
// WithOwnTransaction applies to statements from [Exec], [Step.Exec] and a workflow's Exec. Commits without SQL
// statements are still batched. Pass the option to [Open], [New], [Define], [Job], [Periodic] or flow.Define.
//
// The separate transaction that runs your statements also stores the work's result, so the statements still take
// effect exactly once, after your function has returned. A workflow's Exec calls that belong to one commit share one
// transaction.
//
// [store.Commit.Exec] describes these transactions on PostgreSQL.
//
// # On SQLite and rqlite
//
// Deferred foreign keys are checked at the end of each separate transaction. These databases have a single
// writer, so the transactions run one after another, each with its own disk flush. Other writes wait only for
// the transactions that are already in progress.
func WithOwnTransaction() Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofPeriodic, "WithOwnTransaction", true)
		o.ownTransaction = true
	}
}

// SendTx is like [Fleet.Send], but runs in your own transaction on the fleet's database. The event is sent if
// and only if tx commits. To start a job or workflow in a transaction, use [Method.EnqueueTx].
//
// tx is a *sql.Tx, or a pgx.Tx wrapped with postgres.Pgx. For rqlite, use [Fleet.SendStatements]. Roll tx
// back if SendTx returns an error (see [store.Store.SendTx]). The [Try] option has no effect.
//
// If tx is a pool, or a connection without an open transaction, SendTx fails with [store.ErrInvalid]. That check
// costs a query, unless tx is a *sql.Tx, embeds one, or comes from postgres.Pgx. On SQLite the query is VACUUM INTO
// NULL, which is meant to fail and changes nothing.
//
// Send and SendTx share their [Once] keys. If tx rolls back, the key remains unused.
//
// # On PostgreSQL
//
// The connection of tx does not need Quorate's schema on its search path. The event counts as sent when tx
// commits, so events that other senders commit earlier may be handled first. A Cancel or Terminate that is
// stored before tx commits does not affect the event.
//
// If a Send uses the same Once key as an uncommitted SendTx, it waits for tx to end. Later sends from that process
// to the same execution wait behind it. Two transactions that use the same keys in different orders can deadlock,
// and PostgreSQL then aborts one of them. If that happens in SendTx, the error matches [engine.ErrNotApplied]. Roll
// back and retry the transaction.
//
// SendTx does not call pg_notify in tx, because transactions that notify commit one at a time, each with its
// own disk flush. Instead, the sending process polls every 10 ms for finished transactions and then notifies
// the workers. Polling starts only when SendTx is called, and does not require [Fleet.Run].
//
// Polling for the commits of SendTx costs up to 100 queries and 100 notifications per second, regardless of the
// number of events, and each query or notification consumes a transaction id. None of them waits for a disk flush,
// but a notification does wait for a synchronous standby.
//
// Workers take longer to notice an event from SendTx in these cases:
//
//   - If a transaction stays open for long, the sender checks for its commit less often. The interval grows to a
//     fiftieth of the time since the last SendTx, and the checks stop after a minute.
//   - If the transaction commits after the sender has stopped checking, or the sender exits without calling
//     [Fleet.Close], workers are not notified. They find the event at their next poll, within 2 s.
//   - If the workers connect through a pooler in transaction mode, they receive no notifications, and find the event
//     within 0.5 s.
//
// Under REPEATABLE READ or SERIALIZABLE, SendTx fails with SQLSTATE 40001 if another transaction has used the
// same Once key since tx took its snapshot. Retry the transaction, and the send is then treated as a
// duplicate.
func (f *Fleet) SendTx(ctx context.Context, tx engine.Execer, definition, id, kind string, data any, opts ...SendOption) error {
	s, err := f.newSending(ctx, definition, id, kind, data, opts)
	if err != nil {
		return err
	}
	return f.sendTx(ctx, tx, s.once, []store.Send{s.Send})
}

func (f *Fleet) sendTx(ctx context.Context, tx engine.Execer, once string, sends []store.Send) error {
	for i := range sends {
		holdKey(&sends[i], once)
		f.process.AskForTransaction(&sends[i].Event)
	}
	if err := hidden.Of(f.store.Sync()).SendAllTx(ctx, tx, once, sends); err != nil {
		return err
	}
	f.nudgeAfterTx(ctx, once)
	return nil
}

// SendStatements returns SQL statements that send an event like [Fleet.Send]. Run them together with your own
// statements in one [engine.Engine.Exec] to make both atomic. This is the alternative to [Fleet.SendTx] on
// rqlite, which has no interactive transactions.
//
// Running the returned statements again within 24 hours does not send a second event. If you repeat the
// request after an unknown outcome, your own statements must be safe to repeat too. On PostgreSQL, the
// returned statements end with pg_notify.
func (f *Fleet) SendStatements(ctx context.Context, definition, id, kind string, data any, opts ...SendOption) ([]engine.Statement, error) {
	s, err := f.newSending(ctx, definition, id, kind, data, opts)
	if err != nil {
		return nil, err
	}
	holdKey(&s.Send, s.once)
	f.process.AskForTransaction(&s.Event)
	stmts, err := f.store.Sync().SendStatements(ctx, s.once, s.Send)
	if err == nil && f.isNudgeDue() {
		f.nudge(ctx)
	}
	return stmts, err
}

// SendTx is like [Method.Send], but runs in your own transaction (see [Fleet.SendTx]). To start a job or
// workflow without choosing its id, use [Method.EnqueueTx].
func (m *Method[In, Out]) SendTx(ctx context.Context, tx engine.Execer, id string, in In, opts ...SendOption) error {
	return hidden.Of(&m.addressed).sendTx(ctx, tx, id, in, opts)
}

func (a *address) sendTx(ctx context.Context, tx engine.Execer, id string, in any, opts []SendOption) error {
	s, err := a.newSending(ctx, id, in, opts)
	if err != nil {
		return err
	}
	return a.Fleet.sendTx(ctx, tx, s.once, []store.Send{s.Send})
}

// SendAllTx is like [Method.SendTx], but sends an event for each id and payload that the iterator yields, in order.
// If any of them is invalid, nothing is written. The options apply to every event. The events are inserted in bulk,
// except when [Once] is used on SQLite.
//
// To avoid deadlocks, SendAllTx writes [Once] keys in sorted order. It sorts 64 MiB of events at a time, so two
// concurrent calls below that size cannot deadlock with each other.
func (m *Method[In, Out]) SendAllTx(ctx context.Context, tx engine.Execer, all iter.Seq2[string, In], opts ...SendOption) (err error) {
	untyped := func(yield func(string, any) bool) {
		all(func(id string, in In) bool { return yield(id, in) })
	}
	return hidden.Of(&m.addressed).sendAllTx(ctx, tx, untyped, opts)
}

func (a *address) sendAllTx(ctx context.Context, tx engine.Execer, all iter.Seq2[string, any], opts []SendOption) (err error) {
	var s sending
	var sends []store.Send
	for id, in := range all {
		if s, err = a.newSending(ctx, id, in, opts); err != nil {
			return fmt.Errorf("send to %.100q: %w", id, err)
		}
		sends = append(sends, s.Send)
	}
	return a.Fleet.sendTx(ctx, tx, s.once, sends)
}

// SendStatements returns statements that send the event: see [Fleet.SendStatements].
func (m *Method[In, Out]) SendStatements(ctx context.Context, id string, in In, opts ...SendOption) ([]engine.Statement, error) {
	return hidden.Of(&m.addressed).sendStatements(ctx, id, in, opts)
}

func (a *address) sendStatements(ctx context.Context, id string, in any, opts []SendOption) ([]engine.Statement, error) {
	data, err := packPayload(in)
	if err != nil {
		return nil, err
	}
	return a.Fleet.SendStatements(ctx, a.Definition, id, a.Kind, data, opts...)
}

// nudge sends no events, which still wakes the fleets and removes expired keys. It may fail: fleets
// also poll, and the next one removes the keys.
func (f *Fleet) nudge(ctx context.Context) { f.store.Try().Send(context.WithoutCancel(ctx)) }

// isNudgeDue reports true once a minute.
func (f *Fleet) isNudgeDue() bool {
	minute := time.Now().Unix() / 60
	return f.nudged.Swap(minute) != minute
}
