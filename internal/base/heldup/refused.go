package heldup

import (
	"context"
	"fmt"

	"github.com/quorate/quorate/internal/base/retry"
	"github.com/quorate/quorate/internal/base/turns"
	"github.com/quorate/quorate/store/engine"
)

// AfterRefusal returns the stage of a part of a request that the database has refused. The request has not waited for
// anything, so it does not count as a try.
func (s Stage) AfterRefusal(group string) Stage {
	return Stage{State: Refused, Tries: s.Tries, Batch: s.Batch, Group: group}
}

// A RefusalLimit bounds how many of an engine's connections carry [Refused] requests.
//
// In the worst case, finding the refused writes takes one request per write. So the search gets most of the pool, and
// is then nearly as fast as the synchronous store. Its other requests wait here, so loads, new batches and lease
// renewals find a free connection or get one of the next.
//
// Groups take turns, so a thousand failing writes of one kind hardly delay the writes of another kind. Within a group,
// requests keep their order of arrival. A fixed priority would let some of them starve.
type RefusalLimit struct {
	groups    turns.Queues[string] // lets only the first request of each group wait for a place
	semaphore chan struct{}
}

// NewRefusalLimit returns the limit for a pool of the given size.
func NewRefusalLimit(maxConns int) *RefusalLimit {
	return &RefusalLimit{semaphore: make(chan struct{}, max(1, maxConns-maxConns/8))}
}

// Enter waits until a request of the group may be sent, or until ctx ends. Unless it fails, Leave must follow.
func (l *RefusalLimit) Enter(ctx context.Context, group string) error {
	next, err := l.groups.Enter(ctx, group)
	if err != nil {
		return queueError(ctx)
	}
	defer next()
	select {
	case l.semaphore <- struct{}{}:
		return nil
	case <-ctx.Done():
		return queueError(ctx)
	}
}

func queueError(ctx context.Context) error {
	cause := fmt.Errorf("waiting behind other writes of refused batches: %w", retry.Ended(ctx))
	return &engine.Error{Op: "exec", Outcome: engine.NotApplied, Reason: engine.ErrUnavailable, Err: cause}
}

// Leave frees the place that Enter has taken.
func (l *RefusalLimit) Leave() { <-l.semaphore }
