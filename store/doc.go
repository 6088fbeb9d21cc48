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
package store
