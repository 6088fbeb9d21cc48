package fleet

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/names"
	"github.com/quorate/quorate/store"
)

// Cancel asks an execution to end. The request goes before the execution's other events, but waits until a running
// handler has returned; [Fleet.Terminate] does not wait. A running [Job], and the running steps of a workflow, have
// their contexts cancelled. A job is cancelled during a [Fleet.Pause] too, within seconds.
//
// The definition may handle the request, see [OnCancel]; otherwise the execution is cancelled, and so are its
// children. Where there is no such execution, nor an event that was sent to create it, the request does nothing, and
// the worker logs the id. The future resolves when the request is stored. The errors are those of [actor.Store.Send].
//
// A workflow's run that is parked compensates and ends, with these exceptions:
//
//   - After a panic outside a step it is parked again, since code behind the panic may register a compensation. It compensates
//     after the fix, or at a second Cancel, with what is registered.
//   - If its code does not match its journal, or a compensation fails, it stays parked. It compensates after the fix.
//
// An event that you send with the kind "fleet:cancel" is such a request too, and with [At] a deadline. But it waits behind
// earlier events, for the steps that a run executes, and for the mend of a parked run. With [WithReuse] it may hit a later run of the id.
func (f *Fleet) Cancel(ctx context.Context, definition, id string) *actor.DoneFuture {
	return f.process.SendUrgent(ctx, definition, id, record.CancelKind, nil)
}

// Terminate ends an execution now, without asking it: whatever handles it at this moment can
// store nothing any more. That works also while its first event waits, runs or is parked, and if
// its JSON is broken. Its children are cancelled, its parent hears of it. One that has finished stays
// as it is. It blocks until that is stored. The errors are those of [actor.Store.Update].
//
// On PostgreSQL it passes a step whose SQL waits for a lock. But it waits for SQL that is slow, and that step may be stored first.
//
// Broken JSON is kept in the execution's History under "unreadable", as far as it fits. The parent hears of the end if
// that text still names it.
func (f *Fleet) Terminate(ctx context.Context, id string) error { return f.control.Terminate(ctx, id) }

// Suspend holds an execution, also one that has not handled its first event yet: its events and timers
// wait until [Fleet.Resume], except those that are replayed. It can be cancelled meanwhile. It blocks
// until that is stored. The errors are those of [actor.Store.Update].
//
// Before the first event, Suspend stores an execution without a state. If no event is left that could start it, Resume
// removes it. Under a reused id it ends as cancelled instead, with the outcome "discarded".
func (f *Fleet) Suspend(ctx context.Context, id string) error { return f.control.Suspend(ctx, id) }

// Resume lets a suspended execution go on, and one that waits for another attempt try now, even if
// it is its first event that has failed. A parked run of a workflow has its event replayed.
// It blocks until that is stored. The errors are those of [actor.Store.Update].
//
// A parent hears of children that were ended or deleted without the fleet. For that, Resume reads all of its unfinished
// children, 500 at a time. Of a suspended or halted parent it checks only the ten oldest, and more while it finds
// such ends: call it again once the parent runs.
func (f *Fleet) Resume(ctx context.Context, id string) error { return f.control.Resume(ctx, id) }

// Parked returns events that were given up, oldest first, each with its last error: at most
// limit, 100 if it is 0, behind the one with the sequence number after. The errors are those
// of [store.Store.Inbox].
func (f *Fleet) Parked(ctx context.Context, after int64, limit int) ([]store.InboxEntry, error) {
	return f.store.Inbox(ctx, store.InboxQuery{Parked: true, After: after, Limit: limit}).Await(ctx)
}

// Replay lets parked events be handled again, before all others of their executions, and tries
// those now that wait for another attempt: 500 at a time. It drops, with a warning, what was cancelled,
// and the timers and requests to cancel of a run that is over. The errors are those of [store.Store.Replay].
// Events that are replayed together keep their order, and come behind those that were replayed before.
func (f *Fleet) Replay(ctx context.Context, seqs ...int64) error {
	return f.control.Replay(ctx, seqs...)
}

// Discard removes parked events for good, or others that wait, in transactions of 500. What waited
// behind one that was to be tried again goes on at once. An execution that is suspended stays so: see
// [Fleet.Resume]. A repeating timer goes on with its next tick.
//
// A child whose [Start] is discarded ends as cancelled, with the outcome "discarded". A child whose end
// is discarded counts as finished, without a result, and the handler of [OnChild] does not run.
// The errors are those of [actor.Store.Drop].
func (f *Fleet) Discard(ctx context.Context, seqs ...int64) error {
	return f.control.Discard(ctx, seqs...)
}

// Pause stops a definition in all processes, within a few seconds: handlers that run may finish, see
// [WithGrace], and events wait. It holds through restarts, until [Fleet.Unpause]. For the messages to a publisher
// the definition is "publisher:" with the target's name. It blocks until that is stored. The
// errors are those of [actor.Store.Update].
func (f *Fleet) Pause(ctx context.Context, definition string) error {
	if err := names.Check("definition", definition, names.Longest); err != nil {
		return err
	}
	return f.process.SetPaused(ctx, definition, true)
}

// Unpause lets a definition go on that was paused. The rest is as for [Fleet.Pause].
func (f *Fleet) Unpause(ctx context.Context, definition string) error {
	return f.process.SetPaused(ctx, definition, false)
}

// Paused returns the definitions that are paused. The errors are those of [actor.Store.Load].
func (f *Fleet) Paused(ctx context.Context) ([]string, error) { return f.process.Paused(ctx) }
