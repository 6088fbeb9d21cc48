package fleet

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// Action is what people do to executions, one by one or all that a filter selects.
type Action string

// The actions. The first four are methods of [Fleet], which say more.
const (
	ActionCancel    Action = "cancel"
	ActionTerminate Action = "terminate"
	ActionSuspend   Action = "suspend"
	ActionResume    Action = "resume"
	// ActionDelete removes an execution that has finished: see [store.Store.Delete]. A parent
	// that still waits for it hears of its end.
	ActionDelete Action = "delete"
	// ActionRetryStep lets the run of a workflow go on from the step that failed, whether that waits for
	// another attempt, has parked the run or has failed it. Steps that have succeeded do not run again.
	// Where that cannot be done, the error matches [store.ErrConflict] and says why.
	ActionRetryStep Action = "retry-step"
)

// Statuses returns in which statuses executions are that the action can change. It is empty for
// an action that does not exist.
func (a Action) Statuses() []store.Status {
	switch a {
	case ActionCancel, ActionTerminate, ActionSuspend, ActionResume:
		return []store.Status{store.StatusPending, store.StatusRunning, store.StatusSuspended, store.StatusCancelling}
	case ActionRetryStep:
		return []store.Status{store.StatusRunning, store.StatusSuspended, store.StatusFailed}
	case ActionDelete:
		return []store.Status{store.StatusDone, store.StatusFailed, store.StatusCancelled}
	}
	return nil
}

// Narrow returns q without the statuses in which the action can change nothing.
func (a Action) Narrow(q store.ListQuery) store.ListQuery {
	fitting := a.Statuses()
	if q.Status != nil {
		fitting = slices.DeleteFunc(fitting, func(s store.Status) bool { return !slices.Contains(q.Status, s) })
	}
	q.Status = append([]store.Status{}, fitting...) // nil would select all
	return q
}

// Do does something to one execution, of which it needs the ID, the DefinitionID and the Version.
// It blocks until that is stored. The errors are those of the action's method.
func (f *Fleet) Do(ctx context.Context, a Action, it store.Summary) error {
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
		return f.control.Delete(ctx, it)
	case ActionRetryStep:
		return f.retryStep(ctx, it.ID)
	}
	return &store.InvalidError{Field: "Action", Reason: "is not one of the actions"}
}

// DoAll does something to many executions, and returns how many were changed. Those that have
// moved on meanwhile, so that it does not apply any more, are skipped. It blocks until all is
// stored. After an error, which is the first one, others may have been changed.
func (f *Fleet) DoAll(ctx context.Context, a Action, found []store.Summary) (int, error) {
	var n atomic.Int64
	var g errgroup.Group
	g.SetLimit(256) // they share transactions
	for _, it := range found {
		g.Go(func() error {
			err := f.Do(ctx, a, it)
			if errors.Is(err, store.ErrConflict) || errors.Is(err, store.ErrNotFound) {
				return nil
			}
			if err == nil {
				n.Add(1)
			}
			return err
		})
	}
	err := g.Wait()
	if err != nil {
		err = fmt.Errorf("%d of %d executions were not changed: %w", len(found)-int(n.Load()), len(found), err)
	}
	return int(n.Load()), err
}

// List returns a page of executions, without what the fleet keeps for itself. The rest is as for
// [store.Store.List].
func (f *Fleet) List(ctx context.Context, q store.ListQuery) (store.Page, error) {
	page, err := f.store.List(ctx, q).Await(ctx)
	page.Items = slices.DeleteFunc(page.Items, func(it store.Summary) bool { return it.DefinitionID == record.SettingsID })
	return page, err
}

// Count counts executions, without what the fleet keeps for itself. The rest is as for
// [store.Store.Count].
func (f *Fleet) Count(ctx context.Context, q store.ListQuery) (store.Count, error) {
	n, err := f.store.Count(ctx, q).Await(ctx)
	if err != nil || n.More || n.N == 0 || q.DefinitionID != "" {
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
	for q.Cursor = ""; ; {
		q.Limit = min(1000, limit-len(found)+1)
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
