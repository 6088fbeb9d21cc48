// Package engine defines the interface between Quorate's store and a SQL database. Use it to run
// your own SQL on the store's database, or to add support for another database.
//
//	eng := s.Sync().Engine() // s is an actor.Store
//	_, err := eng.Exec(ctx, []engine.Statement{{
//		SQL:  "INSERT INTO notes(text) VALUES(?)",
//		Args: []engine.Value{engine.Text("hello")},
//	}})
//
// [Engine.Exec] runs a list of statements atomically and in order, [Engine.Query] runs a list of
// queries on one snapshot, and [Engine.Define] changes the schema. Commits, loads and batching are
// built on these three methods, so they work with every engine.
//
// # Guarantees
//
// To retry a failed write safely, the caller must know whether it took effect. Every error from an
// engine therefore matches exactly one of these outcomes in errors.Is:
//
//   - [ErrNotApplied]: the statements had no effect, and never will.
//   - [ErrApplied]: the statements took effect, but their results were lost.
//   - [ErrOutcomeUnknown]: the statements may have taken effect, or may still do so.
//
// An error can also match a reason, such as [ErrUnavailable]. Engines report both with [Error].
package engine

import "context"

// Engine is the interface through which the store runs SQL on a database. All methods are safe for
// concurrent use.
//
// An engine that wraps another must pass on the values of each call's context, also in the methods
// of [Notifier], [Transactor] and [Tx]. Quorate uses them to tell its own engines how to run a
// request, for example to use indexes, or to read only what a standby has confirmed. Without them,
// requests can be slower, and a commit that a failover would lose can be reported as applied. To
// detach a call from its caller, use [context.WithoutCancel] instead of [context.Background].
//
// To test your own implementation, run the conformance suite in package storetest.
type Engine interface {
	// Exec runs stmts in order in one transaction, and returns one Result for each. It blocks until
	// the outcome is definite or ctx ends. An error's outcome applies to all statements: see
	// [Error]. If the database rejects a statement, nothing is applied, and the error wraps a
	// [*StatementError]. An empty list does nothing.
	Exec(ctx context.Context, stmts []Statement) ([]Result, error)

	// Query runs read-only stmts on one snapshot of the database and returns one Result for each.
	// level specifies how fresh the snapshot must be. Query blocks until it has all rows or ctx
	// ends.
	Query(ctx context.Context, level Consistency, stmts []Statement) ([]Result, error)

	// Define runs schema statements in order. Each must be idempotent. If the dialect lacks ADD
	// COLUMN IF NOT EXISTS, adding a column that already exists succeeds.
	Define(ctx context.Context, ddl []string) error

	// Ping returns nil if Exec would currently work. Otherwise the error gives the reason, such as
	// [ErrUnavailable], [ErrUnauthorized] or [ErrClosed].
	Ping(ctx context.Context) error

	// Traits returns the engine's capabilities, which never change.
	Traits() Traits

	// Close releases the engine's resources. Calls in progress fail, and later calls return
	// [ErrClosed]. It is safe to call Close more than once.
	Close() error
}

// Traits describes an engine's capabilities, and its preferred batch sizes and concurrency.
type Traits struct {
	// Name is the engine's short name for logs and reports, such as "sqlite". The names "sqlite",
	// "rqlite" and "postgres" are reserved for Quorate's engines and their wrappers, because the
	// store relies on what it knows about those.
	Name string

	// Dialect is the SQL dialect that the engine accepts.
	Dialect Dialect

	// MaxParams is the largest number of parameters one statement may bind.
	MaxParams int

	// RowsPerStatement is the maximum number of rows to put in a multi-row statement. A high value
	// suits a database that parses every statement it receives. An engine that caches prepared
	// statements should use 1, which keeps the statements few and cheap.
	RowsPerStatement int

	// MaxBatchBytes is the recommended maximum size of all parameters in one Exec.
	MaxBatchBytes int

	// Writers is the recommended number of concurrent Exec calls.
	Writers int

	// Readers is the recommended number of concurrent Query calls.
	Readers int

	// Counts reports whether Exec checks [Statement.Expect]. If it does not, the store adds a
	// statement that makes the check.
	Counts bool

	// Arrays reports whether the engine supports [Statement.Arrays].
	Arrays bool

	// OwnClock reports whether [Now] uses this process's clock, because the database's clients have
	// no shared clock.
	OwnClock bool

	// Embedded reports whether the database is a file that this process opens. The name "sqlite"
	// implies it. The store assumes that any other engine can lose a response, and protects the
	// events that it resends against being stored twice.
	Embedded bool

	// Replicated reports whether the engine works like rqlite: every node executes the statements
	// separately, whole requests and responses are held in memory, and there are no interactive
	// transactions. The name "rqlite" implies it.
	Replicated bool

	// SharesTransactions lets commits with the application's statements share a transaction in the
	// PostgreSQL dialect. Otherwise each gets its own. It has no effect in the SQLite dialect.
	SharesTransactions bool
}

// Dialect identifies a family of SQL databases.
type Dialect uint8

const (
	// SQLite is the dialect of SQLite and rqlite. One transaction writes at a
	// time.
	SQLite Dialect = iota

	// PostgreSQL is the dialect of PostgreSQL. Transactions run concurrently at READ COMMITTED, so
	// a row can change between two statements unless it is locked.
	PostgreSQL
)

// String returns "SQLite" or "PostgreSQL".
func (d Dialect) String() string {
	if d == PostgreSQL {
		return "PostgreSQL"
	}
	return "SQLite"
}

// Consistency specifies how fresh a query's results must be. It matters only on rqlite, because the
// SQLite and PostgreSQL engines always read the latest state.
type Consistency uint8

const (
	// Linearizable asks for a state that includes every commit acknowledged before the query began.
	// SQLite and PostgreSQL always provide that. For rqlite's exact guarantee, see docs/rqlite.md.
	// This level is the zero value, and the only one on which a commit should be based.
	Linearizable Consistency = iota

	// Weak queries are answered by the node that believes it is the leader, without confirmation
	// from the other nodes. They may return outdated rows during a change of leader.
	Weak

	// Stale queries are answered by any node from its local data, which may be outdated.
	Stale
)

// String returns "linearizable", "weak" or "stale", or "invalid" for any other value.
func (c Consistency) String() string {
	switch c {
	case Linearizable:
		return "linearizable"
	case Weak:
		return "weak"
	case Stale:
		return "stale"
	}
	return "invalid"
}

// Statement is a SQL statement with positional parameters. Pass values in Args, never in the SQL
// text. The placeholders must be either all ?, in the order of Args, or all numbered from ?1.
// Numbered placeholders may repeat, and may appear in any order.
type Statement struct {
	// Name describes the statement's purpose, such as "update" or "emit", for logs, metrics and
	// test doubles. Rows is the number of rows that a multi-row statement binds. Both are optional,
	// except that Arrays requires Rows.
	Name string
	Rows int

	SQL  string
	Args []Value

	// Expect, if not 0, is the number of rows that the statement must change. Any other number
	// rolls back the transaction, with [StatementError.Miscounted] set in the error. Only engines
	// with [Traits.Counts] check it.
	Expect int

	// Returning tells Exec that the statement has a RETURNING clause, so that
	// its Result must have columns.
	Returning bool

	// Arrays sends many rows as one array parameter per column, and requires [Traits.Arrays]. Put
	// the values in Args row by row, and set Rows to the number of rows. For example, two rows with
	// the values 1, "a", 2, "b" bind the arrays {1,2} and {a,b}.
	//
	// [Traits.RowsPerStatement] and [Traits.MaxParams] do not limit such Args. A column's non-null
	// values must be of one kind, and must not be [Now] or [Untyped]. A column with only nulls has
	// the type text.
	Arrays bool
}

// Result holds the rows that one statement returned, and the number of rows that it changed.
type Result struct {
	// RowsAffected is the number of rows that an INSERT, UPDATE or DELETE
	// changed. It means nothing for other statements.
	RowsAffected int64

	// LastInsertID is the rowid of the last inserted row, if the engine reports it. It is valid
	// only after an INSERT with RowsAffected > 0.
	LastInsertID int64

	// Columns are the names of the result columns; nil if there are none.
	Columns []string

	// Values holds the rows one after the other, each len(Columns) long.
	Values []Value
}

// Len returns the number of rows.
func (r *Result) Len() int {
	if len(r.Columns) == 0 {
		return 0
	}
	return len(r.Values) / len(r.Columns)
}

// Row returns row i, without copying it.
func (r *Result) Row(i int) []Value {
	n := len(r.Columns)
	return r.Values[i*n : (i+1)*n : (i+1)*n]
}

// Fields returns the first n values of row i. Missing rows and columns read as null, so an
// unexpected response from the database cannot cause a panic.
func (r *Result) Fields(i, n int) []Value {
	var row []Value
	if i < r.Len() {
		row = r.Row(i)
	}
	if len(row) < n {
		row = append(row, make([]Value, n-len(row))...)
	}
	return row[:n]
}

// Column returns the index of the named column in r.Columns and in each row, or -1 if there is no
// such column.
func (r *Result) Column(name string) int {
	for i, c := range r.Columns {
		if c == name {
			return i
		}
	}
	return -1
}
