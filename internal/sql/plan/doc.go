// Package plan turns a batch of writes into SQL, and the results into verdicts.
//
// What goes in are rows as plain data ([Write]); what comes out is a list of
// statements for one transaction. A batch has one of four forms, each with its
// texts in a file of its own, written as they are sent:
//
//   - together (together.go), the rule on SQLite and rqlite: every commit is
//     expected to win. If one loses, a check undoes the transaction.
//   - apart (apart.go), for the same commits after that: the losers are found first
//     and left out of everything that follows.
//   - interleaved (interleaved.go), on PostgreSQL, where transactions run side by
//     side.
//   - optimistic (optimistic.go), tried before that for batches that send or take events.
package plan
