// Package workspace keeps event logs: one append-only log for each workspace, with
// documents beside it, such as the positions and states of consumers. A transaction
// writes to both in one step. So a consumer that saves its position together with what it
// did handles each event exactly once.
//
//	eng, err := sqlite.Open("shop.db") // or client.Open, postgres.Open
//	ws, err := workspace.New(ctx, eng)
//	ref := workspace.Ref{Tenant: "acme", Workspace: "orders"}
//	entry, err := workspace.NewEntry("order:placed", order)
//	_, err = ws.Append(ctx, ref, entry)
//	for event, err := range ws.Subscribe(ctx, ref, 0) { ... }
//
// # What holds
//
//   - Events are numbered from 1 without gaps, in the order of their commits.
//   - Transactions of one workspace are serial, across all processes. Workspaces are
//     independent of each other.
//   - An event's id is unique in its workspace. Appending it again is refused, with its
//     position; so an append can be repeated until it is known to be in the log.
//   - The bytes of events and documents are kept: unknown fields, the order of keys, and
//     numbers of any size survive.
//   - A write that failed was not applied, or its error says that the outcome is unknown.
//   - A consumer gets on, however busy the publishers are: see [Store.Transact].
//   - A lease gives one worker at a time a task in a workspace: see [Store.AcquireLease].
//
// # Times
//
// An event's time is read from the engine's clock (see [engine.Now]): the host's for
// SQLite, the server's for PostgreSQL, and the appending process's for rqlite, which has
// no clock of its own. Times never go back along a log. So after a clock was ahead, the
// events that follow carry its last time until the right one has caught up, and the log
// of the process says so. Nothing depends on that: positions order the events.
package workspace
