package recipes

import (
	"context"
	"time"

	"github.com/quorate/quorate/actor/fleet"
)

// Batch is the items that have been sent, and are not handed on yet.
type Batch struct{ Items []string }

// DefineBatches collects what is sent to an id, and hands it to a job: 100 items at a time, or fewer once the
// oldest has waited for 5 seconds. The job has a key and retries of its own, and holds up no later send.
func DefineBatches(f *fleet.Fleet, index *fleet.Method[Batch, struct{}]) *fleet.Method[string, struct{}] {
	const full, longestWait = 100, 5 * time.Second
	flush := func(ctx context.Context, s *fleet.Step[Batch]) error {
		batch := s.State
		s.State = Batch{}
		s.Stop("flush")
		return fleet.SendTo(ctx, index, "index/"+s.ID, batch) // with the commit that empties the batch
	}
	batches := fleet.Define[Batch](f, "batch")
	fleet.OnTimer(batches, "flush", flush)
	return fleet.OnCall(batches, "add", func(ctx context.Context, s *fleet.Step[Batch], item string) (struct{}, error) {
		s.State.Items = append(s.State.Items, item)
		switch len(s.State.Items) {
		case 1:
			s.After("flush", longestWait)
		case full:
			return struct{}{}, flush(ctx, s)
		}
		return struct{}{}, nil
	})
}
