package fleet

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet/internal/admin/control"
	"github.com/quorate/quorate/actor/fleet/internal/admin/mending"
	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// StatusQueued is the status of an execution that was accepted and has handled no event: its first one waits,
// runs, is tried again or is parked. So is the next run of a finished id. It is never stored. [Fleet.List],
// [Fleet.Count] and [Fleet.Find] select these only if their query names it, and then show each id once.
//
// The times of such an execution are when its first event was sent, and its Error is that event's. It has no
// labels, and a filter by Error is refused. Each page goes through the due events of the definitions
// concerned, so ask for large pages; a list by time also reads the events.
const StatusQueued store.Status = record.StatusQueued

// Action is what people do to executions, one by one or all that a filter selects.
//
// # What ActionMend does in rare cases
//
//   - A run first finishes the steps that it is executing. A hung step runs again, and the result of the hung attempt is
//     dropped. Of a hung job or handler, the first attempt to finish counts.
//   - A hung attempt keeps its permits of [WithLimit]. If that keeps the new attempt from starting, restart the process of
//     the hung one.
//   - A caller that got the error of a failed job or run gets the new outcome if it repeats the call.
//   - Cancelling the parent of a failed job that was mended no longer cancels that job.
//   - The latest errors stay. A failed run loses the labels and the status that it has set after the failed step.
//   - A run whose timer is gone, as "quorate check" and "quorate show" report, gets it anew.
//
// It is refused for these too:
//
//   - A failed run with a call that it has given up. Its own failure also cancels the children that still run, which then
//     stand in the way. Restart such a run.
//   - A failed job whose id a later job is about to take. Use [Fleet.MendJob].
//   - A failed job whose input was too large to keep, and an execution that has ended in any other way. Send the work
//     again.
//   - A hung handler whose event was delegated, while a worker of release 0.5 runs its definition. Restart the process that
//     the error names.
//
// # What a failed run keeps
//
// After a mend or a restart, the run receives the messages that it had not read, also those that came after its failure.
// It keeps up to 1,024 further messages for its second try, of 1 MiB in all. Later ones are parked, and with
// [WithStraysParked] all are. A child keeps none, since it gets no second try.
//
// A mend also keeps the messages that the run has received, and its children. A restart drops those messages, removes the
// run's labels and the status that it shows, and deletes its finished children at chosen ids, so that they run again.
//
// # What ActionRestart does in rare cases
//
//   - Descendants are deleted in all generations, but messages that they have published are still delivered. Ids that can
//     be reused need no deletion.
//   - Runs that a descendant has begun at chosen ids are not found if that descendant is gone or has continued as new.
//     Delete them yourself; the log warns if the run has compensated.
//   - After ContinueAsNew it repeats only the last round, with that round's input. The children, stream entries and labels
//     of earlier rounds stay, and so do those of earlier runs under [WithReuse]. Children from before a ContinueAsNew stay
//     cancelled, and the log warns of that.
//   - Sleeps, timeouts and the cursors of steps begin anew.
//   - Delayed events stay, so a delayed request to cancel holds for the second try too.
//   - The [Once] keys of the messages that the run has received are freed. They are kept where a repeated message would
//     arrive twice: if the failed run leaves unread messages or waiting events to the new one, if it has continued as new,
//     or if the workflow has WithReuse. A call that the failed try has answered is decided anew in any case.
type Action string

// The actions. The first four are methods of [Fleet], which say more.
const (
	ActionCancel    Action = "cancel"
	ActionTerminate Action = "terminate"
	ActionSuspend   Action = "suspend"
	ActionResume    Action = "resume"
	// ActionDelete removes an execution: see [store.Store.Delete]. [Fleet.Do] removes it in any status, also
	// while it runs, without cleanup or compensation. [Fleet.DoAll], the CLI and the web UI remove only those that have
	// finished or are queued. A parent that still waits for it hears of its end.
	// The earlier jobs of its id go too, also if retention has left nothing else there; no Version is needed then.
	// One that was listed with [StatusQueued] is removed with its events and the run before it, unless it has begun since.
	ActionDelete Action = "delete"
	// ActionRetryStep lets the run of a workflow go on from the step that failed, whether that waits for
	// another attempt, has parked the run or has failed it. Steps that have succeeded do not run again.
	// Where that cannot be done, the error matches [store.ErrConflict] and says why.
	//
	// Deprecated: Use [ActionMend], which does this too, and also works for jobs and handlers.
	ActionRetryStep Action = "retry-step"
	// ActionMend retries whatever holds an execution up: its parked events, those that wait for another attempt,
	// the step that has parked or failed a workflow's run, and steps and handlers that ignore their timeout, whose goroutines are left behind.
	// A job that has ended as failed runs again with its input and without its checkpoints, unless a workflow has called it.
	// Its parent hears nothing more. Apart from that, nothing that has succeeded runs again, and idempotency keys stay.
	// With the definition of a publisher (see [Fleet.Pause]) it retries the execution's messages. If nothing can be
	// retried, or an operator has suspended the execution, the error matches [store.ErrConflict] and says why.
	ActionMend Action = "mend"
	// ActionRestart begins a workflow's run that has failed anew, compensated or not: under its id, with its input and
	// an empty journal. All steps run again, with new idempotency keys. It gets the messages that it has not received.
	// Its finished children at chosen ids are deleted with their own, and so are the runs that only its calls have started. After
	// ContinueAsNew, all this concerns only the last round. For anything else, for a child, while one of those descendants runs
	// or has an event, and if the Version is not the stored one, the error matches [store.ErrConflict] and says why.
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

// Statuses returns in which stored statuses executions are that [Fleet.DoAll] can change with the action. So for
// [ActionDelete] it has those that have finished, although [Fleet.Do] deletes in any. It is empty for
// an action that does not exist.
func (a Action) Statuses() []store.Status { return slices.Clone(actions[a].statuses) }

// Narrow returns q without the statuses in which [Fleet.DoAll] can change nothing. If q names [StatusQueued],
// that stays for all actions but [ActionRetryStep] and [ActionRestart].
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

// Do does something to one execution, of which it needs the ID, the DefinitionID and the Version, and the Status if
// that is [StatusQueued]. It blocks until that is stored. The errors are those of the action's method.
// Unlike [Fleet.DoAll], it applies [ActionDelete] also to an execution that has not finished.
//
// A parked job has StatusQueued until it is cancelled. After that, [Fleet.Discard] removes it.
func (f *Fleet) Do(ctx context.Context, a Action, it store.Summary) error {
	if plan := actions[a].plan; plan != nil {
		return f.mender().Do(ctx, plan, it)
	}
	waiting, err := f.queued.Among(ctx, []store.Summary{it})
	if err != nil {
		return err
	}
	return f.do(ctx, a, it, waiting[it.ID])
}

// do is Do. q is nil unless the execution was listed as queued, and still is.
func (f *Fleet) do(ctx context.Context, a Action, it store.Summary, q *queued.Execution) error {
	switch {
	case a == ActionDelete && it.Status == StatusQueued:
		return f.control.DeleteQueued(ctx, it, q)
	case q == nil:
	case a == ActionCancel:
		return f.cancelQueued(ctx, q)
	case a == ActionTerminate:
		return f.control.ChangeQueued(ctx, q, lifecycle.Terminate)
	case a == ActionSuspend:
		return f.control.ChangeQueued(ctx, q, lifecycle.Suspend)
	case a == ActionResume:
		return f.process.Wake(ctx, it.DefinitionID, it.ID)
	}
	switch a {
	case ActionCancel:
		_, err := f.Cancel(ctx, it.DefinitionID, it.ID).Await(ctx)
		return err
	case ActionTerminate:
		return f.Terminate(ctx, it.ID)
	case ActionSuspend:
		return f.Suspend(ctx, it.ID)
	case ActionResume:
		return f.Resume(ctx, it.ID)
	case ActionDelete:
		return f.control.Delete(ctx, it, false)
	}
	return &store.InvalidError{Field: "Action", Reason: "is not one of the actions"}
}

func (f *Fleet) cancelQueued(ctx context.Context, q *queued.Execution) error {
	if err := f.control.CancelQueued(ctx, q); err != nil {
		return err
	}
	_ = f.control.CancelIfPaused(ctx, q.First.DefinitionID, q.First.ExecutionID) // after an error, the request still holds
	return nil
}

// DoAll does something to many executions, and returns how many were changed. Those that have
// moved on meanwhile, so that it does not apply any more, are skipped; [ActionDelete] skips those that
// have not finished, or whose next run waits, unless they are listed as queued. It blocks until all is
// stored. After an error, which is the first one, others may have been changed.
func (f *Fleet) DoAll(ctx context.Context, a Action, found []store.Summary) (n int, err error) {
	if plan := actions[a].plan; plan != nil {
		n, err = f.mender().DoAll(ctx, plan, found)
	} else {
		n, err = f.doAll(ctx, a, found, f.control)
	}
	if err != nil {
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

func (f *Fleet) doAll(ctx context.Context, a Action, found []store.Summary, deleter control.Operator) (int, error) {
	waiting, err := f.queued.Among(ctx, found)
	if err != nil {
		return 0, err
	}
	if a == ActionCancel {
		return f.cancelAncestorsFirst(ctx, found, waiting)
	}
	return f.doEach(ctx, a, found, waiting, deleter)
}

// doEach applies an action to a list in no particular order. waiting holds the executions of the list that are queued.
func (f *Fleet) doEach(ctx context.Context, a Action, found []store.Summary, waiting map[string]*queued.Execution, deleter control.Operator) (int, error) {
	var n atomic.Int64
	var g errgroup.Group
	g.SetLimit(256) // they share transactions
	for _, it := range found {
		g.Go(func() error {
			var err error
			applies := it.Status != StatusQueued || waiting[it.ID] != nil
			if !applies { // it has begun, or is gone
				applies, err = f.control.IsOpen(ctx, it.ID)
			}
			switch {
			case !applies:
			case a == ActionDelete && it.Status == StatusQueued:
				err = deleter.DeleteQueued(ctx, it, waiting[it.ID])
			case a == ActionDelete:
				err = deleter.Delete(ctx, it, true)
			default:
				err = f.do(ctx, a, it, waiting[it.ID])
			}
			if errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrNotFound) {
				return nil
			}
			if err == nil && applies {
				n.Add(1)
			}
			return err
		})
	}
	err := g.Wait()
	return int(n.Load()), err
}

// List returns a page of executions, without what the fleet keeps for itself, and with those that
// have not begun if q names [StatusQueued]. The rest is as for [store.Store.List].
func (f *Fleet) List(ctx context.Context, q store.ListQuery) (store.Page, error) {
	if queued.IsSelected(q) {
		return f.queued.List(ctx, q)
	}
	page, err := f.store.List(ctx, q).Await(ctx)
	page.Items = slices.DeleteFunc(page.Items, func(it store.Summary) bool { return it.DefinitionID == record.SettingsID })
	return page, err
}

// Count counts the executions that [Fleet.List] returns. The rest is as for [store.Store.Count].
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

// Find returns the executions that q selects, up to limit, and whether there are more. Its Limit
// and Cursor mean nothing. It blocks for a read per thousand. The errors are those of
// [store.Store.List].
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
