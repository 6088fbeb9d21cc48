// Package tables owns the SQL that the fleet and the operators' tools send beside the store's API. It has a file for
// each table. Callers get functions and typed rows, and never see a text or a dialect.
//
// sqlite.sql and postgres.sql in ../testing/bounds/testdata show the statements of all packages as they are sent.
//
// # What the tables hold
//
// Times count from 1970: in microseconds in the columns of executions, in seconds in its JSON, and in milliseconds in
// quorate_inbox. There is a row for each of these:
//
//   - executions: an execution. See docs/tables.md.
//   - quorate_inbox: an event that waits. due is a time, or 0 for an ordinary event, 1 for an urgent one and 2 for a
//     delegated one, whose time is then in was_due. A timer has a name. arrived is 0 unless another service has inserted
//     the event or it was replayed. A failure sets attempts, retry_at, max_attempts and earlier_errors. exhausted_after and
//     exhausted_by are set once the event has gone to OnFailure. For a parked event, and a start that is not delegated,
//     was_due tells when the last attempt ended. A parked job that has not gone to OnFailure has its labels in exhausted_by.
//   - quorate_replies: a reply to a call, until it expires. Under quorate/waits/ it is a worker's report of why events
//     wait. Under quorate/turns it is a request of package rivals, and under quorate/loops a report of package
//     polling. See also [Cancellations] and [Forms].
//   - quorate_checkpoints: a checkpoint of the event whose column checkpoints equals its scope. stored_at is in
//     microseconds.
//   - quorate_journal: a step of a workflow. The latest are in the execution's history.quorate_journal instead.
//   - quorate_streams: an entry of a stream, in the order of place. A trigger deletes these and the journal with their
//     execution.
//   - quorate_history: a finished job that a later one has replaced at its id. A trigger deletes it with the execution, but
//     retention does not.
//   - quorate_erasing: a descendant that an unfinished erasure has found.
//   - quorate_children: a child of a parent that has many children, or large results.
//   - quorate_labels: a label. The store sets those that begin with a dot.
//   - quorate_sent: a Once key, a request that has sent events, or the lock or verdict of an enqueue with For, until it expires.
//   - quorate_received: an event that another service has inserted, so that its repeats are dropped.
//   - quorate_locks and quorate_rwlock_holders: a slot of a definition, and a process that runs it. The lock ~ counts
//     changes of membership. A deadline in the year 2255 means that the slot lasts as long as its process's hold on ~,
//     which the end of the slot's token names.
//   - quorate_cache: a cached value of package coordination. Under ~retention it tells how far the retention of a
//     definition has got, and whether that is a job. Under ~work/ it counts the attempts of one process.
//   - quorate_permits: a limit and group. Under quorate/limit-settings it has what was set for a named limit, and under
//     quorate/limit-uses a definition that uses one.
//   - trace: a step of a timeline. Under the id quorate/fleet it is an entry of the audit log.
//   - outbox, timers, spawns and processed_events: a side effect of a program that uses the store without a fleet.
//
// # What the views show
//
// quorate_jobs has no row for a job that has succeeded without a record. It cannot tell three other kinds of executions
// from jobs, and shows them too: one whose event start waits, a finished one that has WithReuse, and a cancelled one whose
// state is empty. quorate_job_history lacks the columns attempts_left and next_attempt_at.
//
// quorate_demand counts an execution once, however many of its events are due. One that is suspended or in backoff counts
// only if it has an urgent event, such as a request to cancel. One that waits at a limit leaves for_workers once a worker
// has reported that, within 30 s. The view reads the latest 50,000 due events of each definition, as many that were
// delayed, and 50,000 due timers of all together. Beyond that, an execution in backoff may count.
//
// # Sends from SQL
//
// While quorate_send is in use, one worker of each definition reads its sequence 25 times a second. For 15 s after the very
// first call in a schema, a job may wait up to 2 s for a poll.
//
// # Statements that need no statistics
//
// On SQLite and rqlite our tables have none: see package statistics. Only writers remove them, so a read
// that true statistics would turn into a scan uses [query.Rare].
//
// PostgreSQL's may be of a table with one row, or none. Each condition then seems to leave one row, all plans cost the
// same, and any index that has one of the columns may win.
// The engine rules out scans of a whole table, hash joins and merge joins. The rest is up to the statement:
//
//   - Ask for the first row with ORDER BY and LIMIT 1, not with min or max.
//   - Do not join a table, also not by IN or EXISTS. Use a subquery for each row, a LATERAL one with OFFSET 0, or [query.In].
//   - Give a list of values only for the first column of an index. For a later one, look for each value by itself.
//   - Hide each condition and order that another index could serve, as in seq-0 or parked+0=1.
//   - Where that cannot be done, as when two indexes begin alike, name the index by its order: see [query.NoSort].
//   - Change a page of rows by ctid=ANY(ARRAY(SELECT ctid …)), and test the condition again in a hidden form.
//
// TestStatisticsKeepTheBounds in actor/fleet/cli checks this, with QUORATE_LONG=1.
package tables
