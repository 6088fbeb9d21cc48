package fleet

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/store"
)

// StatusQueued is the status of an execution that has been accepted but has not completed its first event. That
// event may be waiting, running, retrying or parked. A finished execution has this status too if its id is about to
// be reused.
//
// StatusQueued is derived from the waiting events, and is never stored. [Fleet.List], [Fleet.Count] and [Fleet.Find]
// include queued executions only if the query names this status, and then report each id once. Fetching a page of
// queued executions scans the due events of the selected definitions, so request large pages. Listing them by time
// also reads the events' contents.
//
// The timestamps of a queued execution are the time when its first event was sent, and its Error is that
// event's error. It has no labels. A query that combines StatusQueued with a filter on Error is rejected.
const StatusQueued store.Status = record.StatusQueued

// Action is an operator's action on an execution, such as cancel or restart. Apply it to one execution with
// [Fleet.Do], or to many with [Fleet.DoAll]. To retry or cancel jobs and workflow runs, [Fleet.RetryJobs] and
// [Fleet.CancelJobs] are simpler.
//
// # What ActionMend does in rare cases
//
//   - Before a workflow run is retried, it finishes the steps that it is executing. A hung step runs again, and the
//     result of the hung attempt is dropped. For a hung job or handler, whichever attempt finishes first is
//     committed.
//   - A hung attempt still counts against its [WithLimit] limits. If that prevents the new attempt from
//     starting, restart the process that runs the hung attempt.
//   - After a failed job or run has been retried, a caller that repeats its call gets the new outcome instead of
//     the old error.
//   - After a failed child job has been retried, cancelling its parent no longer cancels the job.
//   - Strays stay parked, except those of a failed run (see below). With [WithReuse], so does any other event that was
//     parked before the execution began, or that its end has left parked. [Fleet.Replay] delivers them.
//   - [Fleet.Do] accepts a stored value that was refused because a field may have been renamed (see [Job]).
//     [Fleet.DoAll] does not.
//   - A retry keeps the most recent errors. A failed run that is retried loses any labels and status that it set
//     after the failed step.
//   - If the timer that should wake a workflow run is missing from the database, ActionMend recreates it. "quorate
//     check" and "quorate show" report such runs.
//
// ActionMend is also refused in these cases:
//
//   - A failed run cannot be retried if its failure cancelled running children or made it stop waiting for the reply
//     to a call. Restart the run instead.
//   - ActionMend cannot retry a failed job if a later job is about to reuse its id. Use [Fleet.MendJob] instead.
//   - A failed job cannot be retried if its input was too large to keep. Work that succeeded or was cancelled
//     cannot be retried either, nor can an execution that a handler has ended. Send the work again.
//
// # What a failed run keeps
//
// When a failed workflow run is retried or restarted, it receives the messages that it had not read, including those
// that arrived after it failed. Until then they are parked as strays, and you can discard those that the run should
// not get. With [WithStraysDropped], the run buffers them instead: up to 1,024 further messages, with a total of 1 MiB.
// Messages beyond that are parked. A failed child run buffers no messages.
//
// A run that is retried with ActionMend keeps its children and the messages that it has already read. ActionRestart
// drops those messages, and removes the run's labels and displayed status. If the workflow gave explicit ids to
// children that have finished, ActionRestart also deletes those children, so that they run again.
//
// # What ActionRestart does in rare cases
//
//   - When a restart deletes a child, it deletes the child's descendants too, except those whose ids can be reused
//     anyway. Messages that the deleted executions have published are still delivered.
//   - A restart may fail to delete a descendant with an id from SpawnAs. That happens if the descendant's own
//     parent has been removed or has called ContinueAsNew. Delete such a descendant yourself. A warning is logged
//     if the restarted run had compensated.
//   - If the run has called ContinueAsNew, a restart repeats only the part since the last such call, with that
//     call's input. Earlier children, stream entries and labels are kept, as are those of earlier runs under
//     [WithReuse]. Cancelled children from before the ContinueAsNew stay cancelled, and a warning is logged.
//   - In a restarted run, sleeps and timeouts start over, and steps lose the cursors that they stored with
//     [Progress].
//   - A restart keeps delayed events, so a delayed cancellation request also applies to the restarted run.
//   - A restart releases the [Once] keys of the messages that the run has received, so that the messages can be sent
//     again. The keys are kept in three cases where a message could arrive twice: the failed run left unread
//     messages or waiting events, it called ContinueAsNew, or the workflow uses WithReuse.
//   - If a caller repeats a call that was answered before the restart, the restarted run handles it as a new call,
//     and the old reply is not used.
type Action string

// The available actions. For the first four, see [Fleet.Cancel], [Fleet.Terminate], [Fleet.Suspend] and
// [Fleet.Resume].
const (
	ActionCancel    Action = "cancel"
	ActionTerminate Action = "terminate"
	ActionSuspend   Action = "suspend"
	ActionResume    Action = "resume"
	// ActionDelete removes an execution (see [store.Store.Delete]). A parent that is still waiting for it is
	// notified. [Fleet.Do] removes an execution in any status, even while it runs, without cleanup or
	// compensation. [Fleet.DoAll], the CLI and the web UI remove only finished or queued executions.
	//
	// ActionDelete also removes earlier jobs with the same id (see [WithHistory]). If retention has removed the
	// execution itself and only that history remains, you can omit the Version field of the summary that you pass to
	// [Fleet.Do].
	//
	// Deleting an execution that was listed with [StatusQueued] removes its waiting events and any finished run with
	// the same id. The execution is kept if it has started since it was listed.
	ActionDelete Action = "delete"
	// ActionRetryStep continues a workflow run from its failed step. The step may be waiting for another attempt,
	// or may have parked or failed the run. Steps that succeeded do not run again. If the run cannot be
	// continued, the error matches [store.ErrConflict] and gives the reason.
	//
	// [ActionMend] does this too, and also works for jobs and handlers.
	ActionRetryStep Action = "retry-step"
	// ActionMend immediately retries whatever is blocking an execution: parked events, events waiting for their
	// next attempt, or the step that parked or failed a workflow run. It also retries a step or handler that
	// hangs past its timeout, and abandons the hung goroutine. If the DefinitionID names a publisher (see
	// [Fleet.Pause]), it retries the execution's undelivered messages.
	//
	// With ActionMend, a job that has ended as failed runs again with its original input and without its
	// checkpoints, and its parent is not notified a second time. A failed job that a workflow started with flow.Call
	// cannot be retried in this way. In all other retries, work that has succeeded is not repeated. Idempotency keys
	// do not change.
	//
	// If there is nothing to retry, or an operator has suspended the execution, the error matches
	// [store.ErrConflict] and gives the reason.
	ActionMend Action = "mend"
	// ActionRestart starts a failed workflow run over, whether or not it has compensated. The run keeps its id,
	// its input and its unread messages. Its journal is cleared, so all steps run again, with new idempotency
	// keys.
	//
	// The restart deletes the finished children that the workflow started with explicit ids, along with their
	// descendants. It also deletes runs that were started only by this run's calls. If the run has called
	// ContinueAsNew, only the part since the last such call is restarted.
	//
	// Only a failed run without a parent can be restarted. A restart is also refused if a descendant that it would
	// delete is running or has a waiting event, or if the run has changed since you read its Version. The error then
	// matches [store.ErrConflict] and gives the reason.
	ActionRestart Action = "restart"
)

var unfinished = []store.Status{store.StatusPending, store.StatusRunning, store.StatusSuspended, store.StatusCancelling}

// actions tells to which executions DoAll applies each action: those with one of the statuses, and queued executions if
// queued is set. An action with a plan also examines each execution, and may refuse it.
var actions = map[Action]struct {
	statuses []store.Status
	queued   bool
	plan     mending.Action
}{
	ActionCancel:    {unfinished, true, nil},
	ActionTerminate: {unfinished, true, nil},
	ActionSuspend:   {unfinished, true, nil},
	ActionResume:    {unfinished, true, nil},
	ActionDelete:    {[]store.Status{store.StatusDone, store.StatusFailed, store.StatusCancelled}, true, nil},
	ActionRetryStep: {[]store.Status{store.StatusRunning, store.StatusSuspended, store.StatusFailed}, false, mending.RetryStep},
	ActionMend:      {[]store.Status{store.StatusRunning, store.StatusSuspended, store.StatusFailed}, true, mending.Mend},
	ActionRestart:   {[]store.Status{store.StatusFailed}, false, mending.Restart},
}

// Statuses returns the stored statuses of the executions to which [Fleet.DoAll] applies the action. For
// [ActionDelete] these are the finished statuses, although [Fleet.Do] deletes in any status. The result is
// empty for an unknown action.
func (a Action) Statuses() []store.Status { return slices.Clone(actions[a].statuses) }

// Narrow returns a copy of q that is restricted to the statuses in which [Fleet.DoAll] applies the action to an
// execution. If q names [StatusQueued], that status is kept for all actions except [ActionRetryStep] and
// [ActionRestart].
func (a Action) Narrow(q store.ListQuery) store.ListQuery {
	fitting := a.Statuses()
	if q.Status != nil {
		if actions[a].queued {
			fitting = append(fitting, StatusQueued)
		}
		fitting = slices.DeleteFunc(fitting, func(s store.Status) bool { return !slices.Contains(q.Status, s) })
	}
	q.Status = append([]store.Status{}, fitting...) // nil would select all
	return q
}

// Do applies an operator's action, such as cancel or restart, to one execution, and blocks until the change
// is stored. To retry or cancel jobs and workflow runs, use [Fleet.RetryJobs] or [Fleet.CancelJobs] instead.
//
// Identify the execution by setting ID, DefinitionID and Version in the [store.Summary]. Version is the revision of
// the stored execution, not a workflow version. For a queued execution, also set Status to [StatusQueued]. See each
// action for its errors. Unlike [Fleet.DoAll], Do applies [ActionDelete] even to an unfinished execution.
//
// A parked job counts as a queued execution, so set the summary's Status to [StatusQueued] to act on it. Once the job
// is cancelled, it no longer counts as queued, and its parked start is removed. If a newer job has ended at the id, the id
// still stands for that one.
//
// [ActionCancel], [ActionTerminate], [ActionSuspend] and [ActionResume] are for work, so they fail with [store.ErrConflict]
// for a typed record that no worker handles. That is any record, unless handlers from [Define] have run under its
// definition's name.
//
// No change begins after ctx has ended. A change that has begun gets one more second to finish. If it does not, the
// error matches [store.ErrOutcomeUnknown], and the change may still be stored. A change that an outage stops halfway has
// that error too. This applies to the other operator methods, such as [Fleet.Terminate], [Fleet.Replay] and [Fleet.Pause].
func (f *Fleet) Do(ctx context.Context, a Action, it store.Summary) error {
	_, err := hidden.Of(f).DoAndCount(ctx, a, it)
	return err
}

// DoAndCount is [Fleet.Do] that returns 1 if the action has changed anything.
func (b bridge) DoAndCount(ctx context.Context, a Action, it store.Summary) (int, error) {
	if plan := actions[a].plan; plan != nil {
		return control.Count(b.f.menderOfNamed().Do(ctx, plan, it))
	}
	waiting, err := b.f.queued.Among(ctx, []store.Summary{it})
	if err != nil {
		return 0, err
	}
	return control.Count(overtime.Change(ctx, func(ctx context.Context) error { return b.f.do(ctx, a, it, waiting[it.ID], b.f.control) }))
}

// do is Do. q is nil unless the execution was listed as queued, and still is.
func (f *Fleet) do(ctx context.Context, a Action, it store.Summary, q *queued.Execution, operator control.Operator) error {
	switch {
	case a == ActionDelete && it.Status == StatusQueued:
		return operator.DeleteQueued(ctx, it, q)
	case q == nil:
	case a == ActionCancel, a == ActionTerminate:
		return endQueued(ctx, a, q, operator)
	case a == ActionSuspend:
		return operator.ChangeQueued(ctx, q, lifecycle.Suspend)
	case a == ActionResume:
		return operator.ResumeQueued(ctx, q)
	}
	switch a {
	case ActionCancel:
		if err := operator.CheckCancellation(ctx, it.ID); err != nil {
			return err
		}
		if err := operator.CheckRepeatedCancel(ctx, it.DefinitionID, it.ID); err != nil {
			return err
		}
		return overtime.Submit(ctx, func() *actor.DoneFuture { return f.Cancel(ctx, it.DefinitionID, it.ID) })
	case ActionTerminate:
		return f.Terminate(ctx, it.ID)
	case ActionSuspend:
		return operator.Suspend(ctx, it.ID)
	case ActionResume:
		return operator.ResumeIfHeld(ctx, it.ID)
	case ActionDelete:
		return operator.Delete(ctx, it, false)
	}
	return &store.InvalidError{Field: "Action", Reason: "is not a known action"}
}

// endQueued cancels or terminates a queued execution.
func endQueued(ctx context.Context, a Action, q *queued.Execution, operator control.Operator) error {
	if hasEndedAll, err := operator.CancelOutdated(ctx, q); hasEndedAll || err != nil {
		return err
	}
	if a == ActionTerminate {
		return operator.ChangeQueued(ctx, q, lifecycle.Terminate)
	}
	if err := operator.CancelQueued(ctx, q); err != nil {
		return err
	}
	// The error is ignored, because the request to cancel is already stored and will be carried out later.
	_ = operator.CancelIfPaused(overtime.Without(ctx), q.First.DefinitionID, q.First.ExecutionID)
	return nil
}

// DoAll applies an action to many executions, such as the result of [Fleet.Find], and returns how many it
// changed. It blocks until all changes are stored. If some changes fail, it returns one of their errors, and
// other executions may still have been changed. If the error matches [store.ErrOutcomeUnknown], the count may be too
// low. See [Fleet.Do] for what happens when ctx ends.
//
// DoAll skips an execution if it has changed since it was listed and the action no longer applies to it. It also
// skips the records that Do refuses.
// [ActionDelete] also skips unfinished executions, and finished ones whose id is about to be reused by a waiting job
// or run, unless they were listed with [StatusQueued].
func (f *Fleet) DoAll(ctx context.Context, a Action, found []store.Summary) (n int, err error) {
	if plan := actions[a].plan; plan != nil {
		n, err = f.mender().DoAll(ctx, plan, found)
	} else {
		n, err = f.doAll(ctx, a, found, f.control)
	}
	if n > 0 {
		err = overtime.Partial(err)
	}
	if errors.Is(err, store.ErrOutcomeUnknown) {
		err = fmt.Errorf("%d of %d executions were changed, and others may have been: %w", n, len(found), err)
	} else if err != nil {
		err = fmt.Errorf("%d of %d executions were not changed: %w", len(found)-n, len(found), err)
	}
	return n, err
}

// DeleteSparingFailedJobs is DoAll with [ActionDelete], but leaves the earlier jobs of the ids that have failed.
func (b bridge) DeleteSparingFailedJobs(ctx context.Context, found []store.Summary) (int, error) {
	deleter := b.f.control
	deleter.SparesFailedJobs = true
	return b.f.doAll(ctx, ActionDelete, found, deleter)
}

func (f *Fleet) doAll(ctx context.Context, a Action, found []store.Summary, operator control.Operator) (int, error) {
	waiting, err := f.queued.Among(ctx, found)
	if err != nil {
		return 0, err
	}
	if a == ActionCancel || a == ActionTerminate {
		return f.endAncestorsFirst(ctx, a, found, waiting)
	}
	return f.doEach(ctx, a, found, waiting, operator)
}

// doEach applies an action to a list in no particular order. waiting holds the executions of the list that are queued.
func (f *Fleet) doEach(ctx context.Context, a Action, found []store.Summary, waiting map[string]*queued.Execution, operator control.Operator) (n int, failure error) {
	var mu sync.Mutex
	var g errgroup.Group
	g.SetLimit(256) // they share transactions
	for _, it := range found {
		g.Go(func() error {
			applies := false
			err := overtime.Change(ctx, func(ctx context.Context) (err error) {
				applies, err = f.doIfApplies(ctx, a, it, waiting[it.ID], operator)
				return err
			})
			mu.Lock()
			defer mu.Unlock()
			if err == nil && applies {
				n++
			} else if !overtime.IsOvertaken(err) {
				failure = overtime.Graver(failure, err)
			}
			return nil
		})
	}
	_ = g.Wait()
	return n, failure
}

// doIfApplies skips an execution that was listed as queued, and has finished since. q is as for do.
func (f *Fleet) doIfApplies(ctx context.Context, a Action, it store.Summary, q *queued.Execution, operator control.Operator) (applies bool, _ error) {
	if it.Status == StatusQueued && q == nil { // it has begun, or is gone
		if isOpen, err := f.control.IsOpen(ctx, it.ID); !isOpen {
			return false, err
		}
	}
	switch {
	case a == ActionDelete && it.Status == StatusQueued:
		return true, operator.DeleteQueued(ctx, it, q)
	case a == ActionDelete:
		return true, operator.Delete(ctx, it, true)
	}
	n, err := control.Count(f.do(ctx, a, it, q, operator))
	return n > 0, err
}

// List returns one page of the executions that match q. It is meant for executions with handlers. To list
// jobs and workflow runs with their states and errors, use [Fleet.Jobs].
//
// Executions that have not completed their first event are included only if q names [StatusQueued]. The
// fleet's internal records are omitted. In other respects List behaves like [store.Store.List].
func (f *Fleet) List(ctx context.Context, q store.ListQuery) (store.Page, error) {
	if queued.IsSelected(q) {
		return f.queued.List(ctx, q)
	}
	page, err := f.store.List(ctx, q).Await(ctx)
	page.Items = slices.DeleteFunc(page.Items, func(it store.Summary) bool { return it.DefinitionID == record.SettingsID })
	return page, err
}

// Count counts the executions that [Fleet.List] would return for q. In other respects it behaves like
// [store.Store.Count].
func (f *Fleet) Count(ctx context.Context, q store.ListQuery) (store.Count, error) {
	if queued.IsSelected(q) {
		return f.queued.Count(ctx, q)
	}
	n, err := f.store.Count(ctx, q).Await(ctx)
	mayIncludeSettings := err == nil && !n.More && n.N > 0 && q.DefinitionID == ""
	if !mayIncludeSettings {
		return n, err
	}
	q.DefinitionID = record.SettingsID
	own, err := f.store.Count(ctx, q).Await(ctx)
	n.N -= own.N
	return n, err
}

// Find pages through [Fleet.List] and returns up to limit executions that match q. It also reports whether
// there are more. To find jobs and workflow runs, use [Fleet.Jobs] instead.
//
// Find ignores q.Limit and q.Cursor, and makes one query per thousand executions. It returns the same errors
// as [store.Store.List].
func (f *Fleet) Find(ctx context.Context, q store.ListQuery, limit int) (found []store.Summary, more bool, err error) {
	if limit < 0 {
		return nil, false, &store.InvalidError{Field: "limit", Reason: "is negative"}
	}
	for q.Cursor = ""; ; {
		q.Limit = min(limit-len(found), math.MaxInt32-1) + 1
		// Each page of queued executions goes through the whole backlog, so those pages are not capped.
		if !queued.IsSelected(q) {
			q.Limit = min(1000, q.Limit)
		}
		page, err := f.List(ctx, q)
		if err != nil {
			return nil, false, err
		}
		found = append(found, page.Items...)
		if len(found) > limit {
			return found[:limit], true, nil
		}
		if q.Cursor = page.Next; q.Cursor == "" {
			return found, false, nil
		}
	}
}
