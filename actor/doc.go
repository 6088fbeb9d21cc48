// Package actor is the asynchronous store: it takes commits and loads, returns a
// future for each at once, and sends what many callers hand in together.
//
//	s, err := actor.Open(ctx, sqlite.File("fleet.db"))
//	if err != nil {
//		return err
//	}
//	defer s.Close(ctx)
//
//	future := s.Save(ctx, store.NewExecution("order"))
//	// ... do something else ...
//	done, err := future.Await(ctx)
//
// Commits of different executions that wait together are merged into one
// transaction, and each still gets its own verdict; loads that wait together share
// one request. An idle store sends at once.
//
// Use this package to keep versioned records under a runtime of your own. For handlers,
// retries and timers that fire by themselves, use [github.com/quorate/quorate/actor/fleet],
// which is built on it.
//
// # Writing
//
// [Store.Save] stores an execution. [Store.Commit] stores it together with outbox entries,
// timers and spawns, all or nothing. Both succeed only if the execution is still as it was
// loaded; otherwise the error matches [store.ErrConflict]. [Store.Update] loads, applies your
// function and commits, and starts again after a conflict. [CommitFuture.Next] lets you build
// the next commit without waiting for the last one.
//
// # Reading
//
// [Store.Load] sees every commit that was acknowledged before it began. [Store.List] and
// [Store.Count] find executions by status, definition, label or time. [Store.PendingOutbox],
// [Store.DueTimers] and [Store.PendingSpawns] return the work that commits have left for
// your own loops.
//
// # Futures
//
// [Future.Await] waits for one result, and [AwaitAll] for many. [Future.Done] suits a select,
// and [Future.Poll] never blocks. Submit first and await afterwards: a goroutine that awaits
// each commit before the next pays a round trip for each.
//
// # Backpressure
//
// The store holds up to 65,536 writes or 256 MiB, and as many loads: see [WithMaxPending].
// When it is full, calls block until their context ends. Those of [Store.Try] fail with
// [store.ErrOverloaded] instead, and [Store.Mailbox] lets a select wait for room.
// [Store.Close] waits for what was accepted.
//
// # Guarantees
//
//   - A write that was accepted is tried until it has a verdict, the store's time
//     limit passes (30 s by default) or Close gives up, whatever becomes of the
//     context of its call. Cancel takes it back, until it is sent.
//   - Every future resolves, at the latest a moment after the time limit; for an
//     update, whose commit has a time limit of its own, after twice as long.
//   - A commit that resolved without an error is durable and was applied once, with
//     everything that belongs to it.
//   - An error that matches [store.ErrOutcomeUnknown] says that a write may have been
//     applied, or may yet be. With any other error it was not and never will be.
//     [Store.Settle] finds out what became of such a commit.
//   - A write that fails is reported: see [WithOnFailure].
//
// A crash of the process loses what was accepted and has not resolved. Await before
// you answer for what must survive one; examples/http does both.
//
// # What the fleet calls
//
// Some methods exist so that package fleet can keep its inbox: [Store.Defer], [Store.Drop],
// [Store.DropEntries], [Store.RejectSend], [Store.Reply], [Store.SaveCheckpoint] and
// [Store.WatchSends]. An application does not need them, unless it builds a runtime of its own
// on the inbox.
package actor
