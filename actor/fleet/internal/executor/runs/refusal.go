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
	effects runlog.Effects
	event   int64 // of the turn
}

// omitEffects notes in a cancelled run that it has to go on without the SQL that was refused, and has the turn taken again.
func (t *executor) omitEffects(refusal error) error {
	x := t.handlers.State.Clone()
	h, begun, err := runlog.HeaderOf(x)
	if !begun || err != nil {
		return refusal
	}
	h.Omits, h.Stamp = t.dispensable.effects, ""
	s := effects.New(t.ctx, t.store.Sync(), x)
	s.Check(record.SetRunHeader(x, h))
	record.KeepAsItIs(x)
	s.WakeAfterCancel(t.dispensable.event) // an event that the same SQL has sent into backoff would hold up the ends of children
	if s.Err != nil {
		return refusal
	}
	if _, err := t.store.Commit(t.ctx, &s.Commit).Await(t.ctx); attempt.Refused(err) {
		return refusal
	} else if err != nil {
		return fault.Unreachable(err)
	}
	t.log.Warn("flow: a cancelled run goes on without SQL that the database refuses", "definition", t.def.Name, "execution", t.id, "error", refusal)
	return fault.Unreachable(fmt.Errorf("the run leaves out its SQL: %w", store.ErrConflict)) // no attempt of its event is counted
}
