// Command chaos proves the store correct while its cluster fails.
//
// It runs several independent clients of one rqlite cluster, as many processes
// would, and lets a crowd of callers commit, load and send events through them while
// leaders are killed, paused, stopped and cut off, requests are lost and answers torn.
// The clocks of half the clients jump, by up to an hour, ahead and back.
// Everything that was asked and answered is recorded, and has to agree:
//
//   - the history of each execution must be linearizable;
//   - the rows of the database, read with plain SQL, must be those of the
//     acknowledged commits: each once, with exactly its side writes, each built
//     on the one before, and nothing of any commit that was refused;
//   - transactions that move money between accounts must be applied once or not at
//     all, as their callers were told, and none may ever see a wrong total;
//   - a watcher of those accounts in each client must never see a wrong total or
//     lose its position, and must end with the balances that are stored;
//   - a cache of them in each client must never show a wrong total, or an older
//     version than any client has seen before;
//   - every future must have resolved within the store's time limit, and a
//     caller that is alone with its execution must never see a conflict.
//
// Without an rqlited binary the cluster is simulated in this process; with
// RQLITED naming one, three real nodes are started on this machine, and real
// signals are sent to them:
//
//	go run ./bench/chaos -duration 1m -seed 7
//	RQLITED=/path/to/rqlited go run ./bench/chaos -duration 10m -callers 256
//
// With -node-rtt 60ms, the real nodes are that far apart, and some further clients are mostly idle.
//
// Run by root on Linux, it also fills the disk of a node for a moment. Such a node may lack
// rows afterwards, so it is rebuilt, as docs/restore.md asks for.
//
// The exit status is 0 if nothing was violated, 1 if something was, and 2 if the
// run itself failed.
package main
