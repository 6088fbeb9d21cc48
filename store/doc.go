// Package store keeps durable executions: long-lived records, such as orders, jobs and
// agents, that move through states.
//
// An [Execution] is one such record, with an id, a definition, a status, a version, and
// JSON of your own. A [Commit] is one atomic step of it: the new state, together with the
// events it sends, the timers it sets, the children it starts and the event it has
// handled. All of it happens, or nothing. A commit wins only if the execution is still as
// it was loaded; otherwise it ends with [ErrConflict] and leaves nothing behind.
//
//	st, err := store.Open(ctx, sqlite.File("fleet.db"))
//	if err != nil {
//		return err
//	}
//	defer st.Close()
//
//	order := store.NewExecution("order")
//	done, err := st.Save(ctx, order) // version 1
//	next := done.Execution()
//	next.Status = store.StatusRunning
//	done, err = st.Save(ctx, next) // version 2
//
// This store is synchronous: each call sends one request and waits for it. Package actor
// builds the asynchronous store on it, whose callers share requests and never wait for
// the database. Engines are packages of their own: store/sqlite, client (rqlite) and
// store/postgres.
//
// # What became of a write
//
// An error that matches [ErrOutcomeUnknown] means that the write may have been applied;
// [Store.Settle] sends it again until it is known, at most one application. Any other error
// of a write means that it was not applied and never will be.
//
// # Tables
//
// Any SQL tool may read the tables: executions (id, definition_id, version, and the
// whole Execution as JSON in data, so its status is json_extract(data,'$.status')), outbox,
// processed_events, timers, spawns and trace.
// A program that writes executions by itself sets data and adds one to version, and may insert
// events for a fleet into quorate_inbox: see docs/sharing.md. The column commit_token, and all
// other names that begin with quorate_, are for the store alone to write.
//
// # Batches of your own
//
// To send many writes or reads in one request, prepare them ([Store.PrepareCommit],
// [Store.PrepareLoad] and the like) and send them with [Store.Apply] or [Store.Fetch], which
// report the verdict of each. That is what package actor does. An application that uses package
// actor or a fleet needs none of the Prepare methods of this package.
//
// Some of them serve only the fleet, which keeps its inbox with them: [Store.PrepareDefer],
// [Store.PrepareDrop], [Store.PrepareDropEntries], [Store.PrepareReply] and [Store.PrepareCheckpoint].
//
// # Tables that other services share
//
// The tables executions, outbox, processed_events, timers, spawns and trace have the format of harel, a library for Python:
// see docs/sharing.md. That is why rows have fields such as definition_fqn and root_path, and why times are written as
// Python writes them. These columns are shared:
//
//	executions        id, definition_id, data, version             written by each commit
//	outbox            seq, target_id, event                        commits add, relays remove by seq
//	processed_events  execution_id, event_id                       commits add
//	timers            execution_id, path, fire_at                  commits add, sweepers remove by the exact fire_at
//	spawns            seq, parent_id, child_id, root_path, context commits add, spawners remove by seq
//	trace             execution_id, idx, entry                     commits add
//
// data is the whole execution as JSON, and version the number of its commits, which the JSON repeats. Times are seconds
// since 1970. The JSON has no null where harel wants a text, a boolean or an object, and a field that Quorate does not know
// or change keeps its exact text. Quorate adds what it needs to tables that are there, and never rebuilds them. Locks,
// elections, schedules, caches and event logs are not shared.
//
// The six names are fixed. If an application has a table of its own with one of them, opening fails with [ErrSchema] and
// changes nothing. Give Quorate a schema, a file or a cluster of its own then.
//
// Another service must keep these rules:
//
//   - Name the columns in each INSERT. Quorate has further columns, all with defaults.
//   - Write data and version together, on the condition that the row has the version that was loaded, and raise it by one.
//     All else of the step belongs to the same transaction, and must not happen if that condition fails.
//   - Do not write commit_token, the column token of trace, or a column that begins with quorate_.
//   - Keep the triggers whose names begin with quorate_. Some fill the columns for lists from the JSON, which costs such a
//     write a few passes over it, and Quorate's own commits none.
//   - Write updated_at and finished_at as numbers of seconds. A missing time, a date or milliseconds count as unknown, so
//     that purge, retention and filters by time leave the execution alone. One whose time is a text cannot be loaded. A
//     finished execution that is saved again without finished_at keeps its time.
//   - Give a timer's event the id of [Timer.EventID], such as timeout:order-1:/paid:1.0, and put it into processed_events.
//     A timer that both sides find then takes effect once.
//   - Do not delete an execution and create it again while others still hold it, since only the version tells the commits
//     of other services apart.
//
// A fleet handles only what is in quorate_inbox, which other services do not read. It neither delivers the outbox, nor
// fires the rows of timers, nor creates those of spawns. Programs that use this package alone write those tables, as other
// services do. Relays and sweepers take all rows, whoever wrote them. So let one service run them and forward the rows of
// the others, or let each page past those rows with its query's After. To send an event to another service's execution,
// [Emit] it with that execution as its target.
//
// Another service may suspend, resume or end a fleet's execution by saving it with another status, and the same history and
// parent_id. A handler that runs meanwhile cannot commit. The fleet looks for such changes every 15 seconds: waiting events
// go on, the parent hears of the end, and the children of a cancelled execution are cancelled. It does not notice a row
// that is deleted or replaced, nor a status that a program changes with this package alone. Waiting events then go on
// within 5 minutes, and "quorate resume" gives a parent the ends that it has missed. "quorate show" looks for such ends
// only among the ten oldest unfinished children.
//
// Other services do not know Commit.Fires, so they may handle a timer that was postponed a moment ago. Rows that they add
// for a deleted execution stay. A filter by error finds their executions only by the exact text.
//
// # Events that other services insert
//
// docs/sharing.md has the INSERT into quorate_inbox. These are its details:
//
//   - A repeat is dropped whether the first event waits, is parked or was handled. Its data is not compared, and its id has
//     nothing in common with the keys of fleet.Once.
//   - A fraction in due is rounded. A row is parked at once if its definition or id is empty, or if due is negative, a
//     date, or in seconds or microseconds. A replay then runs it at once. PostgreSQL refuses a date.
//   - A row is parked when a fleet reads it if its event is no JSON object with an id, or its data is no object. So is one
//     without data that has a field which Quorate does not know, such as payload.
//   - Lateness counts from the column arrived, which also becomes the CreatedTime of an event without one. SQLite and
//     PostgreSQL stamp it. The nodes of rqlite would each stamp another time, so there the sender binds it, in milliseconds
//     since 1970. Otherwise the first request for the status that may write stamps it.
//
// On PostgreSQL, a row does not tell when it was committed, so a Cancel or Terminate before that commit covers it. To
// prevent that, give the event the member "meta":{"quorate_transaction":"…"}, with the value of
//
//	extract(epoch FROM pg_postmaster_start_time())::bigint||'/'||pg_current_xact_id()
//
// # The function quorate_send
//
// docs/sharing.md has its arguments. It refuses a definition, id or kind that is null, empty, longer than 1,024 bytes or
// of the shape x'…'. It also refuses the id quorate/fleet, the kind fleet:wake, and data that is SQL's null or above 16
// MiB. [Limits] does not change these limits.
//
// The same key from Go and from SQL counts as one, unless the definition or the id has a character that cannot be
// printed, such as a no-break space. A call waits for another open transaction only if that has used the same key. A
// Cancel between the call and its commit does not cancel the job.
//
// # Numbers after a rollback
//
// docs/restore.md moves sequence numbers and fencing tokens on after commits were lost. Otherwise a late acknowledgement
// could remove a new entry of the outbox or a new spawn, and a service that refuses lower tokens would refuse the new
// holders of a lock. A fleet checks by itself that a row still holds the same event. [Stats] counts each rollback that was
// noticed.
//
// Two numbers cannot be moved on. A lock that was first used after the backup begins at 1 again, so services must forget
// its last token. And event logs use their positions again, so a consumer that keeps its position in another database must
// go back to the log's end.
package store
