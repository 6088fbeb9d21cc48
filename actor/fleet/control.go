package fleet

import (
	"context"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/executor/invoke"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/store"
)

// Cancel asks an execution to stop. The future resolves when the request is stored, and fails with the same
// errors as [actor.Store.Send]. To cancel all jobs that match a query, use [Fleet.CancelJobs].
//
// A running [Job] or workflow step has its context cancelled. A running handler is not interrupted: the
// request is handled after the handler returns, ahead of the execution's other events. Use [Fleet.Terminate]
// if you cannot wait. A job is cancelled within seconds even while its definition is paused.
//
// A job can replace itself: it calls Cancel with its own context and id, and then enqueues its successor. That request
// does not cancel the job's context, or what the job enqueues afterwards. It takes effect when the job returns.
//
// If the definition has an [OnCancel] handler, that handler decides what happens. Otherwise the execution and
// its children are cancelled. If the execution does not exist and no event is waiting to create it, the
// request has no effect and the worker logs the id.
//
// Cancel does not read the execution. A typed record has no worker, so a request to cancel one waits until you discard
// it. [Fleet.Do] with [ActionCancel] reads first, and refuses such a record.
//
// Cancelling a parked workflow run makes it run its compensations and end, with two exceptions:
//
//   - If the workflow panics outside a step, the run is parked again, because the code after the panic might
//     register another compensation. The run compensates once you deploy a fix. A second Cancel makes it run
//     the compensations registered so far.
//   - If the workflow's code does not match the run's journal, or a compensation fails, the run stays parked.
//     It compensates after the cause is fixed.
//
// You can also request cancellation by sending an event of kind "fleet:cancel". With [At], that event acts as
// a deadline. Unlike Cancel, it waits for earlier events, for a run's executing steps, and for a parked run
// to be retried. With [WithReuse], it may cancel a later run at the same id.
func (f *Fleet) Cancel(ctx context.Context, definition, id string) *actor.DoneFuture {
	if call := invoke.CallOf(ctx); call != nil && call.IsRunningJob(f.store, definition, id) {
		return call.CancelOwnJob(ctx)
	}
	return f.process.SendUrgent(ctx, definition, id, record.CancelKind, nil)
}

// Terminate ends an execution immediately, without running its cancellation handler or compensations. A
// handler that is still running can no longer commit. The execution's children are cancelled, and its parent
// is notified. A finished execution is left unchanged.
//
// Terminate fails with [store.ErrConflict] for a typed record that no worker handles (see [Fleet.Do]). A record that
// handlers share is terminated, and loses its timers. If an id has no execution, and no event that would begin one, the
// error matches [store.ErrNotFound].
//
// Terminate also works while the execution's first event is waiting, running or parked. It blocks until the
// change is stored, and returns the same errors as [actor.Store.Update].
//
// On PostgreSQL, Terminate does not wait for a commit whose SQL is blocked on a lock. It does wait for a
// commit whose SQL is merely slow, and that commit may be stored first.
//
// Terminate works even if the execution's stored JSON is corrupt. As much of the JSON as fits is preserved in
// the execution's History under the key "unreadable". The parent is notified if its id can still be found in
// that JSON.
func (f *Fleet) Terminate(ctx context.Context, id string) error {
	return overtime.Change(ctx, func(ctx context.Context) error { return f.control.Terminate(ctx, id) })
}

// Suspend pauses one execution. Its events and timers wait until [Fleet.Resume], except for events that you
// retry with [Fleet.Replay]. A suspended execution can still be cancelled. Suspend blocks until the change is
// stored, and returns the same errors as [actor.Store.Update].
//
// You can suspend an execution before it has handled its first event. Suspend then stores an empty execution as a
// placeholder. If the waiting events are gone by the time you call Resume, the placeholder is deleted. If the id
// was used before, the placeholder is kept instead, as cancelled with the outcome "discarded".
//
// Suspend and Resume fail with [store.ErrConflict] for a typed record that no worker handles.
func (f *Fleet) Suspend(ctx context.Context, id string) error {
	_, err := control.Count(overtime.Change(ctx, func(ctx context.Context) error { return f.control.Suspend(ctx, id) }))
	return err
}

// Resume continues a suspended execution. It also retries a parked workflow run. If one of the execution's events
// is in backoff, even its first event, Resume retries that event immediately. Resume blocks until the change is
// stored, and returns the same errors as [actor.Store.Update].
//
// If an execution's children were ended or deleted outside the fleet, for example with SQL, calling Resume on the
// parent notifies it that they have ended. To find those children, Resume reads all unfinished children, 500 at a
// time. If the parent is suspended or halted, Resume checks the ten oldest children, and looks further only as long
// as it keeps finding children that have ended. In that case, call Resume again once the parent is running.
func (f *Fleet) Resume(ctx context.Context, id string) error {
	return overtime.Change(ctx, func(ctx context.Context) error { return f.control.Resume(ctx, id) })
}

// Parked returns parked events (dead letters), oldest first, each with its last error. It is meant for the
// events of handlers. To list parked jobs and workflow runs, use [Fleet.Jobs] with the state [JobParked].
//
// To get the next page of parked events, pass the last event's sequence number as the argument named after. A limit
// of 0 means 100. Parked returns the same errors as [store.Store.Inbox].
func (f *Fleet) Parked(ctx context.Context, after int64, limit int) ([]store.InboxEntry, error) {
	return f.store.Inbox(ctx, store.InboxQuery{Parked: true, After: after, Limit: limit}).Await(ctx)
}

// Replay retries the events with the given sequence numbers, such as those from [Fleet.Parked]. It has
// nothing to do with the replay of a workflow's function. To retry jobs and workflow runs, use
// [Fleet.RetryJobs] instead.
//
// When you replay a parked event, it is handled ahead of its execution's other waiting events. Events that are
// replayed together keep their order, and follow any that were replayed earlier. An event that is waiting for its
// next attempt is tried immediately. If an event is parked or waits because a field may have been renamed (see [Job]),
// Replay accepts the stored value.
//
// An execution that the event has halted (see [WithHalt]) continues by itself once the event succeeds, so you need not call
// [Fleet.Resume].
//
// If an event's execution has finished, so that no handler would get it, the event stays parked. Replay retries the other
// events, and then returns an error that matches [store.ErrConflict] and gives the reason.
//
// Replay drops some events with a warning instead of retrying them: cancelled events, and the timers and
// cancellation requests of a run that has ended. It works in batches of 500, is safe to repeat, and
// otherwise returns the engine's errors.
func (f *Fleet) Replay(ctx context.Context, seqs ...int64) error {
	_, err := f.menderOfNamed().ReplayOrRefuse(ctx, seqs)
	return err
}

// Discard permanently removes the parked or waiting events with the given sequence numbers, 500 per
// transaction. It returns the same errors as [actor.Store.Send].
//
// If a discarded event was waiting for a retry, the events behind it are handled immediately. A suspended
// execution stays suspended until [Fleet.Resume]. If the event was a job that had halted its id (see [WithHalt]), and
// no other job waits there, the job then ends as cancelled. A repeating timer continues with its next tick.
//
// Discarding a child's [Start] event ends the child as cancelled, with the outcome "discarded". If you discard the
// event that notifies a parent that its child has ended, the child is marked as finished without a result, and the
// [OnChild] handler does not run.
//
// The event for which a workflow run is executing a step stays, unless that step hangs. Discard removes the other events,
// and then returns an error that matches [store.ErrConflict]. To stop such a run, use [Fleet.Cancel].
func (f *Fleet) Discard(ctx context.Context, seqs ...int64) error {
	return f.control.DiscardOrRefuse(ctx, seqs...)
}

// Pause stops all processes from starting work of a definition, within about five seconds. Running jobs, handlers
// and steps finish, and other events wait. The pause survives restarts and lasts until [Fleet.Unpause].
//
// To pause a publisher, pass "publisher:" followed by its target as the definition. Pause blocks until the
// change is stored, and returns the same errors as [actor.Store.Update].
func (f *Fleet) Pause(ctx context.Context, definition string) error {
	_, err := f.process.SetPaused(ctx, definition, true)
	return err
}

// Unpause resumes a definition that [Fleet.Pause] has paused. It blocks until the change is stored, and
// returns the same errors as Pause.
func (f *Fleet) Unpause(ctx context.Context, definition string) error {
	_, err := f.process.SetPaused(ctx, definition, false)
	return err
}

// Paused returns the names of the paused definitions. It returns the same errors as [actor.Store.Load].
func (f *Fleet) Paused(ctx context.Context) ([]string, error) { return f.process.Paused(ctx) }
