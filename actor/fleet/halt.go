package fleet

import (
	"errors"

	"github.com/quorate/quorate/store"
)

// haltedBy is where the History of a suspended execution names the event that was parked. When that
// is handled after all, the execution goes on.
const haltedBy = "halted_by"

// isHaltedBy reports whether an execution is suspended because this event was parked.
func isHaltedBy(x *store.Execution, e *store.InboxEntry) bool {
	if x.Status != store.StatusSuspended { // as most of the time
		return false
	}
	var id string
	found, _ := x.History.Get(haltedBy, &id)
	return found && id == e.Event.ID
}

// halt suspends the execution, if there is one that could go on. It reports whether that was
// stored.
func (l *line) halt(out *outcome, e *store.InboxEntry, why error) bool {
	x := l.state.Clone()
	if x.Status.Finished() || x.DefinitionID != l.q.name || errors.Is(why, ErrStray) || errors.Is(why, errFirstParked) {
		return true
	}
	if x.Status == store.StatusSuspended && !isHaltedBy(x, e) {
		return true // somebody holds it, or an event that was parked before
	}
	x.Status, x.Error = store.StatusSuspended, "an event was parked: "+storable(textOf(why), maxText)
	adopt(x, e)
	keepUnstarted(x)
	_ = x.History.Set(haltedBy, e.Event.ID) // which came from JSON
	done, err := l.r.store.Save(l.r.ctx, x).Await(l.r.ctx)
	if refused(err) {
		l.r.log.Error("fleet: an event is parked, but its execution cannot be suspended", "definition", l.q.name, "execution", l.id, "error", err)
		return true
	}
	if err != nil {
		l.lost(out, nil, err)
		return false
	}
	l.state = done.Execution()
	return true
}
