package queued

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Job returns the execution stored under an id, and the start of the job that is next in line there. Either may be nil,
// but not both.
func (r Reader) Job(ctx context.Context, definition, id string) (x *store.Execution, start *store.InboxEntry, err error) {
	x, err = r.LoadOf(ctx, definition, id)
	for err == nil {
		before := x
		if start, err = r.nextJob(ctx, definition, id, x); err != nil {
			break
		}
		// A job that has ended since the first load is in the second.
		if x, err = r.LoadOf(ctx, definition, id); err != nil {
			break
		}
		if x == nil && start == nil {
			return nil, nil, &store.NotFoundError{ID: id}
		}
		// A waiting start was valid when it was read. Checking it again would never end for a busy id.
		if start != nil || isSameVersion(x, before) {
			return x, start, nil
		}
	}
	return nil, nil, err
}

func isSameVersion(x, before *store.Execution) bool {
	return x != nil && before != nil && x.Version == before.Version
}

// nextJob returns the start of the job that is next in line at an id, or nil. It reads only the starts that can be
// first: the oldest plain one, and the first few of the others.
func (r Reader) nextJob(ctx context.Context, definition, id string, x *store.Execution) (*store.InboxEntry, error) {
	const enough = 8
	events := r.EventsOf(definition, id)
	isOpen := func(e *store.InboxEntry) bool { return lifecycle.IsOpenJob(x, e) }
	// In this order, a start that is parked or replayed meanwhile is not missed.
	plain, err := events.FindPlainStart(ctx, isOpen)
	if err != nil {
		return nil, err
	}
	var waiting, parked []store.InboxEntry
	isHalted := x != nil && record.PhaseOf(x) == record.Halted
	_, err = events.FindLastingByTurn(ctx, func(e *store.InboxEntry) bool {
		if plain != nil && plain.Seq == e.Seq { // it was parked meanwhile
			plain = nil
		}
		switch {
		case !isOpen(e):
		case e.Parked:
			parked = append(parked, *e)
		case len(waiting) < enough:
			waiting = append(waiting, *e)
		}
		if isHalted {
			return record.IsHaltedBy(x, e)
		}
		return len(waiting) == enough || len(parked) > 0
	})
	if err != nil {
		return nil, err
	}
	if plain != nil {
		waiting = append(waiting, *plain)
	}
	now := time.Now()
	inboxrow.Sort(waiting, now, record.RowOf)
	return lifecycle.NextJob(definition, x, slices.Concat(waiting, parked), now), nil
}
