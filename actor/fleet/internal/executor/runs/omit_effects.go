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

// omission is what a cancelled run can do without if the database refuses its commit.
type omission struct {
	effects  runlog.Effects
	eventSeq int64 // of the turn
}

// omitEffects notes in a cancelled run that it has to go on without the SQL that was refused, and has the turn taken again.
func (ex *executor) omitEffects(refusal error) error {
	x := ex.handlers.Stored.Clone()
	h, begun, err := runlog.HeaderOf(x)
	if !begun || err != nil {
		return refusal
	}
	h.Omits, h.Stamp = ex.omittable.effects, ""
	s := effects.New(ex.ctx, ex.store.Sync(), x)
	s.Check(record.SetRunHeader(x, h))
	record.KeepAsItIs(x)
	s.WakeAfterCancel(ex.omittable.eventSeq) // an event that the same SQL has sent into backoff would hold up the ends of children
	if s.Err != nil {
		return refusal
	}
	if _, err := ex.store.Commit(ex.ctx, &s.Commit).Await(ex.ctx); attempt.Refused(err) {
		return refusal
	} else if err != nil {
		return fault.Unreachable(err)
	}
	ex.log.Warn("flow: a cancelled run goes on without SQL that the database refuses", "definition", ex.def.Name, "execution", ex.id, "error", refusal)
	return fault.Unreachable(fmt.Errorf("the run leaves out its SQL: %w", store.ErrConflict)) // no attempt of its event is counted
}
