package control

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/data/replies"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/process"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
	"github.com/quorate/quorate/store/engine"
)

var errNotQueued = fmt.Errorf("it is not queued any more: %w: %w", store.ErrConflict, engine.ErrNotApplied)

var errReuseUnknown = fmt.Errorf("it was terminated, and no worker has recorded yet whether its id can be reused; try again once a worker runs its definition: %w: %w", store.ErrConflict, engine.ErrNotApplied)

// IsOpen reports whether an execution is stored, and has not finished.
func (o Operator) IsOpen(ctx context.Context, id string) (bool, error) {
	x, err := o.Store.Load(ctx, id).Await(ctx)
	return err == nil && !x.Status.Finished(), err
}

// ResumeQueued retries the first event of q now. It returns [ErrUnchanged] unless that event is in backoff.
func (o Operator) ResumeQueued(ctx context.Context, q *queued.Execution) error {
	if err := o.Wake(ctx, q.First.DefinitionID, q.First.ExecutionID); err != nil {
		return err
	}
	if q.First.Parked || q.First.RetryAt.IsZero() {
		return ErrUnchanged
	}
	return nil
}

// ChangeQueued is Terminate or Suspend for a queued execution. It needs no search for the first event, which q has.
func (o Operator) ChangeQueued(ctx context.Context, q *queued.Execution, in lifecycle.Input) error {
	if x := q.Stored; x != nil && o.targetOf(x).IsReuseUnknown() {
		if in == lifecycle.Suspend { // that would undo an end which may be permanent
			return errReuseUnknown
		}
		return o.Terminate(ctx, x.ID)
	}
	s := o.apply(ctx, q.Next(), in, q.First)
	isKept := o.addReplacedToHistory(ctx, s, q.Stored)
	err := o.commitStep(ctx, s)
	if err == nil && q.Stored != nil && !isKept {
		o.reportReplaced(q.Stored.ID, in)
	}
	if err == nil && in == lifecycle.Terminate {
		o.removeParkedStarts(ctx, s.ID)
	}
	switch {
	case !errors.Is(err, store.ErrConflict):
		return err
	case in == lifecycle.Suspend: // it has begun meanwhile
		return o.Suspend(ctx, q.First.ExecutionID)
	}
	return o.Terminate(ctx, q.First.ExecutionID)
}

// CancelQueued sends a request to cancel that spares the owner a search for the first event. It may return [ErrUnchanged].
func (o Operator) CancelQueued(ctx context.Context, q *queued.Execution) error {
	if !o.FollowsAncestors || !record.StartsChild(q.First) {
		if err := o.CheckRepeatedCancel(ctx, q.First.DefinitionID, q.First.ExecutionID); err != nil {
			return err
		}
	}
	s, err := process.NewSend(q.First.DefinitionID, q.First.ExecutionID, record.CancelKind, nil)
	if err != nil {
		return err
	}
	s.At = inboxrow.UrgentAt
	record.SetCreatorSeq(&s.Event, q.First.Seq)
	_ = o.Complete(ctx, &s) // as for any request to cancel
	o.AskForSnapshot(&s)
	return o.Deliver(ctx, s)
}

// DeleteQueued removes a queued execution with its events, and the previous run of its id. It first ends the execution,
// so that either this commit or the commit of the first event fails. A crash between the two writes leaves the
// execution cancelled.
//
// It returns a conflict if q is nil, which means that the execution is no longer queued, or if q is a later run than
// the listed one.
func (o Operator) DeleteQueued(ctx context.Context, listed store.Summary, q *queued.Execution) error {
	if q == nil || !listed.CreatedAt.IsZero() && !listed.CreatedAt.Equal(q.First.Event.CreatedTime) {
		return errNotQueued
	}
	x := q.Next()
	seqs, last := make([]int64, len(q.Events)), q.First.Seq
	for i, e := range q.Events {
		seqs[i], last = e.Seq, max(last, e.Seq)
	}
	s := effects.New(ctx, o.Store.Sync(), x)
	record.CancelEventsUpTo(x, last)
	s.Abort(record.Deleted, true)
	s.Ended()
	s.Commit.Sends = append(s.Commit.Sends, replies.LoseCall(&q.First.Event)...)
	others := slices.DeleteFunc(slices.Clone(seqs), func(seq int64) bool { return seq == q.First.Seq })
	s.Check(o.inParts(ctx, others, func(waiting, parked []store.InboxEntry) error {
		for _, e := range slices.Concat(waiting, parked) {
			s.Commit.Sends = append(s.Commit.Sends, o.deletionNotices(ctx, x, &e)...)
		}
		return nil
	}))
	s.Commit.Take(q.First) // makes the commit fail if somebody else has deleted the execution

	// The owner may hold the events in memory, so each of the two writes notifies it of the removed events.
	isServed, err := o.isServed(ctx, x.DefinitionID)
	s.Check(err)
	allGone := record.Wake{Discarded: seqs, Deleted: true}
	var wakes []store.Send
	if isServed {
		s.Wake(x.DefinitionID, x.ID, record.Wake{Discarded: []int64{q.First.Seq}, Deleted: true})
		wakes = append(wakes, process.NewWake(x.DefinitionID, x.ID, allGone))
	}
	if err := o.commitStep(ctx, s); err != nil {
		return err
	}
	err = o.retryConflicts(ctx, func() error { // its owner may mark it as reusable
		x, err := o.Store.Load(ctx, x.ID).Await(ctx)
		if err == nil && x.Outcome == record.Deleted { // else a later send has begun the next run
			err = deleteUntilKnown(ctx, func(ctx context.Context) error {
				return hidden.Of(o.Store.Sync()).DeleteWith(ctx, x, seqs, o.SparesFailedJobs, wakes...)
			})
		}
		if errors.Is(err, store.ErrNotFound) {
			return nil
		}
		return err
	})
	if err == nil && !isServed { // a worker may have started meanwhile
		events := make([]store.InboxEntry, len(seqs))
		for i, seq := range seqs {
			events[i] = store.InboxEntry{Seq: seq, Send: store.Send{DefinitionID: x.DefinitionID, ExecutionID: x.ID}}
		}
		err = o.notifyOwners(ctx, events, func([]int64) record.Wake { return allGone })
	}
	if err != nil {
		// Not wrapped: it must not read as "nothing has happened".
		return fmt.Errorf("the execution %q is cancelled, but may not be deleted: %v", x.ID, err)
	}
	return nil
}
