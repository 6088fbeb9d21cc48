package control

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// When an operator ends a job, or stores the next job in its place, the same record of the job is stored as a worker
// would store.

// kindOf returns the kind of a definition. It uses the definition if this process has it, and otherwise what the
// definition's workers have posted.
func (o Operator) kindOf(ctx context.Context, definition string) (cleanup.Kind, error) {
	if rules := o.Rules(definition); rules != nil {
		return cleanup.Kind{IsJob: rules.Job, History: rules.History, Unrecorded: rules.Unrecorded}, nil
	}
	return cleanup.KindOf(ctx, o.Store.Sync(), definition)
}

// addReplacedToHistory is [record.ReplaceJob] for s, which stores the next job of an id and must be complete otherwise.
// stored may be nil.
func (o Operator) addReplacedToHistory(ctx context.Context, s *effects.Step, stored *store.Execution) (isKept bool) {
	if stored == nil || !record.HasEndedAsJob(stored) {
		return false
	}
	kind, err := o.kindOf(ctx, stored.DefinitionID)
	s.Check(err)
	return record.ReplaceJob(&s.Commit, stored, kind.History)
}

// deleteOutlived removes the earlier jobs that retention has left at an id without an execution, and reports whether there were any.
func (o Operator) deleteOutlived(ctx context.Context, id string) (found bool, _ error) {
	history := tables.History{Store: o.Store.Sync()}
	if job, err := history.Newest(ctx, id); job == nil {
		return false, err
	}
	if err := untilKnown(ctx, func() error { return history.DeleteOutlived(ctx, id) }); err != nil {
		return true, fmt.Errorf("delete the earlier jobs of %q: %w", id, err)
	}
	left, err := history.Newest(ctx, id)
	switch {
	case err != nil: // not wrapped: it must not read as "nothing has happened"
		return true, fmt.Errorf("the earlier jobs of %q may be deleted: %v", id, err)
	case left != nil:
		return true, fmt.Errorf("%q has run again meanwhile: %w", id, store.ErrConflict)
	}
	return true, nil
}

// terminate ends the execution of s. For a job, it also stores the job's record. first is the event that would begin
// the execution, or nil if that is not known.
func (o Operator) terminate(ctx context.Context, s *effects.Step, first *store.InboxEntry) {
	x := s.Commit.Execution
	var kind cleanup.Kind
	var err error
	if !record.HasStarted(x) {
		kind, err = o.kindOf(ctx, x.DefinitionID)
	}
	isStart := func(e *store.InboxEntry) bool { return e.Err == nil && lifecycle.IsOpenJob(x, e) }
	if kind.IsJob && (first == nil || !isStart(first)) {
		first, err = o.EventsOf(x.DefinitionID, x.ID).Find(ctx, isStart)
	}
	s.Check(err)
	s.Check(o.cancelAllEvents(ctx, x))
	s.Abort(record.Terminated, !record.HasStarted(x))
	if kind.IsJob && first != nil {
		o.storeJobRecord(s, kind, first, o.parkedLabels(ctx, s, first))
	}
	s.Ended()
}

// parkedLabels returns the labels that start was parked with. It stores an error in s.
func (o Operator) parkedLabels(ctx context.Context, s *effects.Step, start *store.InboxEntry) []store.Label {
	labels, err := tables.Jobs{Store: o.Store.Sync()}.ParkedLabels(ctx, start)
	s.Check(err)
	return labels
}

// storeJobRecord makes s store the record and the labels of the job that start would have run, and that an operator has ended.
func (o Operator) storeJobRecord(s *effects.Step, kind cleanup.Kind, start *store.InboxEntry, labels []store.Label) {
	x := s.Commit.Execution
	s.Commit.Labels = append(s.Commit.Labels, labels...)
	end := lifecycle.EndOfJob(x, start)
	end.Labels = labels
	end.WithoutInput, end.WithKey = kind.Unrecorded, record.IsRetainedIfCancelled(&start.Event, kind.History)
	record.MarkReusable(x)
	record.KeepJob(x, end, hidden.Of(o.Store.Sync()).Limits().MaxState/2)
}
