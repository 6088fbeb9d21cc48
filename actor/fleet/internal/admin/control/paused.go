package control

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/quorate/quorate/actor/fleet/internal/admin/queued"
	"github.com/quorate/quorate/actor/fleet/internal/data/lookup"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/cleanup"
	"github.com/quorate/quorate/store"
)

// A paused definition has no owner, so a request to cancel would wait for the end of the pause, and its job would show
// as queued. But cancelling a job runs none of the application's code. So the operator who sent the request, or a
// worker that has the definition, stores what the owner would have stored, whichever comes first. The owner removes the
// cancelled events later.

// CancelIfPaused carries out the requests to cancel that wait at an id, if the definition is a paused job.
func (o Operator) CancelIfPaused(ctx context.Context, definition, id string) error {
	paused, err := o.Paused(ctx)
	if !slices.Contains(paused, definition) {
		return err
	}
	_, err = o.cancelWithoutOwner(ctx, definition, []string{id})
	return err
}

// CancelPaused carries out the requests to cancel jobs of a paused definition whose sequence numbers are greater than
// after. It returns the sequence number up to which it has dealt with them.
func (o Operator) CancelPaused(ctx context.Context, definition string, after int64) (int64, error) {
	for {
		ids, last, err := tables.Inbox{Store: o.Store.Sync()}.AskedToCancel(ctx, definition, after)
		if err != nil || last == after {
			return after, err
		}
		if hasOwner, err := o.cancelWithoutOwner(ctx, definition, ids); hasOwner || err != nil {
			return after, err
		}
		after = last
	}
}

// cancelWithoutOwner carries out the requests to cancel jobs at ids. While a worker has yet to stop, it does nothing
// and returns true, since a job that still succeeds must count as done.
func (o Operator) cancelWithoutOwner(ctx context.Context, definition string, ids []string) (hasOwner bool, _ error) {
	if len(ids) == 0 {
		return false, nil
	}
	kind, err := o.kindOf(ctx, definition)
	if !kind.IsJob {
		return false, err
	}
	if hasOwner, err := o.HasWorkers(ctx, definition); hasOwner || err != nil {
		return hasOwner, err
	}
	var g errgroup.Group
	g.SetLimit(32) // concurrent commits share transactions
	for _, id := range slices.Compact(slices.Sorted(slices.Values(ids))) {
		g.Go(func() error { return o.carryOutCancels(ctx, o.EventsOf(definition, id), kind) })
	}
	return false, g.Wait()
}

// carryOutCancels carries out the requests to cancel at one id, in their order.
func (o Operator) carryOutCancels(ctx context.Context, events lookup.Events, kind cleanup.Kind) error {
	for tried := int64(0); ; {
		request, err := events.FindLasting(ctx, lifecycle.IsCancelRequest)
		if request == nil || request.Seq == tried { // It was left to the owner.
			return err
		}
		tried = request.Seq
		err = o.retryConflicts(ctx, func() error { return o.carryOutCancel(ctx, events, kind, request) })
		if err != nil && !errors.Is(err, store.ErrGone) && !errors.Is(err, store.ErrInvalidData) {
			return err
		}
	}
}

// carryOutCancel carries out one request to cancel. It leaves the request to the owner if OnJobFailure is involved, or
// if the request covers only one of the jobs at the id.
func (o Operator) carryOutCancel(ctx context.Context, events lookup.Events, kind cleanup.Kind, request *store.InboxEntry) error {
	if record.HasCancellingParent(&request.Event) {
		return nil
	}
	stored, err := o.loadOrNil(ctx, events.ID)
	if err != nil || stored != nil && !lifecycle.MayHoldWorkOf(events.Definition, stored) {
		return err
	}
	if failed, err := events.FindLasting(ctx, lifecycle.AwaitsOnFailure); failed != nil || err != nil {
		return err
	}
	start, err := coveredStart(ctx, events, stored, request)
	switch {
	case err != nil:
		return err
	case start == nil && (stored == nil || stored.Status.Finished()): // It cancels nothing, and would block a later request.
		return o.DropFor(ctx, cmp.Or(stored, record.New(events.Definition, events.ID)), []*store.InboxEntry{request}, nil)
	case start == nil || lifecycle.AwaitsOnFailure(start):
		return nil
	}
	x := (&queued.Execution{Stored: stored, First: start}).Next()
	s := effects.New(ctx, o.Store.Sync(), x)
	record.Begin(x)
	s.Abort(record.Cancelled, true)
	o.storeJobRecord(s, kind, start, o.parkedLabels(ctx, s, start))
	s.Ended()
	s.Check(o.CancelEventsBefore(ctx, x, request))
	s.WakeAfterCancel(request.Seq)
	s.Commit.Take(request)
	o.addReplacedToHistory(ctx, s, stored)
	if err := o.commitStep(ctx, s); err != nil {
		return err
	}
	o.removeParkedStarts(ctx, x.ID)
	return nil
}

// coveredStart returns the start of the first job that a request cancels, or nil. stored may be nil.
func coveredStart(ctx context.Context, events lookup.Events, stored *store.Execution, request *store.InboxEntry) (*store.InboxEntry, error) {
	x := cmp.Or(stored, record.New(events.Definition, events.ID))
	c := &lifecycle.Cancellation{Request: request, Stored: x, Execution: x}
	var rules lifecycle.Rules // no rule affects a start
	isCovered := func(e *store.InboxEntry) bool {
		return e.Event.Kind == record.StartKind && rules.IsCoveredCreator(c, record.SnapshotOf(&request.Event), e)
	}
	if start, err := events.FindPlainStart(ctx, isCovered); start != nil || err != nil {
		return start, err
	}
	return events.FindLasting(ctx, isCovered)
}
