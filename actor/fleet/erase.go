package fleet

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/erasure"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// Erased counts what [Fleet.Erase] or [Fleet.ErasePrefix] removed. Executions includes descendants. Events
// counts waiting and parked events, timers and messages, including unfinished jobs. Replies counts stored
// replies to calls.
type Erased struct{ Executions, Events, Replies int }

// Erase deletes an execution and its descendants, whether or not they have finished. It also deletes their
// events, timers, undelivered messages, checkpoints, journals, streams, replies, timelines, labels and [Once]
// keys, even if no execution is stored at the id. Erasing an unknown id is not an error. docs/cleanup.md
// lists the data that remains.
//
// The messages include the outbox entries for these ids and from them, even if the sender was deleted earlier. On
// SQLite, Erase ends by emptying the write-ahead log. It logs a warning if a reader prevents that for two seconds.
//
// Erase runs no cancellation handlers or compensations. Running handlers are cancelled and can no longer commit. If
// the parent is not erased too, it is notified that its child was deleted, and a waiting caller gets [ErrNoReply].
// The erasure is recorded in the audit log.
//
// After any error, call Erase again to finish. The error matches [store.ErrConflict] if new events keep
// arriving.
//
// A job, handler, workflow step or publisher can erase its own execution by passing its own context. That execution
// is deleted last, so the work can be retried if Erase fails. After Erase succeeds, the context is cancelled and
// nothing more is stored for the execution.
//
// Erase pauses between requests, so that it keeps the database busy for only a fifth of the time. It repeats its
// search until it finds nothing more to delete, and each pass scans all due and parked events. A pass covers 10,000
// ids, or up to 500,000 if the backlog is large, and holds them in memory with their events and descendants.
//
// Erase finds descendants through their parents. If retention has already removed a child, Erase can miss that
// child's own children, so erase them by id. They are found automatically only if the removed child had a generated
// id that is still recorded in a stored execution.
//
// If a descendant has an explicit id, as with [SpawnAs], unrelated work may use the same id. Some data at
// that id is then kept:
//
//   - Erase keeps the jobs, messages, children and stream entries of unrelated work that shares the id.
//   - If the erased descendant is a job, the replies and Once keys stored under its id are kept, because they may
//     belong to other jobs. If the descendant is a workflow run, they are kept only if Erase finds that other work
//     shares the id.
//   - If other work has since reused an erased descendant's id, the descendant's labels, timeline and journal are
//     kept. So are messages and children that do not record which use of the id created them. A warning in the log
//     or from "quorate erase" names such an id, so that you can erase it too.
//
// Erase does not delete the stored name of a [Limit] group, which may identify a tenant. That name is removed
// automatically about two hours after its last use, provided that a worker with limits is running.
func (f *Fleet) Erase(ctx context.Context, id string) (Erased, error) {
	n, err := f.erasure(id, false).Audited(ctx, f.tables())
	return Erased(n), err
}

// ErasePrefix is like [Fleet.Erase], but erases all ids that begin with prefix. The prefix must end with a separator,
// which is any character but a letter or a digit, because "customer/1" would also match "customer/17". Otherwise the
// error matches [store.ErrInvalid], and nothing is erased.
//
// A job, handler or workflow step that has inherited the prefix cannot erase it, because that would end the work halfway. The
// error is [Permanent] and matches store.ErrInvalid, and nothing is erased. A step that returns it parks its run, which does
// not compensate. Enqueue such work with Under(""). Work erases itself, as with Erase, only if you have named the prefix for
// it or for its parent: with [Under], or in its id.
//
// ErasePrefix also finds the jobs that have inherited the prefix: see [Under]. It cannot find jobs that were enqueued
// without a prefix, and logs one warning if the database may contain any. Search for those jobs by their input, in the
// view quorate_jobs or with "quorate jobs", and pass their ids to Erase.
func (f *Fleet) ErasePrefix(ctx context.Context, prefix string) (Erased, error) {
	if prefix != "" && !names.EndsWithSeparator(prefix) {
		return Erased{}, &store.InvalidError{Field: "prefix", Reason: "does not end with a separator such as /, so it may match the ids of others; add one, or use EraseRawPrefix"}
	}
	return f.EraseRawPrefix(ctx, prefix)
}

// EraseRawPrefix is like [Fleet.ErasePrefix], but accepts a prefix without a final separator. "customer/1" then erases
// "customer/17" too. An empty prefix is rejected.
func (f *Fleet) EraseRawPrefix(ctx context.Context, prefix string) (Erased, error) {
	n, err := f.erasure(prefix, true).Audited(ctx, f.tables())
	return Erased(n), err
}

// Erase is for the CLI, which writes the audit log itself.
func (b bridge) Erase(ctx context.Context, text string, prefix bool, w cleanup.Witness) (cleanup.Removed, error) {
	e := b.f.erasure(text, prefix)
	e.Witness = w
	return e.Run(ctx, b.f.tables())
}

func (f *Fleet) erasure(text string, prefix bool) *erasure.Erasure {
	return &erasure.Erasure{Operator: f.control, Target: erasure.Target{Text: text, Prefix: prefix}}
}
