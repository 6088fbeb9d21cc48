package queued

import (
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/lifecycle"
	"github.com/quorate/quorate/internal/record"
	"github.com/quorate/quorate/store"
)

// PhaseOf returns the definition of an id, and its phase as operators see it. x is what is stored under it, or nil
// if only events wait.
func (r Reader) PhaseOf(x *store.Execution, waiting []store.InboxEntry) (definition, phase string) {
	first := slices.IndexFunc(waiting, func(e store.InboxEntry) bool { return r.Begins(x, &e) })
	switch {
	case first >= 0:
		definition, phase = waiting[first].DefinitionID, record.Queued.String()
	case x == nil:
		return waiting[0].DefinitionID, ""
	case x.Status.Finished():
		return x.DefinitionID, record.Finished.String()
	default:
		definition, phase = x.DefinitionID, record.PhaseOf(x).String()
	}
	cancels := func(e store.InboxEntry) bool {
		return e.DefinitionID == definition && lifecycle.IsCancelRequest(&e) &&
			(first < 0 || waiting[first].Seq < e.Seq || waiting[first].Replayed) // it does not cover what was sent after it
	}
	if slices.ContainsFunc(waiting, cancels) || x != nil && x.Status == store.StatusCancelling {
		phase = record.Cancelling
	}
	return definition, phase
}
