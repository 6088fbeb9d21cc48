package mending

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// A run that has failed because of a child can continue if it has neither compensated nor acted on that failure. Only
// its worker can determine this, so the worker lists in the journal's header the entries that a retry reopens.
//
// The children are retried first. Then one commit reopens the run and makes it wait for them again. An interrupted
// retry therefore leaves the run failed, and can be repeated. A child may end before that commit, while the run still
// ignores its end. So the commit wakes each child, and a child that has ended notifies its parent again.

// isAwaited reports whether x is a child that a retry of its failed ancestors would wait for again.
func (r *Retrier) isAwaited(ctx context.Context, x *store.Execution) (bool, error) {
	if children, isKnown := r.awaited[x.ParentID]; isKnown || x.ParentID == "" {
		return children[x.ID], nil
	}
	children := make(map[string]bool)
	r.awaited[x.ParentID] = children
	parent, err := r.Store.Load(ctx, x.ParentID).Await(ctx)
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, store.ErrInvalidData) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	h, _, _ := runlog.HeaderOf(parent)
	if parent.Status != store.StatusFailed || len(h.Reopens) == 0 {
		return false, nil
	}
	if isAwaited, err := r.isAwaited(ctx, parent); err != nil || !isAwaited && parent.ParentID != "" {
		return false, err
	}
	_, entries, err := r.readReopened(ctx, parent, h)
	if err != nil {
		return false, err
	}
	for _, e := range entries {
		children[e.Child] = true
	}
	return children[x.ID], nil
}

// readReopened returns a run's journal exactly as it is stored, unlike [Run.Entries], and the entries that a retry
// reopens.
func (r *Retrier) readReopened(ctx context.Context, x *store.Execution, h runlog.Header) (journal, reopened []*runlog.Entry, _ error) {
	journal, err := tables.ReadJournal(ctx, r.Store.Sync(), x, h.Entries)
	for _, e := range journal {
		if _, found := slices.BinarySearch(h.Reopens, e.Index); found {
			reopened = append(reopened, e)
		}
	}
	return journal, reopened, err
}

// reopening builds the plan that reopens one run.
type reopening struct {
	*Retrier
	// step builds the run's commit. before holds the plans for its children, which are carried out first.
	step   *effects.Step
	before []Plan
}

// reopen returns the plan that retries a run which has failed because of a child. It also handles such a child if that
// is a run which has failed at a step.
func (r *Retrier) reopen(ctx context.Context, failed *store.Execution, run *Run) Plan {
	h, _, _ := runlog.HeaderOf(failed)
	journal, entries, err := r.readReopened(ctx, failed, h)
	if err != nil {
		return Plan{Err: err}
	}
	if entries == nil && h.RetryWithParent == "" {
		return notRetried(failed.ID, run.NoRetry)
	}
	x := failed.Clone()
	o := &reopening{Retrier: r, step: effects.New(ctx, r.Store.Sync(), x)}
	s := o.step
	s.Priority = record.CarriedBy(failed).Priority
	s.RemoveFailureReplies(failed)
	record.Reopen(x)
	if err := o.reopenEntries(ctx, journal, entries); err != nil {
		return Plan{Err: err}
	}
	if entries == nil {
		h.RetryFrom, h.RetryWithParent = h.RetryWithParent, "" // the worker does the rest, as for a mend
		s.SendUrgent(x.DefinitionID, x.ID, record.RetryKind)
	} else {
		h.ForgetFailure()
		s.SendUrgent(x.DefinitionID, x.ID, record.ResumeKind) // ignored if the run has failed again by then
	}
	h.Stamp = ""
	h.Position = record.Position{Step: record.PositionIn(failed).Step, State: record.StepRunning, Since: time.Now()}
	s.Check(runlog.Write(r.Store.Sync(), &s.Commit, h, entries, nil))
	return Plan{Err: s.Err, do: func(ctx context.Context) error {
		for some := range slices.Chunk(o.before, batch) {
			if err := errors.Join(r.carryOut(ctx, some)...); err != nil {
				return err
			}
		}
		return r.Commit(ctx, &s.Commit)
	}}
}

func (o *reopening) reopenEntries(ctx context.Context, journal, entries []*runlog.Entry) error {
	var children []*runlog.Entry
	for _, e := range entries {
		if e.Kind == runlog.Child && e.State == runlog.Failed {
			children = append(children, e)
		}
		if e.Kind == runlog.Step {
			e.AttemptsBeforeRetry, e.Due = e.Attempts, 0
		}
		e.State, e.Ended = runlog.Waiting, 0
	}
	s := o.step
	all, err := s.Family.All(nil)
	if err != nil {
		return err
	}
	// Several children may have used the same id, and only the latest is still stored.
	rows, places := make(map[string]store.ChildRow), make(map[string]int)
	for _, row := range all {
		rows[row.ID] = row
	}
	for _, e := range journal {
		places[e.Child] = e.Index
	}
	for i, load := range process.LoadAll(ctx, o.Store, children, func(e *runlog.Entry) string { return e.Child }) {
		e := children[i]
		child, err := load.Await(ctx)
		if errors.Is(err, store.ErrNotFound) || places[e.Child] != e.Index {
			return o.refusal(e, "is no longer stored; restart the run")
		}
		if err != nil {
			return err
		}
		if err := o.reopenChild(ctx, e, rows[e.Child], child); err != nil {
			return err
		}
		e.Error, e.Order, e.IsCancelledChild = nil, 0, false
	}
	s.Family.Apply(s.Changed)
	s.Family.Save(&s.Commit, false) // only its owner moves children to rows of their own
	return nil
}

func (o *reopening) refusal(child *runlog.Entry, why string) error {
	return refusal{o.step.ID, "retried", fmt.Sprintf("its child %q %s", runlog.BaseName(child.Name), why)}
}

// reopenChild makes the run wait for a child again. The entry of a cancelled job stays in the state Waiting, so the run
// starts that job again with the same id and key.
func (o *reopening) reopenChild(ctx context.Context, e *runlog.Entry, row store.ChildRow, child *store.Execution) error {
	s := o.step
	switch {
	case child.ParentID != s.ID || !record.HasChildToken(child, row.Child.Key):
		return o.refusal(e, "has lost its id to other work; restart the run")
	case e.IsCancelledChild && record.PhaseOf(child) == record.Queued: // left by an interrupted retry
		return nil
	case child.Status == store.StatusCancelled && !e.IsCancelledChild:
		return o.refusal(e, "was cancelled after it had failed; restart the run")
	case child.Status == store.StatusCancelled && !record.HasNoState(child): // a job has no state before its end
		return o.refusal(e, "was cancelled halfway; restart the run")
	case child.Status == store.StatusCancelled:
		c := &store.Commit{Execution: record.RequeuedChild(child)}
		o.before = append(o.before, Plan{do: func(ctx context.Context) error { return o.Commit(ctx, c) }})
		return o.checkIsIdle(ctx, child)
	case child.Status == store.StatusFailed:
		if err := o.retryChild(ctx, e, child); err != nil {
			return err
		}
	case !child.Status.Finished() && record.WasParentNotified(child):
		return o.refusal(e, "was mended, and has not ended yet; try again then")
	}
	if child.Status == store.StatusDone {
		s.ResendChildEnd(child)
	} else {
		s.Wake(child.DefinitionID, child.ID, record.Wake{Outside: true, Handled: true})
	}
	e.State = runlog.Running
	row.Child.Finished, row.Child.Outcome = false, ""
	s.Changed = append(s.Changed, row)
	record.RunningChildren.Set(s.Commit.Execution, int64(s.Running()+1))
	return nil
}

func (o *reopening) retryChild(ctx context.Context, e *runlog.Entry, child *store.Execution) error {
	if child.FinishedAt.After(o.began) {
		return o.refusal(e, "has just failed again")
	}
	run, err := o.ReadRun(ctx, child)
	if err != nil {
		return err
	}
	var p Plan
	switch {
	case run != nil:
		p = o.reopen(ctx, child, run)
	case record.HasEndedAsJob(child):
		p = o.lastJob(ctx, child, record.ChosenBy(child) != "")
	default:
		return o.refusal(e, "is neither a job nor a run; restart the run")
	}
	if why := Why(p.Err); why != "" {
		return o.refusal(e, "cannot be retried: "+why)
	}
	o.before = append(o.before, p)
	return p.Err
}
