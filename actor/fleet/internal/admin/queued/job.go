package queued

import (
	"context"
	"slices"
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/actor/fleet/internal/sched/feed"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// Job returns what is stored under an id, and the start of the job whose turn it is there. Either may be nil, but not
// both. It may go through the definition's backlog.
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
		// A start that waits was right when it was read. Otherwise a busy id would never let this loop end.
		if start != nil || isSameVersion(x, before) {
			return x, start, nil
		}
	}
	return nil, nil, err
}

func isSameVersion(x, before *store.Execution) bool {
	return x != nil && before != nil && x.Version == before.Version
}

// nextJob reads only the starts that can be first in line: the oldest plain one, and those that an index finds.
func (r Reader) nextJob(ctx context.Context, definition, id string, x *store.Execution) (*store.InboxEntry, error) {
	events := r.EventsOf(definition, id)
	first, err := events.Find(ctx, func(e *store.InboxEntry) bool { return lifecycle.IsOpenJob(x, e) })
	if first == nil {
		return nil, err
	}
	var waiting, parked []store.InboxEntry
	add := func(e *store.InboxEntry) {
		if e.Parked {
			parked = append(parked, *e)
		} else {
			waiting = append(waiting, *e)
		}
	}
	add(first)
	_, err = events.FindLasting(ctx, func(e *store.InboxEntry) bool {
		if e.Seq != first.Seq {
			add(e)
		}
		return len(waiting)+len(parked) >= mostCandidates
	})
	if err != nil {
		return nil, err
	}
	now := time.Now()
	inboxrow.Sort(waiting, now, feed.RowOf)
	return lifecycle.NextJob(definition, x, slices.Concat(waiting, parked), now), nil
}

// mostCandidates is how many delayed and parked events of one id are looked at.
const mostCandidates = 1000
