// Command chaosfleet runs a fleet in several processes while they fail, and checks that each
// event takes effect once and in order.
//
// All processes send events to executions, and all but one handle them. The handlers fail now
// and then, send events on to other executions, set timers, spawn children, and publish. At
// random a process is killed and replaced, stopped (SIGSTOP) for longer than its lease, or cut
// off from the database. Some run an older program, which does not know one kind of event, as
// while a deployment goes on. Where processes share no clock, some have one that jumps by up to
// an hour. In the end the faults cease, the fleet handles what is left, and plain SQL must say:
//
//   - each event that was acknowledged took effect once, in the order in which its sender sent
//     it; one that was refused did not; one of unknown outcome did at most once;
//   - the same holds for what handlers sent on, for their timers and their children;
//   - a call that was repeated, by any process, got the same reply: that of the stored step;
//   - calls that were handled before they were stored kept their order among sends and other calls;
//   - a table of the application was credited once for each event in effect;
//   - in a run of 30 s or more, each job wrote one row for the tenant that it carried, and a unique job began after the last;
//   - in such a run, streams had no gap, no repeat and no mixed attempts, and nothing was left of one that was erased;
//   - what was published was delivered at least once, and in order;
//   - runs that call, answer and continue as new wrote each of their rows once;
//   - steps that share commits wrote once, and only what rests on the results that their run has kept;
//   - each job without a record ran, and one that wrote with its end did so once;
//   - a stored checkpoint never ran again, reached OnFailure unchanged, and went with its event;
//   - workflows with retries, sleeps, messages, parallel steps and children returned what their steps
//     did, ran no stored step again, and were compensated in reverse if they failed or were cancelled;
//   - no step of a workflow won a race against a message that was stored before it ended;
//   - no event waits, and none was given up but those that kill their process.
//
// Some handlers misbehave (-handlers). Long ones outlast the lease, and must not run in two
// processes at once. Hanging ones ignore their context, which must end all the same, and later
// events must wait for them. Killing ones end their process, and must be parked for that reason,
// while the events before them take effect, and those behind them after Resume. With the long ones comes a queue of slow
// events in one slot, from which other processes must steal in a run of 30 s or more.
//
// The database is a SQLite file, a cluster of three real nodes of rqlite, whose leader is killed
// and stopped as well, or PostgreSQL:
//
//	go run ./bench/chaosfleet -duration 1m -seed 7
//	RQLITED=/path/to/rqlited go run ./bench/chaosfleet -duration 10m
//	go run ./bench/chaosfleet -engine postgres -postgres postgres://...
//
// Two flags start a PostgreSQL of their own, alone or together. With -pgbouncer, PgBouncer loses
// answers and its link to the server. With -failover, the synchronous standby is cut off and then
// takes over, again and again:
//
//	go run ./bench/chaosfleet -pgbouncer -failover
//
// With -weather, on Linux, a relay in front of such a PostgreSQL tears commits in half and drops all packets of the open
// connections. Writes fail as on a full disk, and an old primary stays within reach after a failover. That needs no rights.
// A real disk that fills up is for SQLite, and needs a mount:
//
//	go run ./bench/chaosfleet -weather torn,dropped,full,oldprimary
//	go run ./bench/chaosfleet -weather torn,dropped,full -pgbouncer
//	unshare --map-root-user --mount go run ./bench/chaosfleet -weather full -engine sqlite
//
// A rolling upgrade begins with the tables and workers of an older build of this program, and
// replaces the workers one by one under the same load and faults:
//
//	go build -C /path/to/older/checkout -o /tmp/chaosfleet-old ./bench/chaosfleet
//	go run ./bench/chaosfleet -upgrade-from /tmp/chaosfleet-old
//
// The exit status is 0 if all of that holds, 1 as soon as something does not, and 2 if the run
// itself failed.
package main
