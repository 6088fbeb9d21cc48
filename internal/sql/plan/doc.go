// Package plan turns a batch of writes into SQL, and the results into verdicts.
//
// What goes in are rows as plain data ([Write]); what comes out is a list of
// statements for one transaction. A batch has one of four forms, each with its
// texts in a file of its own, written as they are sent:
//
//   - together (sqlite_optimistic.go), the rule on SQLite and rqlite: every commit is
//     expected to win. If one loses, a check undoes the transaction.
//   - apart (sqlite_conditional.go), for the same commits after that: the losers are found first
//     and left out of everything that follows.
//   - interleaved (postgres_conditional.go), on PostgreSQL, where transactions run side by
//     side.
//   - optimistic (postgres_optimistic.go), tried before that for batches that send or take events.
//
// In every form, a request that arrives twice does nothing the second time. That makes it safe to send one again
// whose answer was lost. send_tokens.go sees to this for events, which leave no row once they are handled, and
// application.go for the application's statements.
//
// # Plans on PostgreSQL
//
// If a table was empty when PostgreSQL last counted its rows, the planner treats it as empty for a minute or more,
// and a join may scan all of it. So statements find their rows in ways that leave the planner no choice: by a list of
// values, by =ANY(ARRAY[w.id]), by a subquery for each row, or by a LATERAL one with an OFFSET.
// TestPostgresTakesGrownTablesForEmpty in store/conformance watches this.
//
// # Adding a side write
//
// To let commits write something more beside the state, change these files:
//
//   - write.go: its rows in SideRows, and count
//   - plan.go: its name among the statements, its place in besides, and its values in addBeside
//   - sqlite_optimistic.go, sqlite_conditional.go and postgres_conditional.go: its text in each form
//   - store/commit.go and store/write.go: its field in Commit, its line in Join, and how it is checked and encoded
//   - store/schema.go: its table
//   - store/storetest/case_commit.go: what it promises
package plan
