// Package plan turns a batch of writes into the SQL of one transaction, and reads each write's outcome from the results.
//
// A commit is a compare-and-swap on its execution's row. It wins if the row still has the expected version, and the
// events and timers that it handles still exist. Otherwise it loses, and none of its side effects may be stored. The SQL
// itself must ensure this, because the whole transaction is sent at once. There are two strategies:
//
//   - An optimistic plan expects every commit to win, and writes the side effects without conditions. If a commit
//     loses, a check aborts the transaction.
//   - A conditional plan writes each side effect only if its commit has won. It costs more, so the store prefers an
//     optimistic plan unless a batch was aborted or a conflict is likely.
//
// Each strategy has a form for SQLite, which rqlite uses too, and one for PostgreSQL. The four forms are in
// sqlite_optimistic.go, sqlite_conditional.go, postgres_optimistic.go and postgres_conditional.go. PostgreSQL uses its
// optimistic form only for batches that send or handle events.
//
// joint.go makes several commits win or lose together, and joint_receipts.go records what became of them.
//
// In every form, the second copy of a request has no effect, so a request whose response was lost can be resent.
// A commit simply loses to its first copy. send_tokens.go protects events, which leave no row once they are handled.
// joint_receipts.go and tombstone.go protect a creation whose row has been deleted, and application.go the
// application's statements.
//
// The methods of [Plan] work in three phases. Those named add… collect the rows of each statement, emit… turn the rows
// into statements, and read… interpret the results.
//
// # Plans on PostgreSQL
//
// If a table was empty when PostgreSQL last counted its rows, the planner treats it as empty for a minute or more,
// and a join may scan all of it. So statements find their rows in ways that leave the planner no choice: by a list of
// values, by =ANY(ARRAY[w.id]), by a subquery for each row, or by a LATERAL one with an OFFSET.
// TestPostgresTakesGrownTablesForEmpty in store/conformance watches this.
//
// # RETURNING on rqlite
//
// rqlite returns the rows of RETURNING only if its own parser understands the statement, and the parsers of rqlite 8
// accept much less than SQLite. Such a statement must avoid MATERIALIZED, and subqueries other than EXISTS or those in
// FROM. It must quote the name key, and any name that begins with an e and follows a dot. The module client/parsertest
// checks this.
//
// Before 9.4.2, rqlite also continues after a statement with RETURNING has failed, and commits the others. Such a
// statement must therefore never be the one that aborts a transaction, or that keeps a loser from writing.
//
// # SQL idioms
//
// Some expressions change no result, but must not be removed:
//
//	OFFSET 0          keeps the planner from merging a subquery into the surrounding join
//	x||'', x+0, x-0   keep the planner from using an index on the column x
//	WHERE true        lets SQLite parse ON CONFLICT after a SELECT, or lets code append conditions with AND
//
// # Adding a side effect
//
// To let commits write another kind of row, change these files:
//
//   - write.go: its rows in SideRows, and countSideRows
//   - plan.go: its name among the statements, its place in sideStatements, and its values in addSideEffects
//   - sqlite_optimistic.go, sqlite_conditional.go and postgres_conditional.go: its text in each form, and its place
//     in emitPostgres
//   - store/commit.go and store/side_effects.go: its field in Commit, its line in Join, and how it is checked and encoded
//   - store/joint.go: how the rows of several changes are merged
//   - internal/sql/schema: its table
//   - store/storetest/case_commit.go: what it promises
package plan
