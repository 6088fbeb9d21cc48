package control

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// takeRequestsToRecord lets the commit that ends a typed record remove the requests that no worker is going to handle. A send
// reads nothing, so it cannot refuse them. It reports whether there are any.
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
