package control

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/store"
)

// HasWaitingTick reports whether a tick of a periodic job is stored as a job that has yet to begin. Another tick would
// only be merged into that job.
func (o Operator) HasWaitingTick(ctx context.Context, definition string) (bool, error) {
	var merged record.DuplicateChoice // The job that has begun removes this one with its commit.
	var failure error
	found, err := o.EventsOf(definition, record.TickJobsID(definition)).FindLastingByTurn(ctx, func(e *store.InboxEntry) bool {
		if e.Parked { // Only parked ones follow.
			return true
		}
		if !record.IsUnique(&e.Event) || e.Seq == merged.Seq {
			return false
		}
		// A unique job saves this checkpoint before its function is called.
		saved, err := o.Store.Sync().Checkpoints(ctx, *e, record.UniqueCheckpoint)
		switch {
		case errors.Is(err, store.ErrGone):
			return false
		case len(saved) > 0:
			_ = json.Unmarshal([]byte(saved[0].Value), &merged) // The job, too, takes a broken value for no choice.
			return false
		}
		failure = err
		return true
	})
	return found != nil && !found.Parked, cmp.Or(err, failure)
}
