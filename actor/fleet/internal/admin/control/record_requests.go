package control

import (
	"context"
	"errors"

	"github.com/quorate/quorate/actor"
	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/internal/base/hidden"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// RequestCancellation sends a request to cancel, unless [Operator.CheckCancellation] refuses it. The request keeps its
// place among the sends of this process during that read.
func (o Operator) RequestCancellation(ctx context.Context, definition, id string) *actor.DoneFuture {
	s, err := o.Prepare(ctx, inboxrow.UrgentAt, definition, id, record.CancelKind, nil)
	if err != nil {
		return o.Store.RejectSend(ctx, err)
	}
	if o.Defines(definition) { // A worker will take the request, so the read would prevent nothing.
		return o.Store.Send(ctx, s)
	}
	held := hidden.Of(o.Store).Hold(ctx, s)
	if held == nil { // as when an earlier send to the id is still under way
		return o.Store.Send(ctx, s)
	}
	go func() {
		err := o.CheckCancellation(context.WithoutCancel(ctx), id)
		if why, isRefused := errors.AsType[refusal](err); isRefused {
			held.Refuse(why)
		} else { // A read that fails must not prevent a cancellation.
			held.Release()
		}
	}()
	return held.Future()
}

// takeRequestsToRecord lets the commit that ends a typed record remove the requests that no worker is going to handle, such
// as those of a plain send. It reports whether there are any.
func (o Operator) takeRequestsToRecord(ctx context.Context, s *effects.Step) (hasTaken bool, _ error) {
	x := s.Commit.Execution
	if isServed, err := o.isServed(ctx, x.DefinitionID); isServed || err != nil {
		return false, err
	}
	_, err := o.EventsOf(x.DefinitionID, x.ID).FindLasting(ctx, func(e *store.InboxEntry) bool {
		if record.IsRequestToWorker(e) {
			s.Commit.Take(new(*e))
			hasTaken = true
		}
		return false
	})
	return hasTaken, err
}
