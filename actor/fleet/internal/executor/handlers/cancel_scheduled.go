package handlers

import (
	"time"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/rules/lifecycle"
	"github.com/quorate/quorate/store"
)

// A cancellation withdraws the jobs that wait at its id, and each is removed when its turn comes. A scheduled one would keep
// its input until its day, be missing from the history, and hold up retention. So the wake event that follows a
// cancellation removes those.

// removeCancelledAhead removes the first of them, since a commit has room for one earlier job. It sends another wake
// event for the rest.
func (t *Executor) removeCancelledAhead(s *effects.Step) error {
	if !t.def.Job || !record.WithdrawnUpTo.In(t.State) {
		return nil
	}
	var starts []*store.InboxEntry
	second, err := t.inbox.FindLasting(t.ctx, func(e *store.InboxEntry) bool {
		if lifecycle.IsCancelledAhead(t.State, e, time.Now()) {
			starts = append(starts, e)
		}
		return len(starts) == 2
	})
	if err != nil || len(starts) == 0 {
		return fault.Unreachable(err)
	}
	if second != nil {
		s.WakeAfterCancel(record.WithdrawnUpTo.Of(t.State))
	}
	if err := t.keepWithdrawn(starts[0]); err != nil {
		return err
	}
	if t.batch.ran {
		t.batch.commit.Take(starts[0])
		return nil
	}
	return fault.Unreachable(t.dropWaiting(starts[:1], nil))
}
