// Command chaoscoord lets several processes fight for locks, a leadership, the ticks of
// a schedule and a rate limit, and checks that none gets what another has.
//
// At random a process is stopped (SIGSTOP) for longer than its leases and resumes later,
// or is killed and replaced. A process that holds a lock writes, with its fencing token, to
// a row that refuses a smaller token than it has seen; now and then it writes although it
// knows that its lease has ended. All events are recorded with the time of the machine's
// clock, and checked in the end:
//
//   - no handle is valid at a moment at which a later one had been granted;
//   - tokens grow in the order in which they were granted, and none is given twice;
//   - the accepted writes have, in the order of the database, tokens that never decrease,
//     and each acknowledged write is there;
//   - no write is refused while its holder is valid;
//   - each tick of the schedule is won once;
//   - no two runs of a slow job overlap;
//   - the limiter allows no more than its rate, in any span of time.
//
// The processes are up to 40 ms from the database, each at another distance. On rqlite, the
// clock of each jumps by up to an hour, ahead and back. Elsewhere, the times that the job and the
// limiter see lag by up to 60 ms, and with -no-shared-clock those of locks and leaders jump.
//
// The database is a SQLite file, a PostgreSQL server that the run starts or, if RQLITED names a
// binary, a cluster of three real nodes, whose leader is killed again and again:
//
//	go run ./bench/chaoscoord -duration 1m -seed 7
//	go run ./bench/chaoscoord -postgres
//	RQLITED=/path/to/rqlited go run ./bench/chaoscoord -duration 10m -no-shared-clock
//
// The exit status is 0 if nothing was violated, 1 if something was, and 2 if the run
// itself failed.
package main
