package store

import (
	"slices"

	"github.com/quorate/quorate/internal/sql/appsql"
	"github.com/quorate/quorate/store/engine"
)

// Exec adds a write to the application's own tables. It takes effect once if the commit wins, and
// not at all otherwise. Statements run in the order given.
//
// sql is one INSERT, UPDATE, DELETE or WITH, without RETURNING; on SQLite also REPLACE, on PostgreSQL
// also MERGE or SELECT. Its parameters are ?, ?1 or $1 on every engine. The arguments are those of
// database/sql, and are copied; PostgreSQL takes times, durations and bytes as it does from pgx.
// There the statements behave as in a transaction of their own, except that the commits of a batch share
// its id, time, locks and equal notifications. A commit that calls set_config gets
// a transaction of its own, to which the setting must be local.
// Anything else fails the commit with [ErrInvalid].
//
// If the database refuses a statement, this commit alone fails, with an [*engine.StatementError]
// whose Index counts the calls of Exec from 0. Changing no row is no error.
//
// Some arguments need care:
//
//   - A [time.Duration] is nanoseconds, or an interval on PostgreSQL, also inside sql.Null or for a domain. An interval takes any
//     other number as seconds, even of a type that is defined from time.Duration.
//   - A []byte is a blob. PostgreSQL also takes it as text, JSON or uuid. For sqlite3.ZeroBlob, which is refused,
//     write zeroblob(?).
//   - A type with a String method stands for its underlying value, also for a text column, where pgx would call the
//     method.
//
// On PostgreSQL, statements are not kept prepared, so they follow a change of a column's type at
// once. A batch with times, durations, bytes or JSON with backslashes takes one more round trip, which asks for the
// types. On SQLite, an index that depends on an argument, as for LIKE ?, is used once the statement has been slow
// without it.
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
	return size, nil
}

func configures(w *Write) bool { return w.configures }

// runIsolated gives each commit that needs it a transaction of its own, behind the other writes.
func (a *applying) runIsolated(batch []*Write, needsOwn func(*Write) bool) {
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
