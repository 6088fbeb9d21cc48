package engine

import "context"

// Transactor is an Engine with interactive transactions, in which the caller can read before it
// decides what to write. The rqlite engine is not a Transactor.
type Transactor interface {
	Engine

	// Begin starts a read-write transaction. On SQLite, it waits for the single write lock, and
	// holds it until the transaction ends. On PostgreSQL, transactions run concurrently at READ
	// COMMITTED, and wait only for each other's locks. ctx applies only to this call, not to the
	// transaction. Errors match [ErrNotApplied].
	Begin(ctx context.Context) (Tx, error)
}

// Tx is an interactive transaction. It is not safe for concurrent use. You must end it with Commit
// or Rollback. Both release its locks and clean up its connection, even if a context has ended.
type Tx interface {
	// Exec runs stmts in order, and returns one Result for each. SELECT is allowed. An error rolls
	// back the transaction, after which you may only call Rollback.
	Exec(ctx context.Context, stmts []Statement) ([]Result, error)

	// Commit commits the transaction. If ctx has already ended, it rolls back instead, and fails
	// with [ErrNotApplied]. A commit that has started is not interrupted by ctx. Any error matches
	// one of the three outcomes: see [OutcomeOf].
	Commit(ctx context.Context) error

	// Rollback undoes the transaction. After Commit it does nothing.
	Rollback()
}
