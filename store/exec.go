package store

import (
	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Exec adds a SQL statement that writes to your own tables. The statement takes effect exactly once
// if the commit succeeds, and not at all otherwise. Statements run in the order in which they were
// added, and count towards [Limits.MaxCommit] and [Limits.MaxRows].
//
// Create your tables with [engine.Engine.Define] and read them with [engine.Engine.Query], on the
// engine that [Store.Engine] returns.
//
// sql must be a single INSERT, UPDATE, DELETE or WITH statement, without a final RETURNING clause.
// SQLite and rqlite also accept REPLACE, and PostgreSQL accepts MERGE and SELECT. Anything else
// fails the commit with [ErrInvalid]. Every engine accepts the placeholders ?, ?1 and $1, and $2
// always means the second argument, even on SQLite. Use jsonb_exists instead of PostgreSQL's ?
// operator.
//
// If the database rejects a statement, only this commit fails. The error wraps an
// [*engine.StatementError], whose Index counts the calls to Exec from 0. A violation of a deferred
// constraint is attributed to the last statement. A statement that changes no rows is not an error.
//
// The commit is retried outside its batch if a row is locked, a statement times out, or PostgreSQL
// runs out of memory for it.
//
// Do not write to Quorate's tables, and keep the statements fast. SQLite and rqlite have a single
// writer, so a slow statement delays all writes.
//
// # Arguments
//
// Exec accepts the same argument types as database/sql, including driver.Valuer, and copies the
// values. Strings must be UTF-8 without NUL, and numbers must be finite. On PostgreSQL, times,
// durations and bytes behave as they do with pgx. Note these conversions:
//
//   - A [time.Time] becomes text in UTC, such as 2026-03-02T09:00:00.000000000Z. PostgreSQL's types
//     timestamp, date and time receive the wall-clock time in the value's own location.
//   - A [time.Duration] becomes nanoseconds or, on PostgreSQL, an interval. This also applies
//     inside sql.Null and to domains. An interval parameter treats any other number as seconds,
//     even if its type is defined from time.Duration.
//   - A []byte becomes a blob. PostgreSQL also accepts it as text, JSON or uuid. sqlite3.ZeroBlob
//     is rejected, so write zeroblob(?) instead.
//   - Any other slice becomes a PostgreSQL array, as in id=ANY($1), or NULL if it is nil. It may
//     contain strings, numbers, booleans, times, JSON or nil. It is rejected if the parameter is
//     not an array, and on the other engines.
//   - A type with a String method is passed as its underlying value. Unlike pgx, Exec does not call
//     that method for a text column.
//
// Pass JSON as a string or a json.RawMessage.
//
// # On SQLite
//
// The connection has the defaults of github.com/ncruces/go-sqlite3: foreign keys are enforced, and
// double quotes always enclose an identifier. FTS5, R*Tree and Geopoly are built in, but FTS3 and
// FTS4 are not available. Register your own functions, collations and modules with
// sqlite3.AutoExtension before you open the store. Pragmas and functions that you pass only to
// driver.Open do not apply to this connection.
//
// SQLite initially plans each statement without looking at its arguments, so a condition such as
// LIKE ? may scan the table instead of using an index. Once a statement has run slowly, the engine
// plans it with its arguments, which lets SQLite use the index.
//
// # On PostgreSQL
//
// Statements run with the planner settings of the server, role or URL. They are not kept prepared,
// so a change to a column's type takes effect immediately. A commit needs an extra round trip to
// look up parameter types if its arguments include times, durations, bytes, slices or JSON with
// backslashes.
//
// Each commit with statements gets its own transaction, and commits without any are still batched.
// These transactions run concurrently, on up to half of the pool's connections. So a statement that
// reads a row and writes a value based on it needs FOR UPDATE. After a deadlock or serialization
// failure, the transaction is retried. Afterwards, the session's role and settings are reset. A
// statement that calls set_config(…, false) is rejected. Behind a pooler, only the role, search_path and
// a few other settings are restored unless you use postgres.WithSessionSettings, so functions should
// use SET LOCAL there, as for any client of a pooler.
//
// To keep blocked or slow transactions from exhausting the pool, each starts with a lock_timeout of
// about 200 ms and a statement_timeout of about 600 ms. If either may have expired, the transaction
// is rolled back and retried, even if a trigger caught the timeout's error. One that was blocked is
// retried periodically until the lock is free.
//
// A transaction that exceeded the short statement_timeout is retried with your normal timeouts:
// those of the connection string, the role or the database, up to [WithTimeLimit]. Such retries may
// use a quarter of the pool. Each holds its connection and locks its execution's row until it ends.
// A lock_timeout from postgresql.conf applies to the retry only behind a connection pooler.
//
// The transaction does not call pg_notify, because that would serialize the commits. Other
// processes learn of its events within about 10 ms.
//
// # Shared transactions on PostgreSQL
//
// The rest of this comment applies with postgres.WithSharedTransactions, which batches commits with
// statements too. To prevent deadlocks, batches with statements from several executions run one at
// a time.
//
// A commit's statements behave as if they had their own transaction, even if their functions and
// triggers change the session. Deferred triggers fire after the commit's last statement, with the
// commit's settings. Then its temporary tables are dropped, and its role and settings are reset,
// including session-level settings. Quorate's timeouts do not affect results: if a trigger may have
// caught a timeout error, the statements are rolled back and run again.
//
// The commits in one batch do share the following:
//
//   - The transaction's id and time, as returned by pg_current_xact_id() and now().
//   - Notifications. Those with the same channel and payload are delivered once.
//   - Locks, including those of pg_advisory_xact_lock. They are held until the batch ends.
//
// As in a pgx pool, locks from pg_advisory_lock and values of currval remain on the connection, and
// affect later commits. Such a lock also survives a rollback, and can then block the repeated
// statements, so use pg_advisory_xact_lock instead. For the same reasons, your functions should not
// use PREPARE or cursors declared WITH HOLD.
//
// A commit gets its own transaction if one of its statements calls set_config(…, true) directly.
// Use this if an audit trigger identifies users by transaction id.
//
// Every commit with statements gets its own transaction behind a pooler or proxy, with a login
// trigger, or with an AfterConnect hook that runs SQL. Its session-level settings then remain on
// the connection. postgres.WithSessionSettings restores both batching and the reset of settings.
//
// # Deferrable constraints in shared transactions
//
// Deferred keys normally add no cost. In the following cases, the statements are rolled back and
// run again in their own transaction. The result is the same as with pgx, but takes much longer.
//
//   - A commit fails a deferred check, creates a deferred trigger, or fires a deferred trigger that
//     writes to a table with a deferrable key or trigger.
//   - More than 500 tables have deferrable keys or triggers. This affects commits that write to a
//     table with such a trigger, and briefly other commits on the same connection.
//   - More than 500 tables have deferrable triggers, or any table has one while track_counts is
//     off. This affects all commits with statements.
//
// Commits with statements are not batched at all if the database has deferred constraints and also
// more than 100 constraints that are DEFERRABLE INITIALLY IMMEDIATE. A single constraint of the
// second kind has the same effect if it shares its name with a deferred constraint in its schema,
// or if Quorate's role lacks USAGE on that schema.
//
// A deferrable key or trigger that a migration adds applies from the next commit. Quorate can take
// up to a minute to notice a change if a migration alters or renames such a constraint, if two
// migrations overlap, or if the default isolation level is above READ COMMITTED. Until then, the
// constraint may be checked earlier or later than with pgx, which is logged afterwards. To avoid
// this, stop the workers during such a migration.
func (c *Commit) Exec(sql string, args ...any) {
	c.statements = append(c.statements, appsql.New(sql, args))
}

// addStatements encodes the application's statements, and returns their size.
func (w *Write) addStatements(c *Commit, traits *engine.Traits) (size int, err error) {
	for i := range c.statements {
		st, err := c.statements[i].Encode(traits)
		if err != nil {
			return 0, err
		}
		w.encoded.Statements = append(w.encoded.Statements, st)
		w.callsSetConfig = w.callsSetConfig || traits.Dialect == engine.PostgreSQL && appsql.Configures(st.SQL)
		size += len(st.SQL)
		for _, v := range st.Args {
			size += v.Size()
		}
	}
	w.needsOwnTransaction = c.needsOwnTransaction(traits)
	if w.needsOwnTransaction {
		w.encoded.Statements[0].Name = appsql.OwnName
	}
	return size, nil
}

func callsSetConfig(w *Write) bool { return w.callsSetConfig }

func hasStatements(w *Write) bool { return w.encoded.HasStatements() }
