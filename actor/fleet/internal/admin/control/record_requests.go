package control

import (
	"context"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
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

// cancelTimersOfRecord lets the commit that ends a typed record remove its timers. The application fires those, and
// DueTimers does not look at the record's status.
func (o Operator) cancelTimersOfRecord(ctx context.Context, s *effects.Step) error {
	paths, err := tables.StoreQueues{Store: o.Store.Sync()}.TimerPathsOf(ctx, s.ID)
	for _, path := range paths {
		s.Commit.Timers = append(s.Commit.Timers, store.CancelTimer(path))
	}
	return err
}
