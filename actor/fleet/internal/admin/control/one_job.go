package control

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/report/overtime"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store"
)

// This file has the actions on single jobs. They do not affect the other jobs that wait at the same id.

// RunNow makes events due now that were sent for later, or that their handler has postponed.
func (o Operator) RunNow(ctx context.Context, seqs ...int64) error {
	return o.changeInParts(ctx, seqs, func(ctx context.Context, waiting, _ []store.InboxEntry) error {
		now := time.Now()
		var delayed, postponed []store.InboxEntry
		var moved []int64
		for _, e := range waiting {
			if e.At.After(now) {
				delayed = append(delayed, e)
				moved = append(moved, e.Seq)
			} else {
				postponed = append(postponed, e)
			}
		}
		if err := o.notifyOwners(ctx, postponed, func([]int64) record.Wake { return record.Wake{} }); err != nil {
			return err
		}
		if len(moved) == 0 {
			return nil
		}
		if err := untilKnown(ctx, func() error { return tables.Inbox{Store: o.Store.Sync()}.MakeDue(ctx, moved, now) }); err != nil {
			return err
		}
		// An owner reads delayed events ahead, and must not handle them again under their old numbers.
		return o.notifyOwners(ctx, delayed, func(seqs []int64) record.Wake { return record.Wake{Discarded: seqs, Handled: true} })
	})
}

// Definition is what an operator can find out about a definition, even if this process lacks it.
type Definition struct {
	cleanup.Kind
	HasWorkers, IsPaused bool
}

// DefinitionOf reads the kind and the current state of a definition.
func (o Operator) DefinitionOf(ctx context.Context, name string) (d Definition, err error) {
	if d.Kind, err = o.kindOf(ctx, name); err != nil {
		return d, err
	}
	paused, err := o.Paused(ctx)
	if err != nil {
		return d, err
	}
	d.IsPaused = slices.Contains(paused, name)
	d.HasWorkers, err = o.HasWorkers(ctx, name)
	return d, err
}

// CancelJob ends the job of a start as cancelled, and removes the start. If a worker is running the job, either the
// worker's commit or this one fails with a conflict. labels are those that start was parked with.
func (o Operator) CancelJob(ctx context.Context, d Definition, start *store.InboxEntry, labels []store.Label) error {
	stored, err := o.loadOrNil(ctx, start.ExecutionID)
	if err != nil {
		return err
	}
	if stored != nil && record.IsCancelledEvent(stored, start) {
		return errNotQueued
	}
	if stored != nil && belongsToOtherWork(stored, start) {
		return o.Discard(ctx, start.Seq)
	}
	x := (&queued.Execution{Stored: stored, First: start}).Next()
	s := effects.New(ctx, o.Store.Sync(), x)
	record.EndSuspension(x)
	record.Begin(x)
	s.Abort(record.Cancelled, true)
	o.storeJobRecord(s, d.Kind, start, labels)
	s.Ended()
	s.Commit.Take(start)
	if record.IsCall(&start.Event) {
		replies.Add(&s.Commit, &start.Event, replies.CallDiscarded.To(&start.Event))
	}
	if d.HasWorkers && !d.IsPaused {
		s.Wake(x.DefinitionID, x.ID, record.Wake{Discarded: []int64{start.Seq}, Deleted: true})
	}
	o.addReplacedToHistory(ctx, s, stored)
	if stored != nil && record.HasEndedAsJob(stored) {
		record.KeepNewerJob(&s.Commit, stored, d.History)
	}
	return o.commitStep(ctx, s)
}

// CancelOutdated handles an id whose waiting jobs are all parked, and older than the ended job that is stored there.
// Cancelling the whole id would overwrite that newer job's record, so it cancels the waiting jobs one by one.
// If hasEndedAll is false without an error, the caller must end the id in the usual way.
func (o Operator) CancelOutdated(ctx context.Context, q *queued.Execution) (hasEndedAll bool, _ error) {
	isOutdated := func(e *store.InboxEntry) bool {
		return lifecycle.IsParkedStart(e) && record.HasOvertaken(q.Stored, &e.Event)
	}
	if q.Stored == nil || !isOutdated(q.First) {
		return false, nil
	}
	var starts []*store.InboxEntry
	wakes := 0
	err := o.VisitEntries(ctx, q.Events, func(e *store.InboxEntry) {
		if isOutdated(e) {
			starts = append(starts, e)
		} else if e.Event.Kind == record.WakeKind {
			wakes++
		}
	})
	hasOtherWork := len(starts)+wakes < len(q.Events)
	if err != nil || hasOtherWork {
		return false, err
	}
	d, err := o.DefinitionOf(ctx, q.First.DefinitionID)
	if err != nil {
		return false, err
	}
	for i, start := range starts {
		labels, err := tables.Jobs{Store: o.Store.Sync()}.ParkedLabels(ctx, start)
		if err == nil {
			err = o.CancelJob(ctx, d, start, labels)
		}
		switch {
		case errors.Is(err, store.ErrConflict): // A job was retried, or has arrived.
			return false, nil
		case err != nil && i > 0:
			return false, overtime.Partial(err)
		case err != nil:
			return false, err
		}
	}
	return true, nil
}

// TerminateUnstarted terminates all work that waits at the id of start, which need not be the start of a job. stored is
// the id's execution from when nothing had begun there, or nil. If the execution has changed since, the error is a
// conflict.
func (o Operator) TerminateUnstarted(ctx context.Context, stored *store.Execution, start *store.InboxEntry) error {
	s := o.apply(ctx, (&queued.Execution{Stored: stored, First: start}).Next(), lifecycle.Terminate, start)
	o.addReplacedToHistory(ctx, s, stored)
	return o.commitStep(ctx, s)
}

// belongsToOtherWork reports whether x, the execution at the id of start, represents other work. Ending the job of
// start must then not end x.
func belongsToOtherWork(x *store.Execution, start *store.InboxEntry) bool {
	isHaltedByOther := record.PhaseOf(x) == record.Halted && !record.IsHaltedBy(x, start)
	return !lifecycle.MayHoldWorkOf(start.DefinitionID, x) || isHaltedByOther || record.StartsOtherJob(x, start)
}

// DeleteJob removes a finished job with the earlier jobs of its id. Unlike [Operator.Delete] it does not search the
// backlog, so it must be used only for an id without cancelled events.
func (o Operator) DeleteJob(ctx context.Context, x *store.Execution) error {
	waiting, err := jobrows.StatesAt(ctx, o.Store.Sync(), []string{x.ID})
	if err != nil {
		return err
	}
	if len(waiting) > 0 {
		return &store.ConflictError{ID: x.ID, Expected: x.Version, Found: x.Version}
	}
	return deleteUntilKnown(ctx, func(ctx context.Context) error {
		return hidden.Of(o.Store.Sync()).DeleteWith(ctx, x, nil, o.SparesFailedJobs)
	})
}
