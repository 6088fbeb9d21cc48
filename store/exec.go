package store

import (
	"slices"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Exec adds a write to the application's own tables. It takes effect once if the commit wins, and
// not at all otherwise. Statements run in the order given, and count towards the commit's MaxCommit and MaxRows.
//
// sql is one INSERT, UPDATE, DELETE or WITH, without a final RETURNING. SQLite and rqlite also take REPLACE, and PostgreSQL
// MERGE and SELECT. Anything else fails the commit with [ErrInvalid]. The parameters are ?, ?1 or $1 on every engine, and $2
// is always the second argument, also on SQLite. Write jsonb_exists for PostgreSQL's operator ?.
//
// If the database refuses a statement, this commit alone fails, with an [*engine.StatementError] whose Index counts the calls
// of Exec from 0. A deferred constraint that fails is reported for the last statement. Changing no row is no error.
//
// The commit is retried outside its batch if a row is locked, a statement times out, or PostgreSQL lacks the memory for it.
//
// Leave Quorate's own tables alone, and keep the statements quick. SQLite and rqlite have one writer, so all writes wait
// for a slow one.
//
// # Arguments
//
// The arguments are those of database/sql, including a driver.Valuer, and are copied. Text is UTF-8 without NUL, and numbers
// are finite. PostgreSQL takes times, durations and bytes as it does from pgx. Some need care:
//
//   - A [time.Time] is text in UTC, such as 2026-03-02T09:00:00.000000000Z. PostgreSQL's timestamp, date and time get the wall
//     clock of its own zone.
//   - A [time.Duration] is nanoseconds, or an interval on PostgreSQL, also inside sql.Null or for a domain. An interval takes any
//     other number as seconds, even of a type that is defined from time.Duration.
//   - A []byte is a blob. PostgreSQL also takes it as text, JSON or uuid. For sqlite3.ZeroBlob, which is refused,
//     write zeroblob(?).
//   - Any other slice is an array on PostgreSQL, as for id=ANY($1), and NULL if it is nil. It holds texts, numbers, booleans,
//     times, JSON or nil. It is refused for a parameter that is no array, and on the other engines.
//   - A type with a String method stands for its underlying value, also for a text column, where pgx would call the
//     method.
//
// Pass JSON as a string or a json.RawMessage.
//
// # On SQLite
//
// The connection has the defaults of github.com/ncruces/go-sqlite3: foreign keys are enforced, and "text" is a name, never a
// string. FTS5, R*Tree and Geopoly are built in, but FTS3 and FTS4 are not available. Register your own functions, collations
// and modules with sqlite3.AutoExtension before you open the store. What you give to driver.Open alone, such as pragmas or a
// replacement for lower, does not reach this connection.
//
// An index that depends on an argument, as for LIKE ?, is used once the statement has been slow without it.
//
// # On PostgreSQL
//
// Statements get the planner settings of the server, role or URL. They are not kept prepared, so they follow a change of a
// column's type at once. A batch with times, durations, bytes, slices or JSON with backslashes takes one more round trip, which
// asks for the types. Batches that hold statements of several executions run one at a time, which keeps them from deadlocking.
//
// What follows is about batches. With fleet.WithOwnTransaction there are none, and a commit has a real transaction.
//
// A commit's statements behave as in a transaction of their own, also if their functions and triggers change the session.
// After the last one its deferred triggers fire, under its own settings. Then its temporary tables are dropped, and its
// settings and role are reset, also those made for the session. Quorate's limits on waiting change no result: if a trigger
// may have caught one, the statements are undone and run again.
//
// The commits of one batch do share these:
//
//   - The transaction's id and time: pg_current_xact_id() and now() are equal for them.
//   - Notifications: those with the same channel and payload are delivered once.
//   - Locks, also those of pg_advisory_xact_lock: they are held until the batch ends.
//
// As in a pool of pgx, the locks of pg_advisory_lock and the values of currval stay on the connection, where later commits meet
// them. Such a lock also outlasts statements that are undone and repeated, and can then block them. So use
// pg_advisory_xact_lock. For the same reasons, your functions should use neither PREPARE nor a cursor WITH HOLD.
//
// A commit whose statement calls set_config(…, true) itself gets a transaction of its own. Use that where an audit trigger
// tells users apart by the transaction's id. A statement that calls set_config(…, false) is refused.
//
// Behind a pooler or proxy, with a login trigger, or with an AfterConnect that runs SQL, each commit with statements gets a
// transaction of its own. Settings that it makes for the session then stay on the connection. docs/postgres.md names the
// option that brings back both the batches and the reset.
//
// # Deferrable constraints on PostgreSQL
//
// Deferred keys cost nothing extra. In the following cases the result is the same as through pgx, but comes much more slowly.
// The statements are undone, and run again in a transaction of their own:
//
//   - for a commit whose deferred check fails, whose deferred trigger writes to a table with a deferrable key or trigger, or
//     that creates such a trigger;
//   - if over 500 tables have deferrable keys or triggers: for commits that write to a table with such a trigger, and for a
//     moment for others on that connection;
//   - if over 500 tables have deferrable triggers, or any has and track_counts is off: for all commits with statements.
//
// No commits with statements share a batch if there are both deferred constraints and over 100 that are DEFERRABLE INITIALLY
// IMMEDIATE. One of the latter is enough if a deferred one in its schema has the same name, or if Quorate's role lacks USAGE
// on that schema.
//
// A migration that adds a deferrable key or trigger holds for the next commit. Quorate can be up to a minute late if a
// migration alters or renames such a constraint, if two migrations overlap, or if the default isolation is above READ
// COMMITTED. The constraint may then be checked earlier or later than through pgx, and the log names it afterwards.
// To rule that out, stop the workers for such a migration.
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
		w.rows.Statements = append(w.rows.Statements, st)
		w.configures = w.configures || traits.Dialect == engine.PostgreSQL && appsql.Configures(st.SQL)
		size += len(st.SQL)
		for _, v := range st.Args {
			size += v.Size()
		}
	}
	w.isOwn = c.asksForOwn && len(c.statements) > 0
	if w.isOwn {
		w.rows.Statements[0].Name = appsql.OwnName
	}
	return size, nil
}

func configures(w *Write) bool { return w.configures }

// runConfiguring runs a batch in which some commits call set_config.
func (a *applying) runConfiguring(batch []*Write) {
	a.s.saidConfigures.Do(func() {
		a.s.log.Warn("store: steps whose SQL calls set_config are committed one at a time, which is slow",
			"cure", "fleet.WithOwnTransaction() runs them side by side; postgres.WithSessionSettings() does not help here")
	})
	a.runIsolated(batch, configures)
}

// runIsolated gives each commit that needs it a transaction of its own, for which the other writes do not wait.
func (a *applying) runIsolated(batch []*Write, needsOwn func(*Write) bool) {
	batch = a.handOver(batch, needsOwn)
	if rest := slices.DeleteFunc(slices.Clone(batch), needsOwn); len(rest) > 0 {
		a.run(rest)
	}
	for _, w := range batch {
		if needsOwn(w) {
			a.run([]*Write{w})
		}
	}
}

// runWithoutLosers goes on after a commit with statements has lost, and undone its batch. One read
// finds those whose executions have moved on. If there are none, as when an event is gone, halving does.
func (a *applying) runWithoutLosers(batch []*Write) {
	var ids []string
	for _, w := range batch {
		if w.rows.HasStatements() {
			ids = append(ids, w.rows.ID)
		}
	}
	rows, _ := a.s.look(a.ctx, ids) // halving needs no rows
	var decided []*Write
	rest := slices.DeleteFunc(slices.Clone(batch), func(w *Write) bool {
		row, there := rows[w.rows.ID]
		moved := there && w.IsCommit() && row.version > w.rows.Base
		if moved {
			decided = append(decided, w)
		}
		return moved
	})
	if len(decided) > 0 {
		a.judge(decided, nil)
	} else {
		var first []*Write
		first, rest = a.halves(batch)
		a.s.counters.splits.Add(1)
		a.run(first)
	}
	if len(rest) > 0 {
		a.run(rest)
	}
}
