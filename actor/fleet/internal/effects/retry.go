package effects

import (
	"maps"
	"slices"

	"github.com/quorate/quorate/actor/fleet/internal/format/record"
	"github.com/quorate/quorate/actor/fleet/internal/tables"
	"github.com/quorate/quorate/internal/sql/inboxrow"
	"github.com/quorate/quorate/store"
)

// RemoveFailureReplies removes the replies that have reported a run's failure to calls with a key. A repetition of such
// a call then waits for the end of the retry or restart.
func (s *Step) RemoveFailureReplies(failed *store.Execution) {
	expiries := record.FailureReplies(failed)
	for _, callID := range slices.Sorted(maps.Keys(expiries)) {
		tables.RemoveReply(&s.Commit, s.ID, callID, expiries[callID])
	}
	s.Check(record.AwaitAgain(s.Commit.Execution, expiries))
}

// Wake notifies the owner of an execution of what an operator has changed.
func (s *Step) Wake(definition, id string, news record.Wake) {
	s.send(inboxrow.UrgentAt, "", definition, id, record.WakeKind, news)
}

// ResendChildEnd sends the end of a child to a parent that waits for it again.
func (s *Step) ResendChildEnd(child *store.Execution) {
	parent, _ := record.ParentOf(child)
	s.sendChildEnd(parent, record.EndOf(child), record.ResultMark.Of(child), record.SpawnValues(child))
}
