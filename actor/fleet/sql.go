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

// Exec writes to the application's own tables when this step is stored, exactly once: see
// [store.Commit.Exec] for what sql and args may be. The handler itself does not see the write, the
// execution's next one does. If the database refuses it, the attempt has failed; an invalid statement
// is a [Permanent] error.
//
// A commit that is repeated because a row is locked, or because it was too slow for its batch, uses up no attempt.
func (s step) Exec(sql string, args ...any) { s.to.Exec(sql, args...) }

// WithOwnTransaction gives each step with SQL a real transaction, so that its statements mean what they mean in pgx. By
// default the steps of many executions share one, which is several times as fast, but has one id, one now() and one end.
// It covers [Exec], [Step.Exec] and a workflow's Exec. Steps without SQL still share batches. For [Open], [New], [Define],
// [Job] and workflows.
//
// The transaction stores the step too, so the statements still take effect exactly once, after the code has returned.
// A workflow's calls of Exec that go into one commit share it.
//
// # On PostgreSQL
//
// These transactions run side by side, on up to half of the pool's connections. The others are left for leases, sends
// and steps without SQL. So the steps meet each other as an application's transactions do: a statement that reads a row
// and writes what it has read needs FOR UPDATE. A transaction that loses a deadlock, or fails to serialize, is repeated
// without its code.
//
// A step that waits for a lock, or takes long, must not keep a connection that others need. So its transaction begins with
// limits like a batch, as lock_timeout and statement_timeout: about 200 ms for a lock, and 600 ms for a statement. If
// one may have struck, even where a trigger has caught its error, the transaction is undone and repeated without its code.
// It then looks from time to time whether the lock is free. A slow one runs on a quarter of the pool, with the timeouts of
// the connection string, the role or the database, up to [store.WithTimeLimit]. It keeps its connection and its
// execution's row meanwhile, also if it meets a lock. Only behind a pooler does it get a lock_timeout from postgresql.conf.
//
// The transaction has no pg_notify, which would make it commit in turn with all others. Other processes hear of its events
// as they do after [Fleet.SendTx], within about 10 ms. Afterwards the session is reset as after a batch: see [store.Commit.Exec].
//
// # On SQLite and rqlite
//
// Each step's deferred foreign keys are checked at its own end. These engines have one writer, so the transactions follow
// each other, each with its own flush. Other writes wait for no more than those under way.
func WithOwnTransaction() Option {
	return func(o *options) {
		o.at(ofFleet|ofDefinition|ofPeriodic, "WithOwnTransaction", true)
		o.ownTransaction = true
	}
}

// SendTx is [Fleet.Send] within a transaction of the application on the fleet's database: the event
// is sent if, and only if, tx commits. tx is a *sql.Tx, or postgres.Pgx of a pgx.Tx; for rqlite see
// [Fleet.SendStatements]. [Try] has no effect. Roll tx back after an error: see [store.Store.SendTx].
//
// A pool, or a connection with no open transaction, is refused with [store.ErrInvalid]. SendTx has to ask the database about
// that, unless tx is a *sql.Tx, embeds one or comes from postgres.Pgx. On SQLite it asks with VACUUM INTO NULL, which fails by
// design and changes nothing.
//
// A key of [Once] counts for Send and SendTx alike, and a rollback leaves it unused.
//
// # On PostgreSQL
//
// The connection of tx needs no search path. The event counts as sent at the commit, so events that others commit meanwhile may
// be handled first. A Cancel or Terminate that is stored before the commit leaves the event alone.
//
// A Send with the same Once key waits for tx, and holds up its process's later sends to that execution. Two transactions that
// use the same keys in different orders can deadlock, as with rows, and PostgreSQL then aborts one. If it does so in a send,
// the error matches [engine.ErrNotApplied]: roll back, and run the transaction again.
//
// Transactions that call pg_notify commit one after the other, each with its own flush. So SendTx puts none into tx. Instead
// this process polls every 10 ms for transactions that have ended, and then notifies the workers. It does so whether or not
// it runs any workers itself, but only once SendTx has been called.
//
// That takes up to 100 polls and 100 notifications a second, however many events there are, and each takes a transaction id.
// None waits for the disk, but a notification waits for a synchronous standby.
//
// The workers hear of the commit later in these cases:
//
//   - A transaction that was open at the last SendTx stays open. The pause between polls grows to a fiftieth of the time since
//     that call, and they end after a minute.
//   - The commit comes after that minute, or the process exits without [Fleet.Close], which notifies. The workers then find the
//     event at their next poll, within 2 s.
//   - The workers are behind a pooler in transaction mode. They get no notifications, and find the event within 0.5 s.
//
// Under REPEATABLE READ or SERIALIZABLE, the send fails with SQLSTATE 40001 if another transaction has used its Once key
// since the snapshot of tx. Run the transaction again, and the key counts as used.
func (f *Fleet) SendTx(ctx context.Context, tx engine.Execer, definition, id, kind string, data any, opts ...SendOption) error {
	s, err := f.newSending(ctx, definition, id, kind, data, opts)
	if err != nil {
		return err
	}
	return f.sendTx(ctx, tx, s.once, []store.Send{s.Send})
}

func (f *Fleet) sendTx(ctx context.Context, tx engine.Execer, once string, sends []store.Send) error {
	for i := range sends {
		f.process.AskForTransaction(&sends[i].Event)
	}
	if err := hidden.Of(f.store.Sync()).SendAllTx(ctx, tx, once, sends); err != nil {
		return err
	}
	f.nudgeAfterTx(ctx, once)
	return nil
}

// SendStatements returns statements that send an event as [Fleet.Send] does, to be run with the
// application's own in one [engine.Engine.Exec]. Running them again within 24 hours sends nothing. Whether the
// application's own may be repeated after an unknown outcome is up to it. On PostgreSQL they end with pg_notify.
func (f *Fleet) SendStatements(ctx context.Context, definition, id, kind string, data any, opts ...SendOption) ([]engine.Statement, error) {
	s, err := f.newSending(ctx, definition, id, kind, data, opts)
	if err != nil {
		return nil, err
	}
	f.process.AskForTransaction(&s.Event)
	stmts, err := f.store.Sync().SendStatements(ctx, s.once, s.Send)
	if err == nil && f.isNudgeDue() {
		f.nudge(ctx)
	}
	return stmts, err
}

// SendTx sends the event within a transaction of the application: see [Fleet.SendTx].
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

// SendAllTx is [Method.SendTx] for many ids and payloads, such as maps.All returns, in their order. It writes none unless all
// are valid. The options apply to each. They share statements, unless there is [Once] on SQLite.
//
// It sorts the Once keys of each 64 MiB of events, so two calls below that size do not deadlock each other.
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
