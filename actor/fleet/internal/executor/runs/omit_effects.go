package runs

import (
	"fmt"

	"github.com/quorate/quorate/actor/fleet/internal/effects"
	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/format/runlog"
	"github.com/quorate/quorate/actor/fleet/internal/rules/fault"
	"github.com/quorate/quorate/actor/fleet/internal/sched/attempt"
	"github.com/quorate/quorate/store"
)

// omission describes the effects that a cancelled run can leave out if the database refuses its commit.
type omission struct {
	effects  runlog.Effects
	eventSeq int64 // the sequence number of the turn's event
}

// omitEffects lets a cancelled run end although the database refuses its SQL. It commits a header that tells the next
// turn to leave the SQL out, and returns a conflict, so that the turn is repeated. If that header cannot be built, or
// is refused too, it returns the original error, refusal.
func (ex *executor) omitEffects(refusal error) error {
	x := ex.handlers.Stored.Clone()
	h, begun, err := runlog.HeaderOf(x)
	if !begun || err != nil {
		return refusal
	}
	h.Omits = ex.omittable.effects
	invalidateCopyInMemory(&h)
	s := effects.New(ex.ctx, ex.store.Sync(), x)
	s.Check(record.SetRunHeader(x, h))
	record.PrepareUnrelatedCommit(x) // The run does not move, so its stored position must stay valid.
	// The same SQL may have put an earlier event into backoff. End that backoff, because the ends of the run's children
	// would otherwise wait behind that event.
	s.WakeAfterCancel(ex.omittable.eventSeq)
	if s.Err != nil {
		return refusal
	}
	_, err = ex.store.Commit(ex.ctx, &s.Commit).Await(ex.ctx)
	if attempt.Refused(err) {
		return refusal
	}
	if err != nil {
		return fault.Unreachable(err)
	}
	ex.log.Warn("flow: a cancelled run goes on without SQL that the database refuses",
		"definition", ex.def.Name, "execution", ex.id, "error", refusal)
	// A conflict does not count as a failed attempt.
	return fault.Unreachable(fmt.Errorf("the run leaves out its SQL: %w", store.ErrConflict))
}
