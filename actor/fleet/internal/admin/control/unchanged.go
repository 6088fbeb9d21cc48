package control

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/store"
)

// ErrUnchanged reports that an action has changed nothing, because it had been done before. It is no failure, but an
// operator's result and the audit log must not count it.
var ErrUnchanged = errors.New("nothing had to be changed")

// Count returns how many things an action on one of them has changed, and its failure.
func Count(err error) (changed int, failure error) {
	switch {
	case err == nil:
		return 1, nil
	case errors.Is(err, ErrUnchanged):
		return 0, nil
	}
	return 0, err
}

// ResumeIfHeld is [Operator.Resume], but returns [ErrUnchanged] if nothing has held the execution up.
func (o Operator) ResumeIfHeld(ctx context.Context, id string) error {
	tried, hasIndex, err := tables.Inbox{Store: o.Store.Sync()}.Tried(ctx, []string{id})
	if err != nil {
		return err
	}
	// resume does not report that it has cut an event's backoff short. Without the index, a backoff cannot be ruled out.
	mayEndBackoff := len(tried) > 0 || !hasIndex
	hasChanged, err := o.resume(ctx, id)
	if err != nil || hasChanged || mayEndBackoff {
		return err
	}
	return ErrUnchanged
}

// CheckRepeatedCancel returns [ErrUnchanged] if an earlier request to cancel covers all work at an id.
func (o Operator) CheckRepeatedCancel(ctx context.Context, definition, id string) error {
	x, _ := o.Store.Load(ctx, id).Await(ctx) // An error is ignored: at worst, the caller sends a second request.
	if o.FollowsAncestors && x != nil && x.ParentID != "" {
		return nil // A waiting request may come from an ancestor that this same action has cancelled.
	}
	events := o.EventsOf(definition, id)
	request, err := events.FindLasting(ctx, func(e *store.InboxEntry) bool {
		return lifecycle.IsCancelRequest(e) && !record.HasCancellingParent(&e.Event) // A parent's request covers only its child.
	})
	if err != nil {
		return err
	}
	if request == nil {
		return o.checkCancelledRun(ctx, x)
	}
	isNotCovered := func(e *store.InboxEntry) bool { return e.Seq > request.Seq && !record.IsOwn(e) }
	return unchangedUnlessFound(events.Find(ctx, isNotCovered))
}

// checkCancelledRun returns [ErrUnchanged] if x is a cancelled run that still compensates, and no further run waits at its
// id. x may be nil.
func (o Operator) checkCancelledRun(ctx context.Context, x *store.Execution) error {
	if x == nil || !isLiveRun(x) {
		return nil
	}
	if h, _, _ := runlog.HeaderOf(x); !h.Cancelled {
		return nil
	}
	startsNextRun := func(e *store.InboxEntry) bool { return e.Event.Kind == record.StartKind && lifecycle.IsOpenJob(x, e) }
	return unchangedUnlessFound(o.EventsOf(x.DefinitionID, x.ID).Find(ctx, startsNextRun))
}

// unchangedUnlessFound takes the result of a search for work that the earlier request does not cover.
func unchangedUnlessFound(uncovered *store.InboxEntry, err error) error {
	if uncovered == nil && err == nil {
		return ErrUnchanged
	}
	return err
}
