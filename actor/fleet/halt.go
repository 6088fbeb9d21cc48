package fleet

import (
	"errors"

	"github.com/quorate/quorate/actor/fleet/internal/attempt"
	"github.com/quorate/quorate/actor/fleet/internal/turn"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// endHalt lets the execution go on when the event that halted it is taken without a step.
func (f *fold) endHalt() {
	x := f.commit.Execution.Clone()
	record.KeepUnstarted(x)
	record.GoOn(x)
	f.commit.Execution, f.ran = x, true
}

// halt suspends the execution, if there is one that could go on.
func (t *task) halt(e *store.InboxEntry, why error) error {
	x := t.state.Clone()
	if t.q.restarts(x, e) {
		x = record.Restarted(x)
	}
	if x.Status.Finished() || x.DefinitionID != t.q.name || errors.Is(why, ErrStray) || errors.Is(why, errFirstParked) || errors.Is(why, turn.ErrRefused) {
		return nil
	}
	if x.Status == store.StatusSuspended && !record.IsHaltedBy(x, e) {
		return nil // somebody holds it, or an event that was parked before
	}
	record.Halt(x, e, textOf(why))
	s := t.r.newStep(t.r.ctx, x)
	if !record.HasStarted(x) { // Resume may begin the run without a first step
		if err := t.stopOldTimers(s); err != nil {
			return err
		}
	}
	done, err := t.r.store.Commit(t.r.ctx, &s.commit).Await(t.r.ctx)
	if attempt.Refused(err) {
		t.r.log.Error("fleet: an event is parked, but its execution cannot be suspended", "definition", t.q.name, "execution", t.id, "error", err)
		return nil
	}
	if err != nil {
		return err
	}
	t.state = done.Execution()
	return nil
}
